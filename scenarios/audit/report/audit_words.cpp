#include "scenarios/audit/report/audit_words.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <map>
#include <set>

#include "model/config/words.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/read/read_files.h"
#include "scenarios/audit/report/audit_report.h"
#include "sim/native/os/subprocess.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit::wording {

using reports::count_of;

namespace {

using Texts = std::vector<std::string>;

/// Returns a text such as " of 14 topics". Internal topics are named only if no other topic is
/// affected.
std::string of_topics(const AuditResult& result, const Cell& cell) {
    Texts own, internal, parts;
    bool has_defaults = false;
    for (const std::size_t index : cell.groups) {
        const TopicGroup& group = result.groups.at(index);
        Texts& names = group.is_internal ? internal : own;
        names.insert(names.end(), group.names.begin(), group.names.end());
        has_defaults |= group.has_new_topics;
    }
    if (own.size() == 1) parts.push_back("topic " + own.front());
    if (own.size() > 1) parts.push_back(count_of(std::ssize(own), "topic"));
    // Name no topics if topics with default settings are affected and the inputs list no user
    // topics. In that case, the statement applies to all topics.
    const auto is_listed = [](const TopicGroup& each) {
        return !each.is_internal && !each.names.empty();
    };
    if (has_defaults && std::ranges::none_of(result.groups, is_listed)) return "";
    if (has_defaults) parts.push_back("topics with default settings");
    if (parts.empty()) parts = internal;
    return parts.empty() ? "" : " of " + listed(parts, 3);
}

/// Returns true if two edits of different fixes conflict, so that they cannot both be applied.
bool edits_collide(const Edit& a, const Edit& b) {
    if (a.kind == Edit::Kind::kManual || a.kind != b.kind || a.path != b.path || a.line != b.line) {
        return false;
    }
    if (a.kind == Edit::Kind::kReplace) return true;
    // In YAML, the order of two insertions matters unless all lines have the same indentation.
    const std::string both = a.text + '\n' + b.text;
    for (const std::string_view line : model::config::Words(both, '\n')) {
        if (line.find_first_not_of(' ') != both.find_first_not_of(' ')) return true;
    }
    for (const std::string_view line : model::config::Words(a.text, '\n')) {
        if (fmt::format("\n{}\n", b.text).find(fmt::format("\n{}\n", line)) != line.npos)
            return true;
    }
    return false;
}

std::string change_text(const Change& change) {
    constexpr std::pair<const char*, const char*> kPhrases[] = {
        {Change::kVolumes, "a volume for each node"},
        {Change::kRelease, "the eligible leader replicas of Kafka {} (now {})"},
        {Change::kGracePeriod, "a grace period of {} s (now {} s)"},
        {Change::kStartupProbe, "a startup probe that allows {} s (a start now has {} s)"},
        {Change::kAdvertised, "each broker's own name in advertised.listeners"}};
    for (const auto& [key, text] : kPhrases) {
        if (change.key == key)
            return fmt::format(fmt::runtime(text), change.proposed, change.present);
    }
    const std::string owner = change.topics.empty() ? "" : " for " + listed(change.topics, 3);
    const bool is_unlimited =
        change.present == std::to_string(std::numeric_limits<std::int64_t>::max());
    const bool is_count = change.key == Change::kBrokers || change.key == Change::kVoters ||
                          change.key == Change::kRacks;
    return fmt::format(
        "{}{} (now {})",
        is_count ? change.proposed + " " + change.key : change.key + "=" + change.proposed, owner,
        change.present.empty() ? "not set"
        : is_unlimited         ? "unlimited"
                               : change.present);
}

std::string fix_title(const Fix& fix) {
    Texts parts;
    for (const Change& change : fix.changes) parts.push_back(change_text(change));
    return "Use " + reports::listed(parts);
}

}  // namespace

std::string_view format_name(Format format) {
    // The names are in the order of Format.
    constexpr std::string_view kNames[] = {
        "server.properties",  "Docker Compose", "Strimzi",    "Helm values",
        "topic descriptions", "Java client",    "librdkafka", "Spring Boot",
        "live cluster",       "Kubernetes",     "Amazon MSK", "log directories",
        "list of brokers",    "quorum"};
    return kNames[static_cast<std::size_t>(format)];
}

std::string listed(Texts texts, std::size_t most) {
    if (texts.size() > most) {
        texts[most - 1] = fmt::format("{} more", texts.size() - most + 1);
        texts.resize(most);
    }
    return reports::listed(texts);
}

