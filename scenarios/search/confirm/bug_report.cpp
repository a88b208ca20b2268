#include "scenarios/search/confirm/bug_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "reports/story/fault_words.h"
#include "reports/story/step_words.h"
#include "reports/timeline/rows.h"
#include "reports/words/sentences.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/faults/triggers/event_trigger.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/confirm/log_lines.h"
#include "sim/quantity_text.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::confirm {
namespace {

using reports::count_of;

constexpr const char* kDocumentedGuarantees =
#include "scenarios/search/confirm/guarantees.tsv.inc"
    ;

/// Indexed by Commits.
constexpr const char* kCommitsInWords[] = {"commits before processing", "commits after processing",
                                           "commits asynchronously after processing",
                                           "commits automatically", "never commits"};

/// Writes the sections about one run on Kafka. All times match its logs.
class AttemptReport {
public:
    AttemptReport(const Confirmation& all, const KafkaRun& attempt,
                  const checkers::Verdict& verdict)
        : all_(all),
          plan_(all.adaptation.plan),
          attempt_(attempt),
          violation_(first_violation(verdict)),
          logs_(all.folder / attempt.folder / kNodesFolder),
          clock_(logs_),
          events_(attempt.run->log, verdict) {
        find_steps();
    }

    void add_setup(reports::Document& page) const;
    void add_steps(reports::Document& page) const;
    void add_log_lines(reports::Document& page) const;
    void add_conditions(reports::Document& page) const;

private:
    struct Step {
        std::size_t event;
        std::string sentence;
        std::int64_t fault = -1;  // The index in Plan::faults, if the step is a fault.
    };

    void find_steps();
    /// Returns a text such as "step 3".
    std::string step_of(std::size_t fault) const;
    /// Returns a sentence such as " It joins at 00:00:03,610.", or nothing if `at` is empty.
    std::string moment(std::string_view verb, std::optional<sim::Duration> at) const {
        return at ? fmt::format(" It {} at {}.", verb,
                                clock_.text_of(events_.origin_ns + at->nanoseconds()))
                  : "";
    }

