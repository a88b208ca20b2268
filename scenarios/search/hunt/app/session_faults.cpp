#include "scenarios/search/hunt/app/session_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "model/config/words.h"
#include "model/events/names.h"
#include "scenarios/plan/faults/api_errors.h"
#include "scenarios/plan/target_text.h"
#include "sim/containers.h"

namespace assize::scenarios {

namespace {

// The injected errors. An error is left out if it would make a false statement on which a correct
// client relies, as DUPLICATE_SEQUENCE_NUMBER, OFFSET_OUT_OF_RANGE and PRODUCER_FENCED would.

/// An error after which clients do not retry.
constexpr std::string_view kFatalError = "UNKNOWN_SERVER_ERROR";
constexpr std::string_view kPassingErrors =
    "NOT_LEADER_OR_FOLLOWER NOT_ENOUGH_REPLICAS LEADER_NOT_AVAILABLE UNKNOWN_TOPIC_OR_PARTITION "
    "KAFKA_STORAGE_ERROR REQUEST_TIMED_OUT NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS "
    "COORDINATOR_NOT_AVAILABLE CONCURRENT_TRANSACTIONS";
/// The errors that a broker can return although the write takes effect. For example, a leader can
/// lose its partition or its disk while it waits for its followers (Kafka's DelayedProduce).
constexpr std::string_view kErrorsAfterWrite =
    "REQUEST_TIMED_OUT NOT_ENOUGH_REPLICAS_AFTER_APPEND NOT_LEADER_OR_FOLLOWER KAFKA_STORAGE_ERROR "
    "NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE";
constexpr std::string_view kErrorsOfMembers =
    "REBALANCE_IN_PROGRESS ILLEGAL_GENERATION UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH";

/// Returns false if Kafka does not return this error to a client such as the observed one.
bool can_get_error(std::string_view error, model::ApiName api,
                   const checkers::ClientsSummary& seen) {
    const fault::ApiErrors* known = fault::find_api_errors(api);
    if (!known || !known->find(error)) return false;
    // Without a transactional id, this request needs no coordinator, but only a block of ids.
    if (api == "InitProducerId" && seen.transactions.empty())
        return error == "COORDINATOR_LOAD_IN_PROGRESS" || error == kFatalError;
    // Older clients receive this error only from the transaction coordinator.
    if (error == "CONCURRENT_TRANSACTIONS") return api != "Produce" && api != "TxnOffsetCommit";
    // From other brokers than a former leader, this error means that the topic was deleted.
    if (error == "UNKNOWN_TOPIC_OR_PARTITION") return api == "Produce" || api == "Fetch";
    if (error == "FENCED_MEMBER_EPOCH") return api == "ConsumerGroupHeartbeat";
    return kErrorsOfMembers.find(error) == std::string_view::npos ||
           seen.requests.contains("JoinGroup");
}

/// If an error replaces a response, the broker still executes the request.
std::vector<StepError> errors_at_step(const StepClass& step, const checkers::ClientsSummary& seen) {
    const model::ApiName api = step.api;
    std::vector<StepError> errors;
    const auto add = [&](std::string_view kind, std::string_view names) {
        for (const std::string_view each : model::config::Words(names, ' ')) {
            if (can_get_error(each, api, seen)) errors.push_back({kind, std::string(each)});
        }
    };
    if (step.type == StepType::kRequest || api == "Fetch") {
        add("fatal error", kFatalError);
        add("membership error", kErrorsOfMembers);
        add("retriable error", kPassingErrors);
    } else if (api != "Heartbeat" && api != "ConsumerGroupHeartbeat") {
        add("retriable error", kErrorsAfterWrite);
    }
    return errors;
}

bool concerns_copy(const Target& target) {
    return target == kAppTarget || is_name_of_copy(target);
}

}  // namespace

StepFaultRules application_fault_rules(const AppPlan& app, const checkers::ClientsSummary& seen,
                                       std::optional<sim::Duration> stated) {
    // Requests do not state these timeouts. The first exceeds the default request.timeout.ms and
    // session.timeout.ms, and the second the delivery.timeout.ms of Java and of librdkafka.
    constexpr sim::Duration kSilence = sim::Duration::seconds(48);
    constexpr sim::Duration kLongOutage = sim::Duration::seconds(320);
    const sim::Duration pause = stated ? beyond_timeout(*stated) : kSilence;
    std::map<std::string, sim::Duration> pauses{{std::string(kAppTarget), pause}};
    for (const ServicePlan& each : app.services) pauses.emplace(each.process(), pause);
    return {
        // A client that keeps waiting for a dead broker must exceed the application's timeout. The
        // cluster needs about ten seconds to elect new leaders.
        .failover = beyond_timeout(app.timeout + sim::Duration::seconds(10)),
        .silence = kSilence,
        .pauses = pauses,
        .outage = kLongOutage,
        .errors = [seen](const StepClass& step) { return errors_at_step(step, seen); },
        // Unless the client implements KIP-890, a late request can end or join the next
        // transaction, through no fault of the application.
        .has_late_requests = seen.transactions.empty(),
        .has_rival_copies = app.copies > 1};
}

StepFaultRules with_faults_up_to(StepFaultRules rules, sim::Duration most) {
    for (sim::Duration* each : {&rules.failover, &rules.silence, &rules.outage})
        *each = std::min(*each, most);
    for (auto& [role, pause] : rules.pauses) pause = std::min(pause, most);
    return rules;
}

bool may_stop_application(const FaultPlan& fault) {
    const auto* message = std::get_if<fault::Message>(&fault.action);
    return message && message->error == kFatalError && (fault.optional || fault.saved);
}

std::string kind_in_words(FaultAction action) {
    if (const auto* message = std::get_if<fault::Message>(&action)) {
        return fmt::format("{} of a {}{}",
                           fault::Message::kFates[static_cast<std::size_t>(message->fate)],
                           message->service ? "service's " : "",
                           fault::Message::kSides[static_cast<std::size_t>(message->side)]);
    }
    const auto* cut = std::get_if<fault::Cut>(&action);
    const auto targets = references_of(action).targets;
    if (!cut && targets.empty()) return std::string(name_of(action));
    const Target& target = cut ? cut->from.front() : *targets.front();
    // Nodes are selected by their roles, or have names such as "broker-1".
    const auto parsed = format::parse_target(target);
    const model::ProcessRole role = model::role_of_process(target);
    const bool is_service = role == model::ProcessRole::kService ||
                            (parsed && parsed->kind == format::TargetText::Kind::kName &&
                             role == model::ProcessRole::kOther);
    return fmt::format("{} of a {}", name_of(action),
                       concerns_copy(target) ? "copy"
                       : is_service          ? "service"
                                             : "node");
}

}  // namespace assize::scenarios