std::string cluster_text(const Deployment& deployment) {
    std::int64_t brokers = 0, controllers = 0, without_volume = 0;
    std::set<std::string> racks;
    for (const Node& node : deployment.nodes) {
        brokers += node.is_broker();
        controllers += node.is_controller();
        without_volume += !node.has_volume;
        if (node.rack) racks.insert(*node.rack);
    }
    Texts parts;
    const auto add = [&](std::int64_t number, std::string_view thing, std::string_view rest = "") {
        if (number > 0) parts.push_back(count_of(number, thing) += rest);
    };
    if (deployment.version) parts.push_back("Kafka " + deployment.version->text());
    const std::int64_t combined = brokers + controllers - std::ssize(deployment.nodes);
    add(combined, "node", " as broker and controller");
    add(brokers - combined, "broker");
    add(controllers - combined, "controller");
    if (without_volume > 0) parts.push_back(fmt::format("{} without a volume", without_volume));
    add(std::ssize(racks), deployment.has_assumed_racks ? "assumed rack" : "rack");
    add(deployment.zookeepers, "ZooKeeper server",
        deployment.zookeepers_have_volumes ? "" : " without a volume");
    for (const auto scope : {model::config::Scope::kProducer, model::config::Scope::kConsumer}) {
        add(std::ranges::count(deployment.clients, scope, &Client::scope),
            scope == model::config::Scope::kProducer ? "producer" : "consumer");
    }
    return fmt::format("{}", fmt::join(parts, ", "));
}

std::string orchestration_text(const Orchestration& brokers) {
    // The texts are in the order of Advertised.
    constexpr std::string_view kAddresses[] = {
        "an address that the audit cannot determine", "each broker's own address",
        "the container's IP address", "the same address for several brokers", "a loopback address"};
    std::string text = fmt::format("grace period {} s", brokers.grace_period_seconds.value);
    const auto add = [&](const char* name, const std::optional<ProbePlan>& probe) {
        if (!probe) return;
        text += fmt::format(", {} probe (delay {} s, period {} s, {})", name,
                            probe->initial_delay / kOneSecond, probe->period / kOneSecond,
                            count_of(probe->failure_threshold, "failure"));
    };
    add("startup", brokers.startup_probe);
    add("liveness", brokers.liveness_probe);
    if (brokers.is_kubernetes) {
        text +=
            fmt::format(", {} readiness probe, minReadySeconds {}",
                        brokers.has_readiness_probe ? "a" : "no", brokers.min_ready_seconds.value);
    }
    if (brokers.advertised.value == Advertised::kLoopback && !brokers.has_one_listener)
        return text + "; one of several listeners has a loopback address";
    return fmt::format("{}; clients are sent {}", text,
                       kAddresses[static_cast<std::size_t>(brokers.advertised.value)]);
}

std::vector<CellPosition> affected_places(const AuditResult& result) {
    std::vector<CellPosition> places;
    for (const Impact impact : kAllImpacts) {
        for (const Row& row : result.rows) {
            if (row.cells[impact].runs > 0) places.push_back({&row, impact});
        }
    }
    sim::stable_sort(places, {},
                     [](CellPosition place) { return urgency_of(*place.row, place.impact); });
    return places;
}

std::string impact_kind_sentence(const AuditResult& result, CellPosition place) {
    const std::string length = place.cell().runs > 1 ? " for up to " : " for ";
    return fmt::format("{} {}{}{}", place.row->subject, kImpactNames[place.impact].verb,
                       of_topics(result, place.cell()),
                       place.cell().longest > kLongestFailover ? length + cell_text(place) : "");
}

std::string cell_text(CellPosition place) {
    const Cell& cell = place.cell();
    if (place.is_unknown()) return "?";
    // A stuck consumer is an impact without a long outage. A short time would hide that impact.
    if (place.is_outage() &&
        cell.longest > (cell.runs > 0 ? kLongestFailover : sim::Duration::zero())) {
        return reports::short_duration(cell.longest);
    }
    return fmt::format("{}/{}", cell.runs, place.row->runs);
}

std::string why_empty(const Row& row) {
    if (!row.not_applicable.empty()) return "not applicable: " + row.not_applicable;
    if (row.runs > 0) return "";
    return row.undecided > 0 ? count_of(row.undecided, "run") + " without a verdict" : "no run yet";
}

std::string table_legend(const AuditResult& result) {
    std::int64_t undecided = 0;
    for (const Row& row : result.rows) undecided += row.undecided;
    const bool has_unknown = std::ranges::any_of(result.rows, &Row::unchecked);
    return fmt::format(
        "1/5 means that 1 of 5 runs had the effect; 0/5 does not prove that it is impossible. A "
        "time is the longest outage, which counts as an effect above {}.{}{}",
        reports::short_duration(kLongestFailover),
        has_unknown ? " ? means that records could not be checked." : "",
        undecided > 0
            ? " The table leaves out " + count_of(undecided, "run") + " without a verdict."
            : "");
}

