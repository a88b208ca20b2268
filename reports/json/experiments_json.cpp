#include "reports/json/experiments_json.h"

#include <cmath>
#include <vector>

#include "reports/json/run_impact_json.h"

namespace assize::reports {

namespace {

/// Transfers a size as a number of records, or as seconds.
void size_member(JsonMembers& json, const char* name, std::int64_t& size, bool is_time) {
    if (!is_time) {
        json.required(name, size);
        return;
    }
    double seconds = static_cast<double>(size) / 1000;
    json.required(name, seconds);
    if (seconds < 0 || seconds > 1e9) json.member(name).reject("a number of seconds");
    size = std::llround(seconds * 1000);
}

}  // namespace

/// A dependence, with the size of the effect without its change.
struct SizedDependence : Dependence {  // NOLINT(misc-use-internal-linkage): see members().
    double before = 0;
    double size = 0;
    double size_of_largest = 0;
};

// NOLINTBEGIN(misc-use-anonymous-namespace): JsonMembers finds them beside their types.
static void members(JsonMembers& json, Experiments& all) {
    checkers::Effect& effect = all.effect;
    json.required("effect", effect.kind);
    json.required("subject", effect.subject);
    json.optional("partition", effect.partition, !effect.partition.empty());
    json.required("span_ms", effect.span);
    json.required("in_seconds", effect.is_time);
    size_member(json, "size", effect.size, effect.is_time);
    json.required("runs", all.runs);
    json.required("complete", all.is_complete);
    json.required("on_model", all.is_on_model);
}

static void members(JsonMembers& json, SizedDependence& each) {
    json.required("what", each.what);
    json.optional("instead_of", each.instead_of, !each.instead_of.empty());
    json.required("set", each.set);
    json.required("before", each.before);
    json.required("after", each.size);
    if (each.size < 0 || each.size > 1e12) json.member("after").reject("the size of an effect");
    json.optional("largest", each.size_of_largest, each.size_of_largest > each.size);
    if (each.size_of_largest < 0 || each.size_of_largest > 1e12)
        json.member("largest").reject("the size of an effect");
    json.required("finding", each.finding);
    json.optional("elsewhere", each.elsewhere, each.elsewhere);
    json.optional("changes_other_effect", each.changes_other_effect, each.changes_other_effect);
    json.optional("other_reason", each.other_reason, !each.other_reason.empty());
}
// NOLINTEND(misc-use-anonymous-namespace)

void experiment_members(JsonMembers& json, std::optional<Experiments>& experiments) {
    json.if_any("experiments", experiments);
    if (!experiments) return;
    const double unit = experiments->effect.is_time ? 1000 : 1;
    auto sized = sim::collect<SizedDependence>(experiments->tried, [&](const Dependence& each) {
        return SizedDependence{each, static_cast<double>(experiments->effect.size) / unit,
                               static_cast<double>(each.after) / unit,
                               static_cast<double>(each.largest) / unit};
    });
    json.required("depends_on", sized);
    experiments->tried = sim::collect<Dependence>(sized, [&](SizedDependence each) {
        each.after = std::llround(each.size * unit);
        each.largest = std::llround(each.size_of_largest * unit);
        return static_cast<const Dependence&>(each);
    });
}

}  // namespace assize::reports
