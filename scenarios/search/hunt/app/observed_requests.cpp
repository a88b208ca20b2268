#include "scenarios/search/hunt/app/observed_requests.h"

#include <algorithm>
#include <fstream>

#include "model/events/app_process.h"
#include "model/events/trial.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/produce.h"
#include "reports/trace/trace_reader.h"
#include "scenarios/kafka/traffic/frames.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "sim/containers.h"

namespace assize::scenarios {

std::set<sim::Duration> stated_timeouts(const std::filesystem::path& run) {
    namespace wire = model::wire;
    std::set<sim::Duration> timeouts;
    const auto add = [&](std::int32_t ms) {
        if (ms > 0) timeouts.insert(sim::Duration::milliseconds(ms));
    };
    std::ifstream file(run / kSessionFile, std::ios::binary);
    serve::SessionReader session(file);
    while (const auto input = session.next()) {
        if (input->kind != serve::Input::Kind::kFrame) continue;
        const real::RequestFrame frame(input->frame);
        if (const auto produce = frame.as<wire::ProduceRequest>()) add(produce->timeout_ms);
        if (const auto beat = frame.as<wire::ConsumerGroupHeartbeatRequest>())
            add(beat->rebalance_timeout_ms);
        if (const auto join = frame.as<wire::JoinGroupRequest>()) {
            add(join->session_timeout_ms);
            add(join->rebalance_timeout_ms);
        }
        const auto init = frame.as<wire::InitProducerIdRequest>();
        if (init && init->transactional_id) add(init->transaction_timeout_ms);
    }
    return timeouts;
}

std::vector<ServiceRequests> requests_to_services(const std::filesystem::path& run) {
    std::map<std::pair<std::string, std::string>, std::uint64_t> counts;
    auto trace = reports::TraceFrames::open(run / kTraceFile);
    for (std::size_t frame = 0; trace && frame < trace->frames().size(); ++frame) {
        const auto log = trace->read(frame, {});
        for (std::size_t i = 0; log && i < log->size(); ++i) {
            if (!log->is<model::ServiceMessage>(i) || !is_name_of_copy(log->process_of(i)))
                continue;
            ++counts[{std::string(log->text(i, &model::ServiceMessage::service).value_or("")),
                      std::string(log->text(i, &model::ServiceMessage::command).value_or(""))}];
        }
    }
    return sim::collect<ServiceRequests>(counts, [](const auto& each) {
        return ServiceRequests{each.first.first, each.first.second, each.second};
    });
}

std::map<std::size_t, FaultReaction> reactions_to_faults(const std::filesystem::path& run) {
    std::map<std::size_t, FaultReaction> reactions;
    FaultReaction before_faults;
    FaultReaction* current = &before_faults;
    std::string last_copy;
    std::string affected;  // This name is empty if the fault can affect all copies.
    // Read one frame at a time, because the trace of a busy application does not fit in memory.
    auto trace = reports::TraceFrames::open(run / kTraceFile);
    for (std::size_t frame = 0; trace && frame < trace->frames().size(); ++frame) {
        const auto log = trace->read(frame, {});
        for (std::size_t i = 0; log && i < log->size(); ++i) {
            if (log->is<model::AppEnded>(i)) return reactions;
            if (log->is<model::FaultBegan>(i)) {
                const auto number = log->number(i, &model::FaultBegan::fault).value_or(0);
                current = &reactions[static_cast<std::size_t>(number)];
                affected = log->text(i, &model::FaultBegan::action) == "message" ? last_copy : "";
            }
            if (!log->is<model::AppMessage, model::AppExited>(i)) continue;
            last_copy = log->process_of(i);
            if (!affected.empty() && affected != last_copy) continue;
            if (log->number(i, &model::AppExited::status) > 0) current->has_exited = true;
            if (log->text(i, &model::AppMessage::side) != "request") continue;
            const std::string api(log->text(i, &model::AppMessage::api).value_or(""));
            if (std::ranges::count(current->requests, api) == 0) current->requests.push_back(api);
        }
    }
    return reactions;
}

}  // namespace assize::scenarios