std::vector<Advice> advice_of(const AuditResult& result) {
    std::vector<Advice> advice;
    int fixes = 0;
    for (const CellPosition place : affected_places(result)) {
        const Cell& cell = place.cell();
        Advice own{0, "No fix was found in time; try a larger --budget"};
        if (cell.fix) {
            own = {fixes + 1, fix_title(*cell.fix), &*cell.fix};
        } else if (cell.concern == Concern::kRedelivery) {
            own = {0, "Consumers must tolerate records that are delivered again"};
        } else if (cell.concern == Concern::kErrorHandler) {
            own = {0, "To keep a bad record, give Spring a DeadLetterPublishingRecoverer"};
        } else if (cell.concern == Concern::kWithoutOperation) {
            own = {0, "Effects that the faults also have without the operation"};
        } else if (place.row->step) {
            own = {0, "Effects of the operation with one more fault"};
        } else if (cell.fix_status == Cell::FixStatus::kNone) {
            own = {0, "No setting helps"};
        } else if (cell.fix_status == Cell::FixStatus::kConflict) {
            own = {0, "A change helps, but not together with the other fixes"};
        }
        auto same = std::ranges::find_if(advice, [&](const Advice& each) {
            if (!each.fix || !own.fix) return each.title == own.title;
            return std::ranges::is_permutation(each.fix->changes, own.fix->changes);
        });
        if (same == advice.end()) {
            fixes += own.fix ? 1 : 0;
            same = advice.insert(same, std::move(own));
        }
        same->places.push_back(place);
    }
    for (Advice& one : advice) {
        const auto is_rare = [](CellPosition place) {
            return place.row->frequency == Frequency::kRare;
        };
        if (one.fix && std::ranges::all_of(one.places, is_rare))
            one.title += ", for rare faults only";
        one.shares_lines = std::ranges::any_of(advice, [&](const Advice& other) {
            return &one != &other && one.fix && other.fix &&
                   std::ranges::find_first_of(one.fix->edits, other.fix->edits, edits_collide) !=
                       one.fix->edits.end();
        });
    }
    return advice;
}

const Advice* advice_for(const std::vector<Advice>& advice, CellPosition place) {
    for (const Advice& each : advice) {
        for (const CellPosition other : each.places) {
            if (&other.cell() == &place.cell()) return &each;
        }
    }
    return nullptr;
}

std::string impacts_text(const Advice& advice) {
    ByImpact<Texts> faults;
    for (const CellPosition place : advice.places) faults[place.impact].push_back(place.row->fault);
    Texts phrases;
    for (const Impact impact : kAllImpacts) {
        if (faults[impact].empty()) continue;
        phrases.push_back(
            fmt::format("{} ({})", kImpactNames[impact].noun, fmt::join(faults[impact], ", ")));
    }
    return reports::listed(phrases);
}

std::string evidence_of(const Advice& advice) {
    // A fix that was tested in fewer runs than this has only weak evidence. Even if an impact
    // occurs in half of all runs, five runs miss it with a probability of 3%.
    constexpr std::int64_t kFewRuns = 5;
    // The cells of a row share the same runs, so count each row only once.
    std::map<std::string, std::int64_t> by_row;
    for (const CellPosition place : advice.places) {
        std::int64_t& runs = by_row[place.row->fault];
        runs = std::max(runs, place.cell().fix->runs);
    }
    std::int64_t runs = 0;
    bool has_few = false;
    for (const auto& [fault, count] : by_row) {
        runs += count;
        has_few |= count < kFewRuns;
    }
    return fmt::format("It worked in {}{}.", count_of(runs, "run"),
                       has_few ? ", too few to rule out chance" : "");
}

std::string all_fixes_sentence(const AuditResult& result, const std::vector<Advice>& advice) {
    if (std::ranges::count_if(advice, &Advice::fix) < 2) return "";
    if (!result.all_fixes)
        return "The audit was stopped, by its budget or by a signal, before it had tried the fixes "
               "together.";
    return fmt::format("The fixes also worked together, in {}.",
                       count_of(result.all_fixes->runs, "run"));
}

std::vector<Edit> all_edits(const AuditResult& result, const std::vector<Advice>& advice) {
    std::vector<Change> changes;
    for (const Advice& each : advice) {
        if (each.fix)
            changes.insert(changes.begin(), each.fix->changes.begin(), each.fix->changes.end());
    }
    return edits_of(changes, result.deployment);
}

std::vector<Edit> shared_edits(const AuditResult& result, std::vector<Advice> advice) {
    std::erase_if(advice, [](const Advice& each) { return !each.shares_lines; });
    return all_edits(result, advice);
}

