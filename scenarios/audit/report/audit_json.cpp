#include <nlohmann/json.hpp>

#include "reports/json/json_text.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"

namespace assize::scenarios::audit {

namespace {

/// Converts an audit result to JSON. The JSON members are documented in docs/reference/audit.md.
struct AuditJson {
    using Json = nlohmann::ordered_json;

    static Json or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }

    static Json seconds(const Cell& cell) {
        return static_cast<double>(cell.longest.nanoseconds() / 1'000'000) / 1000;
    }

    /// Returns the name of an enumerator. `names` lists all names in declaration order.
    template <class Enum>
    static Json name_of(Enum value, std::initializer_list<const char*> names) {
        return names.begin()[static_cast<std::size_t>(value)];
    }

    template <class T>
    static Json of(const std::vector<T>& values) {
        Json array = Json::array();
        for (const T& value : values) array.push_back(of(value));
        return array;
    }

    static Json of(const Source& source) {
        return {{"path", source.path}, {"format", wording::format_name(source.format)}};
    }

    static Json of(const Node& node) {
        return {{"id", node.id},
                {"broker", node.is_broker()},
                {"controller", node.is_controller()},
                {"rack", or_null(node.rack.value_or(""))},
                {"volume", node.has_volume}};
    }

    static Json of(const TopicGroup& group) {
        return {{"simulated", group.simulated},
                {"topics", group.names},
                {"description", group.description},
                {"internal", group.is_internal},
                {"new_topics", group.has_new_topics}};
    }

    static Json of(const Client& client) {
        const bool is_producer = client.scope == model::config::Scope::kProducer;
        return {{"kind", is_producer ? "producer" : "consumer"}, {"source", client.source}};
    }

    static Json of(const Note& note) {
        return {{"text", note.text},
                {"affects", name_of(note.weight, {"loss", "outage", "nothing"})},
                {"path", or_null(note.path)},
                {"line", note.line > 0 ? Json(note.line) : Json()}};
    }

    static Json of(const Change& change) {
        return {{"scope", name_of(change.scope, {"broker", "topic", "group", "client-metrics",
                                                 "producer", "consumer", "admin"})},
                {"key", change.key},
                {"present", change.present},
                {"proposed", change.proposed},
                {"topics", change.topics}};
    }

    static Json of(const Edit& edit) {
        return {{"kind", name_of(edit.kind, {"replace", "insert", "manual"})},
                {"path", or_null(edit.path)},
                {"line", edit.line},
                {"lines", edit.kind == Edit::Kind::kReplace ? edit.lines : 0},
                {"text", edit.text}};
    }

    static Json of(const Fix& fix) {
        return {{"changes", of(fix.changes)},
                {"edits", of(fix.edits)},
                {"price", fix.price},
                {"runs", fix.runs}};
    }

    static Json of(const Cell& cell) {
        return {
            {"runs", cell.runs},
            {"groups", cell.groups},
            {"concern", name_of(cell.concern,
                                {"risk", "assumed-client", "assumption", "beyond-replication",
                                 "redelivery", "error-handler", "without-operation", "allowed"})},
            {"cause", cell.cause},
            {"plan", or_null(cell.plan)},
            {"timeline", or_null(cell.timeline)},
            {"report", or_null(cell.report)},
            {"remedy",
             name_of(cell.fix_status, {"not-needed", "found", "none", "out-of-time", "conflict"})},
            {"fix", cell.fix ? of(*cell.fix) : Json()}};
    }

    static Json of(const Row& row) {
        Json json{{"fault", row.fault}, {"runs", row.runs}};
        Json impacts = Json::object(), plan, settings;
        for (const Impact impact : kAllImpacts) {
            const Cell& cell = row.cells[impact];
            const std::string name(wording::kImpactNames[impact].option);
            if (wording::CellPosition{&row, impact}.is_outage()) {
                json[name.substr(0, name.find('-')) + "_outage_s"] = seconds(cell);
            } else {
                std::string member = name;
                std::ranges::replace(member, '-', '_');
                json[member] = cell.runs;
            }
            if (cell.runs == 0) continue;
            if (impacts.empty()) plan = or_null(cell.plan);
            if (impacts.empty() && cell.fix) {
                for (const Change& each : cell.fix->changes) settings[each.key] = each.proposed;
            }
            impacts[name] = of(cell);
        }
        json.update(Json{{"plan", plan},
                         {"fix", settings},
                         {"description", row.description},
                         {"frequency", name_of(row.frequency, {"common", "occasional", "rare"})},
                         {"survived", wording::is_survived(row)},
                         {"undecided", row.undecided},
                         {"unchecked", row.unchecked},
                         {"why_unchecked", or_null(row.why_unchecked)},
                         {"not_applicable", or_null(row.not_applicable)},
                         {"harms", impacts}});
        return json;
    }

    static Json of(const KnownBug& bug) {
        return {{"caveat", or_null(bug.caveat)},
                {"summary", bug.summary},
                {"workaround", bug.workaround},
                {"fault", bug.fault},
                {"runs", bug.runs},
                {"plan", or_null(bug.plan)}};
    }
};

}  // namespace

std::string audit_json(const AuditResult& result, const std::string& git) {
    using Json = AuditJson::Json;
    const Deployment& deployment = result.deployment;
    const Json read{{"sources", AuditJson::of(deployment.sources)},
                    {"version", deployment.version ? Json(deployment.version->text()) : Json()},
                    {"nodes", AuditJson::of(deployment.nodes)},
                    {"racks_assumed", deployment.has_assumed_racks},
                    {"zookeepers", deployment.zookeepers},
                    {"clients", AuditJson::of(deployment.clients)},
                    {"groups", AuditJson::of(result.groups)}};
    const wording::Conclusion conclusion = wording::conclusion_of(result);
    Json json{{"schema", 1},
              {"git", git},
              {"completed", result.is_completed},
              {"exit_code", static_cast<int>(conclusion.code)},
              {"label", conclusion.label},
              {"answer", conclusion.sentence},
              {"read", read},
              {"assumed", AuditJson::of(deployment.assumed)},
              {"questions", deployment.questions},
              {"ignored", AuditJson::of(deployment.ignored)},
              {"rows", AuditJson::of(result.rows)},
              {"all_fixes", result.all_fixes ? AuditJson::of(*result.all_fixes) : Json()},
              {"edits", AuditJson::of(all_edits(result, wording::advice_of(result)))},
              {"known_bugs", AuditJson::of(result.known_bugs)},
              {"reproduce", result.reproduce}};
    if (result.operation) wording::add_operation_json(json, result);
    return reports::json_text(json, reports::JsonLayout::kDocument);
}

}  // namespace assize::scenarios::audit
