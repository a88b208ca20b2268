#include "scenarios/search/batch/systematic/step_faults.h"

#include <fmt/format.h>

#include <algorithm>
#include <variant>

#include "checkers/core/run_config.h"
#include "scenarios/run/run_config.h"
#include "sim/containers.h"
#include "sim/numbers.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kDowntimeOfClient = 1_s;
/// The downtime of a service, and of a broker that has handed its work over.
constexpr sim::Duration kBriefDowntime = 4_s;
/// A pause that is too short for the usual timeouts, so that the process keeps its locks and
/// partitions.
constexpr sim::Duration kBriefPause = 5_s;

/// Returns the faults of a process from which it recovers by itself.
template <class... Faults>
std::vector<FaultAction> passing_faults_of(const Target& target, const std::variant<Faults...>*) {
    std::vector<FaultAction> all{Faults{target}...};
    std::erase_if(all, [](const FaultAction& each) {
        const FaultKind& kind = kind_of(each);
        return kind.lasting != model::Lasting::kUntilEnd ||
               kind.recovery.steps == model::Recovery::kEndless;
    });
    return all;
}

/// Builds the faults of one step.
class FaultsOfStep {
public:
    FaultsOfStep(const StepClass& kind, const ObservedStep& step, const StepFaultRules& rules)
        : kind_(kind), step_(step), rules_(rules) {}

    std::vector<StepFault> all() {
        add_process_faults("client", step_.client);
        if (rules_.has_rival_copies && !is_of_service_ && !is_housekeeping(kind_))
            add_brief_pause();
        add_process_faults("server", step_.server);
        if (kind_.type != StepType::kSync) add_message_faults();
        if (is_for_app_ && is_request_ && !is_housekeeping(kind_)) add_outage();
        return std::move(faults_);
    }

private:
    /// The faults of an application's message hit the copy that the message belongs to.
    Target target_of(const std::string& process) const {
        return is_name_of_copy(process) ? Target(kAppTarget) : process;
    }
    bool is_target(const std::string& process) const {
        const model::ProcessRole role = model::role_of_process(process);
        return model::is_node(role) || role == model::ProcessRole::kService ||
               rules_.pauses.contains(role_in_steps(process));
    }

    AtEvent at_message(bool is_request, std::uint64_t nth) const {
        EventPattern when{.nth = nth, .service = has_service_ ? step_.server : ""};
        if (is_of_service_) when.by = step_.client;
        (is_request ? when.request : when.response) = kind_.api;
        return {when};
    }
    /// A process fails when the message has been sent, or just before the sync has completed. In an
    /// application, it fails before the message is forwarded.
    std::variant<AtTime, AtEvent> start_for_process() const {
        if (is_for_app_) return at_message(is_request_, step_.nth);
        return AtTime{std::max(step_.at + (kind_.type == StepType::kSync ? -1_ns : 1_ns), 0_ns)};
    }
    std::variant<AtTime, AtEvent> start_for_message() const {
        if (!is_for_app_) return AtTime{std::max(step_.sent_by - 1_ns, 0_ns)};
        // The response of a broker has passed the network when the application's event occurs.
        return has_service_ ? at_message(is_request_, step_.nth)
                            : at_message(true, step_.nth_request);
    }

    StepFault& add(std::string name, FaultPlan plan, TestedPart tests) {
        plan.note = "at the step: " + to_words(kind_);
        return faults_.emplace_back(StepFault{std::move(name), std::move(plan), tests});
    }

    /// Returns std::nullopt if the fault does not suit the process.
    std::optional<sim::Duration> length_of(const FaultAction& action,
                                           const std::string& process) const {
        using enum model::ProcessRole;
        const model::ProcessRole role = model::role_of_process(process);
        const bool is_client = !model::is_node(role) && process == step_.client;
        // Only nodes have disks. Kafka may lose records in a power loss, and that says nothing
        // about an application. An orderly shutdown is no failure, but an application has code for
        // it.
        if (std::holds_alternative<fault::PowerLoss>(action) && (is_client || is_for_app_))
            return std::nullopt;
        if (std::holds_alternative<fault::ShutDown>(action)) {
            if (!is_for_app_ || (role == kService && !is_client)) return std::nullopt;
            return is_client ? kDowntimeOfClient : kBriefDowntime;
        }
        if (kind_of(action).area != model::FaultArea::kPause)
            return is_client          ? kDowntimeOfClient
                   : role == kService ? kBriefDowntime
                                      : rules_.failover;
        if (is_client) return rules_.pauses.at(role_in_steps(process));
        // A replaced leader can acknowledge records only while its clients still wait.
        return is_for_app_ ? rules_.silence : rules_.failover;
    }

    void add_process_faults(std::string_view side, const std::string& process) {
        if (!is_target(process)) return;
        const TestedPart tests =
            is_for_app_ && process == step_.client ? TestedPart::kClient : of_server_;
        constexpr const fault::ProcessFault* kFamily = nullptr;
        for (const FaultAction& action : passing_faults_of(target_of(process), kFamily)) {
            const auto length = length_of(action, process);
            if (!length) continue;
            std::string name = fmt::format(fmt::runtime(kind_of(action).noun), side);
            if (name.starts_with("the ")) name.erase(0, name.find(' ') + 1);
            add(name, {action, start_for_process(), length}, tests).victim = target_of(process);
        }
    }