std::string shared_edits_title(const std::vector<Advice>& advice) {
    Texts marks;
    for (const Advice& each : advice) {
        if (each.shares_lines) marks.push_back(std::to_string(each.number));
    }
    if (marks.empty()) return "";
    return "Edits for fixes " + reports::listed(marks) + ", which change the same lines";
}

std::vector<EditText> edit_texts(const std::vector<Edit>& edits) {
    const auto is_alike = [](const Edit& a, const Edit& b) {
        return a.kind == b.kind && a.path == b.path && a.text == b.text;
    };
    std::vector<EditText> texts;
    for (auto edit = edits.begin(); edit != edits.end(); ++edit) {
        if (std::any_of(edits.begin(), edit, [&](auto& e) { return is_alike(e, *edit); })) {
            continue;
        }
        const bool replaces = edit->kind == Edit::Kind::kReplace;
        Texts lines;
        for (const Edit& other : edits) {
            if (!is_alike(other, *edit)) continue;
            lines.push_back(replaces && other.lines > 1
                                ? fmt::format("{}-{}", other.line, other.line + other.lines - 1)
                                : std::to_string(other.line));
        }
        const std::string where =
            (lines.size() > 1 || (replaces && edit->lines > 1) ? "lines " : "line ") +
            reports::listed(lines);
        std::string instruction = replaces
                                      ? fmt::format("In {}, replace {} with:", edit->path, where)
                                      : fmt::format("In {}, add after {}:", edit->path, where);
        texts.push_back({edit->kind == Edit::Kind::kManual ? "" : instruction, edit->text});
    }
    return texts;
}

std::string bug_sentence(const KnownBug& bug) {
    return fmt::format("{} occurred in {} of {}.",
                       bug.caveat.empty() ? "An unexplained violation" : bug.caveat,
                       count_of(bug.runs, "run"), bug.fault);
}

std::string replay_command(const std::string& plan) {
    return "assize replay " + reports::for_shell(plan);
}

}  // namespace assize::scenarios::audit::wording

namespace assize::scenarios::audit {

sim::Result<std::set<Impact>, std::string> parse_impacts(std::string_view names) {
    std::set<Impact> impacts;
    for (std::size_t from = 0; from <= names.size();) {
        const std::string_view name = names.substr(from, names.find(',', from) - from);
        from += name.size() + 1;
        std::string known;
        // Conflicting offsets are the only wrong results of an audit, and count as a wrong order.
        const std::string_view effect =
            name == checkers::effect::kWrong ? checkers::effect::kReordered : name;
        bool is_known = false;
        for (const Impact impact : kAllImpacts) {
            const std::string_view option = wording::kImpactNames[impact].option;
            known += fmt::format("{}, ", option);
            if (name != option && effect != wording::kImpactNames[impact].effect && name != "any")
                continue;
            impacts.insert(impact);
            is_known = true;
        }
        if (!is_known) {
            return sim::Failure(
                fmt::format("\"{}\" is not an effect; expected {}or any", name, known));
        }
    }
    return impacts;
}

bool AuditPolicy::allows(Impact impact) const {
    const auto has = [&](std::string_view name) { return named.allowed.contains(name); };
    const std::string_view effect = wording::kImpactNames[impact].effect;
    if (fail_on.contains(impact) || named.denied.contains(effect)) return false;
    // Whoever accepts all the effects that fail a run also accepts the milder ones.
    return has(effect) || std::ranges::all_of(checkers::kUnsafeEffects, has);
}

bool AuditPolicy::allows(Risk::Kind risk) const {
    using enum Impact;
    // The impact that each kind of risk leads to, in the order of Risk::Kind.
    constexpr Impact kImpacts[] = {kWriteOutage, kWriteOutage, kWriteOutage, kStuck,      kLost,
                                   kLost,        kLost,        kWriteOutage, kWriteOutage};
    const auto index = static_cast<std::size_t>(risk);
    return named.allowed.contains(Risk::kNames[index]) ||
           (!has_operation && allows(kImpacts[index]));
}

bool AuditPolicy::fails(const Row& row, Impact impact) const {
    const Cell& cell = row.cells[impact];
    return cell.runs > 0 &&
           (cell.concern == Concern::kRisk ||
            named.denied.contains(wording::kImpactNames[impact].effect) ||
            (fail_on.contains(impact) && cell.concern != Concern::kBeyondReplication));
}

bool AuditPolicy::doubts(const Row& row) const {
    const auto matters = [&](Impact each) { return affects_records(each) && !allows(each); };
    return row.unchecked > 0 && !allows_unchecked() && std::ranges::any_of(kAllImpacts, matters);
}

}  // namespace assize::scenarios::audit
