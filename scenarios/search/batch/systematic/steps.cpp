#include "scenarios/search/batch/systematic/steps.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/events/rpc.h"
#include "model/events/trial.h"
#include "model/events/zookeeper.h"
#include "scenarios/plan/faults/message_faults.h"
#include "sim/containers.h"
#include "sim/disk/events.h"
#include "sim/events.h"

namespace assize::scenarios {

namespace {

constexpr std::string_view kDecimalDigits = "0123456789";

/// Returns the name of a file without its folder, and with "*" for the offset or id in the name.
std::string pattern_of_file(std::string_view path) {
    const std::string_view name = path.substr(path.rfind('/') + 1);
    const std::size_t dot = name.rfind('.');
    if (dot == name.npos) return std::string(name);
    if (kDecimalDigits.find(name.front()) != name.npos) return fmt::format("*{}", name.substr(dot));
    // ZooKeeper's files have names such as "log.1f".
    const bool ends_in_id = name.find_first_not_of("0123456789abcdef", dot + 1) == name.npos;
    return ends_in_id ? fmt::format("{}.*", name.substr(0, dot)) : std::string(name);
}

}  // namespace

std::string role_in_steps(std::string_view process) {
    const std::size_t dash = process.find_last_not_of(kDecimalDigits);
    const bool has_number = dash != process.npos && process[dash] == '-' &&
                            model::role_of_process(process) != model::ProcessRole::kService;
    return std::string(has_number ? process.substr(0, dash) : process);
}

std::string to_words(const StepClass& steps) {
    if (steps.type == StepType::kSync)
        return fmt::format("sync of {} on {}", steps.name, steps.server_role);
    const bool is_request = steps.type == StepType::kRequest;
    return fmt::format("{} {} from {} to {}", steps.name, to_string(steps.type),
                       is_request ? steps.client_role : steps.server_role,
                       is_request ? steps.server_role : steps.client_role);
}

bool is_step(model::ApiName api, bool has_records) {
    constexpr model::ApiName::Literal kOnlyRead[] = {
        "ApiVersions", "Fetch",       "FindCoordinator",      "GetTelemetrySubscriptions",
        "Metadata",    "OffsetFetch", "OffsetForLeaderEpoch", "PushTelemetry"};
    constexpr std::string_view kOnlyReadWords[] = {"Describe", "List", "Sasl"};
    return has_records ||
           (std::ranges::none_of(kOnlyRead, [&](auto each) { return api == each; }) &&
            std::ranges::none_of(kOnlyReadWords,
                                 [&](auto each) { return api.find(each) != api.npos; }));
}

void StepList::add(StepClass kind, ObservedStep step) {
    kind.client_role = role_in_steps(step.client);
    kind.server_role = role_in_steps(step.server);
    steps_[std::move(kind)].push_back(std::move(step));
}

std::vector<StepSamples> StepList::samples() const {
    return sim::collect<StepSamples>(steps_, [](const auto& each) {
        const auto& [kind, all] = each;
        const std::size_t last = all.size() - 1;
        StepSamples samples{kind, {all[last / 2]}};
        if (last > 1) samples.steps.push_back(all.front());
        if (last > 0) samples.steps.push_back(all.back());
        return samples;
    });
}

StepRecorder::StepRecorder(sim::Trace& trace, std::optional<std::int64_t> after_fault)
    : trace_(trace), awaited_fault_(after_fault) {
    trace_.subscribe(*this);
}

void StepRecorder::on_event(const sim::Event& event) {
    if (const auto* began = event.as<model::PhaseBegan>()) {
        phase_began_.reset();
        if (began->phase == model::Phase::kFaults) phase_began_ = event.at;
    } else if (const auto* fault = event.as<model::FaultBegan>()) {
        if (fault->fault == awaited_fault_) awaited_fault_.reset();
    }
    if (!event.emitter) return;
    const std::string process(trace_.name(event.emitter->process));
    if (const auto* started = event.as<sim::ProcessStarted>()) {
        processes_.try_emplace(started->host, process);
    } else if (const auto* state = event.as<model::ZkClientStateChanged>(); state && state->peer) {
        zookeeper_of_[process] = processes_[*state->peer];
    } else if (phase_began_ && !awaited_fault_) {
        on_process_event(event, process);
    }
}

void StepRecorder::on_process_event(const sim::Event& event, const std::string& process) {
    using enum StepType;
    const sim::Duration at = event.at - *phase_began_;
    const std::string zookeeper(fault::kZooKeeperApi);
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (!is_step(sent->api, sent->has_records)) return;
        const std::string api(sent->api);
        const std::string& peer = processes_[sent->peer];
        if (sent->side == model::MessageSide::kRequest)
            return steps_.add({kRequest, api, api}, {process, peer, at, at});
        steps_.add({kResponse, api, api}, {peer, process, at, at});
    } else if (event.as<sim::FileSynced>()) {
        const std::string_view path = trace_.name(event.about.subjects.front().name);
        steps_.add({kSync, "", pattern_of_file(path)}, {"", process, at, at});
    } else if (const auto* write = event.as<model::ZnodeWriteSent>(); write && write->index == 0) {
        writes_.insert_or_assign({write->session, write->xid}, at);
        steps_.add({kRequest, zookeeper, "ZooKeeper write"},
                   {process, zookeeper_of_[process], at, at});
    } else if (const auto* ended = event.as<model::ZnodeWriteEnded>(); ended && ended->zxid != 0) {
        // No event shows when the server sent the response.
        if (const auto request = writes_.extract({ended->session, ended->xid})) {
            steps_.add({kResponse, zookeeper, "ZooKeeper write"},
                       {process, zookeeper_of_[process], at, request.mapped()});
        }
    }
}

}  // namespace assize::scenarios