    void add_message_faults() {
        using enum fault::Message::Fate;
        fault::Message message{.count = 1};
        if (!is_request_) message.side = fault::Message::Side::kResponse;
        if (is_target(step_.client))
            (is_request_ ? message.from : message.to).push_back(target_of(step_.client));
        if (has_service_) {
            message.service = step_.server;
            message.command = kind_.api;
        } else {
            message.api = kind_.api;
            if (is_target(step_.server)) (is_request_ ? message.to : message.from) = {step_.server};
        }
        // An application may never send the message, and its session would wait for the fault.
        const auto lasts = is_for_app_ ? std::optional(rules_.silence * 2) : std::nullopt;
        add("lost message", {message, start_for_message(), lasts}, of_server_).is_common =
            has_service_;
        if (rules_.has_late_requests || !is_request_ || has_service_) {
            fault::Message late = message;
            late.fate = kDelay;
            late.by = rules_.silence;
            add("late message", {late, start_for_message(), lasts}, of_server_);
        }
        message.fate = kError;
        if (rules_.http_services.contains(step_.server)) add_statuses(message);
        if (!is_for_app_ || has_service_) return;
        for (const StepError& error : rules_.errors(kind_)) {
            message.error = error.name;
            add(std::string(error.kind), {message, start_for_message(), lasts}, of_server_)
                .is_only_for_middle = true;
        }
    }

    /// A series of errors shows what the client does after its last retry.
    void add_statuses(fault::Message message) {
        constexpr std::int32_t kServiceUnavailable = 503;
        message.status = kServiceUnavailable;
        add("HTTP error", {message, start_for_message(), rules_.silence * 2}, of_server_)
            .is_common = true;
        if (!is_request_) return;
        message.count.reset();
        add("series of HTTP errors", {message, start_for_message(), rules_.silence}, of_server_)
            .is_only_for_middle = true;
    }

    /// Another copy overtakes this one, which then completes its work out of order.
    void add_brief_pause() {
        const Target copy(kAppTarget);
        add("brief pause of client", {fault::Pause{copy}, start_for_process(), kBriefPause},
            TestedPart::kClient)
            .victim = copy;
    }

    void add_outage() {
        const Target target = has_service_ ? step_.server : "brokers";
        StepFault& added =
            add("long outage", {fault::Crash{target}, start_for_process(), rules_.outage},
                TestedPart::kServices);
        added.victim = target;
        added.is_only_for_middle = true;
    }

    const StepClass& kind_;
    const ObservedStep& step_;
    const StepFaultRules& rules_;
    const bool is_for_app_ = rules_.is_for_application();
    const bool is_request_ = kind_.type == StepType::kRequest;
    const bool has_service_ = model::role_of_process(step_.server) == model::ProcessRole::kService;
    const bool is_of_service_ =
        model::role_of_process(step_.client) == model::ProcessRole::kService;
    const TestedPart of_server_ = has_service_ ? TestedPart::kServices : TestedPart::kCluster;
    std::vector<StepFault> faults_;
};

sim::Duration request_timeout_in(const model::config::Settings& consumer) {
    const auto* text = sim::lookup(consumer, "request.timeout.ms");
    const auto ms = text ? sim::parse_number<std::int64_t>(*text) : std::nullopt;
    return ms ? sim::Duration::milliseconds(*ms) : checkers::ProducerSetup().request_timeout;
}

}  // namespace

sim::Duration beyond_timeout(sim::Duration timeout) {
    return sim::Duration::seconds((timeout * 5 / 4) / 1_s + 2);
}

sim::Duration StepFaultRules::longest() const {
    sim::Duration most = std::max({failover, silence, outage});
    for (const auto& [role, pause] : pauses) most = std::max(most, pause);
    return most;
}

StepFaultRules step_fault_rules(const Plan& plan) {
    const checkers::RunConfig setup = run_config(plan);
    const std::map<std::string, ClientHost> clients = hosts_of_clients(plan);
    const sim::Duration failover = beyond_timeout(setup.cluster.session_timeout);
    StepFaultRules rules{failover, failover};
    const auto outlast = [&](const std::string& client, sim::Duration timeout) {
        if (!clients.contains(client)) return;
        sim::Duration& pause = rules.pauses.try_emplace(role_in_steps(client), 0_s).first->second;
        pause = std::max(pause, beyond_timeout(timeout));
    };
    const auto outlast_request = [&](const std::string& client, sim::Duration timeout) {
        outlast(client, timeout);
        if (clients.contains(client))
            rules.silence = std::max(rules.silence, beyond_timeout(timeout));
    };
    for (const checkers::ProducerSetup& each : setup.producers) {
        outlast_request(each.name, each.request_timeout);
        if (!each.transactional_id.empty()) outlast(each.name, each.transaction_timeout);
    }
    for (const ConsumerPlan& each : plan.consumers)
        outlast_request(each.name, request_timeout_in(settings_of(each)));
    for (const checkers::ConsumerSetup& each : setup.consumers) {
        if (each.membership) outlast(each.name, each.membership->session_timeout);
    }
    return rules;
}

std::vector<StepFault> faults_of_step(const StepClass& kind, const ObservedStep& step,
                                      const StepFaultRules& rules) {
    return FaultsOfStep(kind, step, rules).all();
}

bool is_housekeeping(const StepClass& kind) {
    constexpr std::string_view kNames[] = {"ConsumerGroupHeartbeat",
                                           "Heartbeat",
                                           "InitProducerId",
                                           "JoinGroup",
                                           "LeaveGroup",
                                           "SyncGroup",
                                           "CONNECT"};
    const bool is_program =
        kind.client_role == kAppTarget ||
        model::role_of_process(kind.client_role) == model::ProcessRole::kService;
    return is_program && sim::contains(kNames, kind.api);
}

sim::Duration length_of_fault(const FaultPlan& fault) {
    const auto* message = std::get_if<fault::Message>(&fault.action);
    return message && message->count ? message->by : fault.lasts.value_or(0_s);
}

}  // namespace assize::scenarios