    const Confirmation& all_;
    const Plan& plan_;
    const KafkaRun& attempt_;
    const checkers::PropertyVerdict* violation_;  // Null if the attempt violates nothing.
    const std::filesystem::path logs_;
    const LogClock clock_;
    const reports::StoryEvents events_;
    std::vector<Step> steps_;
};

/// Unlike the story of a run, the steps omit no fault and merge no events, so that a reader can
/// repeat them and can find each of them in the logs.
void AttemptReport::find_steps() {
    for (const reports::StoryEvents::Fault& each : events_.faults) {
        std::string sentence = fault_sentence(events_, each);
        const FaultPlan& fault = plan_.faults.at(static_cast<std::size_t>(each.number));
        if (const auto* trigger = std::get_if<AtEvent>(&fault.begins)) {
            sentence +=
                fmt::format(" The fault starts {} after this event: {}.",
                            sim::to_words(trigger->then), scenarios::to_words(trigger->when));
        }
        steps_.push_back({each.began, sentence, each.number});
    }
    for (const auto& [event, role] : events_.witness) {
        reports::EventSentence sentence = event_sentence(events_, event, &role);
        if (events_.log.kind_of(event).ends_with("_awaited")) {
            sentence.text =
                fmt::format("The run ends, and {}: {}.", events_.headline.about->summary,
                            events_.headline.about->observed);
        }
        if (sentence.rank != reports::StepRank::kNever &&
            std::ranges::count(steps_, event, &Step::event) == 0)
            steps_.push_back({event, sentence.text});
    }
    sim::stable_sort(steps_, {}, &Step::event);
}

std::string AttemptReport::step_of(std::size_t fault) const {
    const auto step = std::ranges::find(steps_, static_cast<std::int64_t>(fault), &Step::fault);
    if (step != steps_.end()) return fmt::format("step {}", step - steps_.begin() + 1);
    return fmt::format("fault {} of {}, which did not occur in this run", fault + 1, kPlanFile);
}

void AttemptReport::add_setup(reports::Document& page) const {
    std::vector<reports::Document::Row> rows;
    const auto add = [&](const std::string& name, const std::string& what,
                         const model::config::Settings& settings) {
        std::vector<std::string> pairs;
        for (const auto& each : settings) pairs.push_back(each.first + "=" + each.second);
        rows.push_back({name, what, fmt::format("{}", fmt::join(pairs, ", "))});
    };
    model::config::Settings of_cluster = plan_.cluster.settings;
    for (const auto& each : plan_.cluster.features)
        of_cluster[each.first] = std::to_string(each.second);
    add("cluster", all_.model.summary.cluster + ".", of_cluster);
    for (const model::NodeConfig& node : plan_.cluster.nodes) {
        if (!node.settings.empty()) add(node.name(), "", node.settings);
    }
    for (const TopicPlan& topic : plan_.topics) {
        add("topic " + topic.name,
            fmt::format("{} with {}{}.", count_of(topic.partitions, "partition"),
                        count_of(topic.replication_factor, "replica"),
                        topic.assignment.empty() ? ""
                                                 : fmt::format(", on the brokers {}",
                                                               fmt::join(topic.assignment, ", "))),
            topic.config);
    }
    for (const ProducerPlan& each : plan_.producers) {
        std::set<std::string> topics;
        for (const SendPlan& send : each.sends) topics.insert(send.topic);
        if (each.rule) topics.insert(each.rule->topic);
        const sim::Duration until = each.rule            ? each.rule->until
                                    : each.sends.empty() ? plan_.phases.warm_up
                                                         : each.sends.back().at;
        add(each.name,
            fmt::format("It sends {}{} to {}{}.{}{}", each.rule ? "about " : "",
                        count_of(expected_sends({each}), "record"), fmt::join(topics, ", "),
                        each.resend ? ", and repeats failed sends" : "",
                        moment("starts", each.starts),
                        moment("sends the last one", until - plan_.phases.warm_up)),
            settings_of(each));
    }
    for (const ConsumerPlan& each : plan_.consumers) {
        const auto& member = each.membership;
        add(each.name,
            fmt::format(
                "It reads {}{}", fmt::join(subscribed_topics(plan_, each), ", "),
                !member ? "."
                        : fmt::format(", and {}.{}{}",
                                      kCommitsInWords[static_cast<std::size_t>(member->commits)],
                                      moment("joins", member->joins),
                                      moment("leaves", member->leaves))),
            settings_of(each));
    }
    for (const PipelinePlan& each : plan_.pipelines) {
        for (WorkerPlan& worker : workers_of(each)) {
            worker.consumer.merge(worker.producer);
            add(worker.name,
                fmt::format("It reads {}, writes to {} in transactions, and commits its offsets {} "
                            "them.{}{}",
                            fmt::join(each.from, ", "), each.to,
                            each.offsets == PipelineOffsets::kInTransaction ? "in" : "after",
                            moment("joins", worker.joins), moment("leaves", worker.leaves)),
                worker.consumer);
        }
    }
    page.table({"part", "description", "settings"}, rows);
    page.paragraph(
        "The other settings have Kafka's defaults, except for the nodes' addresses, folders, "
        "thread counts and cleaner buffer.");
}

void AttemptReport::add_steps(reports::Document& page) const {
    if (attempt_.ending != KafkaRun::Ending::kShown)
        page.paragraph(fmt::format("These are the steps of {}, which does not show the failure.",
                                   attempt_.name));
    std::vector<reports::Document::Row> rows;
    for (const Step& step : steps_)
        rows.push_back({std::to_string(rows.size() + 1), clock_.text_of(events_.time(step.event)),
                        step.sentence});
    page.table({"step", "time", "event"}, rows);
    page.paragraph(fmt::format(
        "The times match the logs. A crash is SIGKILL, and a proxy causes the faults of the "
        "network. A name such as producer-1/5 identifies a record by its producer and its number. "
        "Faults that still last end at {}, and then a new consumer makes the final read.",
        clock_.text_of(events_.origin_ns + plan_.phases.faults.nanoseconds())));
}

void AttemptReport::add_log_lines(reports::Document& page) const {
    if (!violation_ || steps_.empty()) return;
    LogInterest interest{.steps_ms = {clock_.ms_of(
                             std::min(events_.origin_ns, events_.time(steps_.front().event)))}};
    // A stall has no step of its own until the run ends, so its group is added here.
    std::set<std::string> named{violation_->group};
    for (const Step& step : steps_) {
        interest.steps_ms.push_back(clock_.ms_of(events_.time(step.event)));
        named.emplace(events_.log.process_of(step.event));
        named.insert(events_.text(step.event, "group"));
        for (const std::string_view each : reports::targets_of(events_.log, step.event))
            named.emplace(each);
    }
    const Scenario scenario = as_scenario(plan_);
    for (const std::string& client : format::names_of_clients(scenario)) {
        if (named.contains(client)) interest.clients.insert(client);
    }
    for (const std::string& group : format::names_of_groups(scenario)) {
        const std::vector<std::string> members = names_of_members(plan_, group);
        const auto is_reported = [&](const std::string& name) { return named.contains(name); };
        if (!is_reported(group) && std::ranges::none_of(members, is_reported)) continue;
        interest.names.insert(group);
        interest.clients.insert(members.begin(), members.end());
    }
    for (const std::string& id : format::names_of_transactional_ids(scenario))
        interest.names.insert(id);
    if (!events_.partition.empty()) interest.names.insert(events_.partition);
    const std::string lines = relevant_log_lines(logs_, interest);
    page.paragraph(
        fmt::format("The logs have {} warnings, errors and changes of state about the affected "
                    "partition and clients during the steps.",
                    lines.empty() ? "no" : "these"));
    if (!lines.empty()) page.code("", lines);
}

void AttemptReport::add_conditions(reports::Document& page) const {
    using enum Condition::Kind;
    const auto& control = all_.adaptation.control;
    page.paragraph(
        (all_.shown() && control
             ? fmt::format("A control run on Kafka has the same seed and omits {}. ",
                           step_of(control->fault))
             : "") +
            all_.control_in_words() + ".",
        all_.is_control_affected() ? std::optional(reports::Tone::kUnsure) : std::nullopt);
    if (!all_.conditions) return;
    std::vector<reports::Document::Row> rows;
    const char* replicas = "Three replicas do not prevent it, because each topic already has them.";
    for (const Condition& each : *all_.conditions) {
        if (each.kind == kFewReplicas) {
            replicas = !each.is_required   ? "It is not known whether three replicas prevent it."
                       : *each.is_required ? "Three replicas prevent it in the model, if the steps "
                                             "stay the same. Other steps may still cause it."
                                           : "Three replicas do not prevent it in the model.";
            continue;
        }
        rows.push_back({!each.is_required   ? "unknown"
                        : *each.is_required ? "yes"
                                            : "no",
                        each.kind == kSetting ? each.words
                        : each.kind == kFault
                            ? step_of(each.fault)
                            : fmt::format("{} in {}", each.words, step_of(each.fault))});
    }
    if (!rows.empty()) {
        page.paragraph(fmt::format(
            "Assize's model of Kafka shows the failure with {} of {} seeds. A fault or setting is "
            "required if no seed shows the failure without it. Only one was changed at a time, and "
            "the times of the steps stayed the same. With other times, less may be required.",
            all_.adaptation.shown, kRehearsals));
    }
    page.table({"required", "fault or setting"}, rows);
    page.paragraph(replicas);
}

}  // namespace

