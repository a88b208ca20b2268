#include "reports/html/run_data.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <tuple>

#include "checkers/core/property_table.h"
#include "reports/html/lane_data.h"
#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/story/caveat_text.h"
#include "reports/story/story.h"
#include "reports/timeline/make_timeline.h"
#include "reports/trace/replica_state.h"

namespace assize::reports {

namespace {

using Json = nlohmann::ordered_json;

Json steps_json(const Story& story, const EventLog& log, const Describer& describer) {
    Json steps = Json::array();
    for (const StoryStep& step : story.steps) {
        Json reported{{"time", story_time(step.at_ns)}, {"sentence", step.sentence}};
        if (!step.events.empty()) {
            const std::size_t index = *log.find(step.events.front());
            Json changes = Json::array();
            for (const StateChange& each : changes_of(log, index, describer.partition_of(index)))
                changes.push_back({each.what, each.before, each.after});
            reported.update(Json{{"id", step.events.front().value()},
                                 {"index", index},
                                 {"at", log[index].at.since_origin().nanoseconds()},
                                 {"who", describer.who(index)},
                                 {"line", describer.line(index)},
                                 {"changes", changes}});
        }
        steps.push_back(reported);
    }
    return steps;
}

Json expectations_of(const checkers::Verdict& verdict) {
    Json all = Json::array();
    for (const checkers::Expectation& each : verdict.expectations) {
        all.push_back({{"property", each.property},
                       {"expected", checkers::to_string(each.expected)},
                       {"met", each.met}});
    }
    return all;
}

Json names_of(const std::map<std::int64_t, std::string>& names) {
    Json all = Json::object();
    for (const auto& [number, name] : names) all[std::to_string(number)] = name;
    return all;
}

/// Returns "always" for a change of a process, a role, a log or a group, and for a failure. The
/// ordinary events of transactions are main events only for a reader who follows a "transaction".
/// The events of single records are too many to read.
std::string_view when_main_event(const EventWords& words) {
    using enum Timeline::MarkKind;
    if (words.weight < Weight::kMiddle) return "";
    if (words.mark == kRefusal || words.mark == kUnknown) return "always";
    if (words.scope == Scope::kRecords) return "";
    return words.scope == Scope::kTransaction ? "transaction" : "always";
}

// Returns the sentence templates for the event kinds that occur in the log.
Json words_of(const EventLog& log) {
    Json all = Json::object();
    for (const EventGroup& group : all_event_words()) {
        for (const EventWords& words : group.words) {
            if (!log.name_of(words.kind)) continue;
            Json& kind = all[std::string(words.kind)];
            kind["group"] = group.name;
            kind["rows"].push_back(
                {words.when, words.sentence, to_string(words.mark), when_main_event(words)});
        }
    }
    return all;
}

Json event_groups() {
    Json names = Json::array();
    for (const EventGroup& group : all_event_words()) names.push_back(group.name);
    return names;
}

Json headline_json(const Story& story) {
    const Headline& headline = story.headline;
    return {
        {"tone", to_string(headline.tone)},
        {"label", headline.label},
        {"property", headline.about ? headline.about->name : ""},
        {"sentence", headline.sentence},
        {"line", headline.line()},
        {"reasons", story.reasons},
        {"about_steps", story.about_steps},
        {"logged_errors", story.logged_errors},
        {"clients", story.clients},
        {"dependence_title", story.dependences.title},
        {"dependences", story.dependences.sentences},
        {"advice", sim::collect<std::vector<std::string>>(story.advice, [](const AdviceText& each) {
             return std::vector{each.change, each.result, each.arguments};
         })}};
}

/// Returns the indexes of the events that the run's timeline shows.
std::set<std::size_t> slice_of(const EventLog& log, const std::vector<Timeline>& pages) {
    std::set<std::size_t> events;
    const auto add = [&](sim::EventId id) {
        if (const auto index = log.find(id)) events.insert(*index);
    };
    for (const Timeline& page : pages) {
        for (const Timeline::Row& row : page.rows) {
            add(row.event);
            std::ranges::for_each(row.more, add);
        }
        for (const Timeline::Mark& mark : page.marks) add(mark.event);
        for (const Timeline::Arrow& arrow : page.arrows) {
            add(arrow.sent);
            if (arrow.arrived) add(*arrow.arrived);
        }
    }
    return events;
}

}  // namespace

Json properties_data(const checkers::Verdict& verdict) {
    Json all = Json::array();
    for (const checkers::PropertyVerdict& each : verdict.properties) {
        Json witness = Json::array();
        for (const checkers::WitnessStep& step : each.witness) {
            witness.push_back(step.event.value());
        }
        Json exposure = Json::array();
        for (const auto& [name, count] : each.exposure) exposure.push_back({name, count});
        Json caveats = Json::array();
        for (const checkers::CaveatInfo* one : each.caveats) caveats.push_back(caveat_label(*one));
        Json cause = Json::array();
        for (const CaveatLine& line : caveat_lines(each))
            cause.push_back(Json::array({line.name, line.text}));
        const checkers::PropertyRow* row = checkers::find_property(each.name);
        all.push_back({{"name", each.name},
                       {"meaning", row ? row->meaning : ""},
                       {"promised", each.guaranteed == checkers::Guaranteed::kYes},
                       {"reason", each.reason},
                       {"caveat", each.caveat ? caveat_label(*each.caveat) : ""},
                       {"caveats", caveats},
                       {"cause", cause},
                       {"status", checkers::to_string(each.status)},
                       {"summary", each.summary},
                       {"expected", each.expected},
                       {"observed", each.observed},
                       {"cases", each.cases},
                       {"witness", witness},
                       {"exposure", exposure}});
    }
    return all;
}

Json summary_data(const RunSummary& run, const EventLog& log, const Describer& describer) {
    const Story story = make_story(run, log);
    return {
        {"scenario", run.scenario},
        {"path", run.path},
        {"title", run.title},
        // The seed is a string, because a JavaScript number cannot hold 64 bits.
        {"seed", std::to_string(run.seed)},
        {"version", run.version},
        {"git", run.git},
        {"target", run.target_name()},
        {"replayable", run.is_replayable()},
        {"real_time", run.target && !run.target->has_virtual_time},
        {"not_checked", run.verdict.not_checked},
        {"cluster", run.cluster},
        {"faults", run.faults},
        {"variant", run.bug},
        {"folder", run.folder},
        {"reproduce", run.reproduce},
        {"permissions", run.permissions},
        {"trace_hash", hash_text(run.trace_hash)},
        {"deterministic", run.determinism == Determinism::kChecked},
        {"stats",
         {{"events", run.stats.events},
          {"virtual_ns", run.stats.virtual_ns},
          {"wall_ns", run.stats.wall_ns},
          {"records_acked", run.stats.records_acked},
          {"records_delivered", run.stats.records_delivered},
          {"faults", run.stats.faults},
          {"faults_idle", run.stats.faults_idle}}},
        {"headline", headline_json(story)},
        {"partition", story.partition},
        {"origin_ns", story.origin_ns},
        {"story", steps_json(story, log, describer)},
        {"properties", properties_data(run.verdict)},
        {"expectations", expectations_of(run.verdict)},
    };
}

std::string run_data(const RunViews& views, std::string_view plan) {
    const auto& [run, describer, sources] = std::tie(views.run, views.describer, views.sources);
    const EventLog& log = sources.log;
    const nlohmann::ordered_json verdict = verdict_document(run);
    Json data = summary_data(run, log, describer);
    data.update(Json{
        {"slice", slice_of(log, views.pages)},
        {"deliveries", verdict.value("deliveries", nlohmann::ordered_json::array())},
        {"missing_checks", verdict.value("missing_checks", nlohmann::ordered_json::array())},
        {"groups", verdict.at("groups")},
        {"readers", verdict.at("readers")},
        {"pipelines", verdict.at("pipelines")},
        {"errors", verdict.at("errors")},
        {"account", verdict.at("account")},
        {"advice", verdict.at("advice")},
        {"states", states_data(sources)},
        {"periods", periods_data(sources)},
        {"transactions", transactions_data(sources)},
        {"lanes", lanes_data(sources)},
        {"nodes", names_of(describer.nodes())},
        {"hosts", names_of(describer.hosts())},
        {"producers", names_of(describer.producers().names())},
        {"words", words_of(log)},
        {"event_groups", event_groups()},
        {"plan", plan},
        {"about", views.about},
    });
    if (run.verdict.clients) data["clients"] = verdict.at("clients");
    if (const RunOutline* outline = log.outline()) {
        data["outline"] = {{"cut_kinds", outline->cut_kinds},
                           {"lost_messages", outline->lost_messages},
                           {"step_ns", outline->step_ns},
                           {"plots", outline->plots}};
    }
    return json_for_script(json_text(data));
}

}  // namespace assize::reports