std::vector<std::string> quotations_for(const Anomaly& anomaly) {
    std::vector<std::string> quotations;
    for (const ViolationKind& symptom : anomaly.symptoms) {
        std::string found =
            fmt::format("We know of no statement of Kafka's documentation for the guarantee {}.",
                        symptom.property);
        std::istringstream table(kDocumentedGuarantees);
        for (std::string line; std::getline(table, line);) {
            const auto row = reports::match_pattern("*\t*\t*\t*", line);
            const auto covers = [&](const std::string& key) {
                return (" " + row->front() + " ").find(" " + key + " ") != std::string::npos;
            };
            if (!row || !(covers(symptom.kind) || covers(symptom.property))) continue;
            found = reports::with_matches("The documentation of Kafka 4.4 says in $2: \"$4\" ($3).",
                                          *row);
            break;
        }
        if (!sim::contains(quotations, found)) quotations.push_back(found);
    }
    return quotations;
}

void add_bug_report(reports::Document& page, const Confirmation& all,
                    reports::Document::Level evidence) {
    page.heading("The guarantee");
    for (const std::string& each : quotations_for(all.adaptation.anomaly)) page.paragraph(each);
    const checkers::Verdict of_model = narrowed(all.model.summary.verdict, all.adaptation.anomaly);
    if (const auto* violation = first_violation(of_model); violation && violation->caveat) {
        page.heading("The cause in the model");
        page.paragraph(reports::as_sentence(violation->caveat->summary));
        page.paragraph(fmt::format("References: {}.", violation->caveat->reference));
        page.paragraph(fmt::format("Workaround: {}.", violation->caveat->workaround_in_words()));
    }
    const KafkaRun* example = all.example();
    if (!example) return;
    const checkers::Verdict verdict =
        narrowed(example->run->summary.verdict, all.adaptation.anomaly);
    const AttemptReport report(all, *example, verdict);
    page.heading("Setup", evidence);
    report.add_setup(page);
    page.heading("Steps");
    report.add_steps(page);
    page.heading("Log lines", evidence);
    report.add_log_lines(page);
    page.heading("What is required");
    report.add_conditions(page);
}

}  // namespace assize::scenarios::confirm
