#include "scenarios/search/hunt/app/observed_requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <functional>
#include <map>
#include <string>
#include <tuple>

#include "model/config/words.h"
#include "model/events/app_process.h"
#include "model/events/names.h"
#include "model/events/trial.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "reports/trace/trace_reader.h"
#include "scenarios/kafka/traffic/frames.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/serve/gateway/session_inputs.h"

namespace assize::scenarios {

namespace {

/// Returns the command, and for SQL that changes a table also that table, as in "INSERT bills".
std::string name_of_command(std::string_view command, std::string_view text) {
    if (command != "INSERT" && command != "UPDATE" && command != "DELETE")
        return std::string(command);
    int skipped = command == "UPDATE" ? 1 : 2;  // "INSERT INTO" and "DELETE FROM" have two words.
    for (const std::string_view word : model::config::Words(text, ' ')) {
        if (skipped-- == 0)
            return fmt::format("{} {}", command, word.substr(0, word.find_first_of("(;")));
    }
    return std::string(command);
}

/// Counts the messages of the programs as an EventPattern does, and lists those that are steps.
class SessionSteps {
public:
    void add(const reports::EventLog& log, std::size_t i, bool is_listed) {
        using model::AppMessage;
        using model::ServiceMessage;
        const auto text = [&](reports::FieldName field) {
            return std::string(log.text(i, field).value_or(""));
        };
        const bool has_service = log.is<ServiceMessage>(i);
        ObservedStep step{
            has_service ? text(&ServiceMessage::client) : std::string(log.process_of(i)),
            has_service ? text(&ServiceMessage::service) : text(&AppMessage::server),
            log[i].at.since_origin()};
        const bool is_copy = is_name_of_copy(step.client);
        if (!is_copy && model::role_of_process(step.client) != model::ProcessRole::kService) return;
        const std::string api =
            has_service ? text(&ServiceMessage::command) : text(&AppMessage::api);
        const bool is_request = text(&AppMessage::side) == "request";
        step.nth = ++counts_[{is_copy ? "" : step.client, has_service ? step.server : "", api,
                              is_request}];
        std::uint64_t& last_request = last_requests_[{step.client, step.server, api}];
        if (is_request) last_request = step.nth;
        step.nth_request = std::max<std::uint64_t>(last_request, 1);
        if (!is_listed ||
            !(has_service || is_step(api, log.flag(i, &AppMessage::has_records) == true)))
            return;
        list_.add({is_request ? StepType::kRequest : StepType::kResponse, api,
                   has_service ? name_of_command(api, text(&ServiceMessage::text)) : api},
                  step);
    }
    std::vector<StepSamples> samples() const { return list_.samples(); }

private:
    /// All copies share their counts, and so do all brokers.
    std::map<std::tuple<std::string, std::string, std::string, bool>, std::uint64_t> counts_;
    std::map<std::tuple<std::string, std::string, std::string>, std::uint64_t> last_requests_;
    StepList list_;
};

/// Returns the time of the session's first input of this kind.
std::optional<sim::Instant> time_of_input(const std::filesystem::path& run,
                                          serve::Input::Kind kind) {
    std::ifstream file(run / kSessionFile, std::ios::binary);
    serve::SessionReader session(file);
    while (const auto input = session.next()) {
        if (input->kind == kind) return input->at;
    }
    return std::nullopt;
}

/// Calls `visit` for each event until the application has done its work, or is being stopped.
void visit_events_of_test(const std::filesystem::path& run,
                          const std::function<void(const reports::EventLog&, std::size_t)>& visit) {
    // An application may poll its database while the session only waits for late outputs, which
    // would outnumber the steps of its work.
    const sim::Instant end =
        time_of_input(run, serve::Input::Kind::kOnlyWatching).value_or(sim::Instant::never());
    // Read one frame at a time, because the trace of a busy application does not fit in memory.
    auto trace = reports::TraceFrames::open(run / kTraceFile);
    for (std::size_t frame = 0; trace && frame < trace->frames().size(); ++frame) {
        const auto log = trace->read(frame, {});
        for (std::size_t i = 0; log && i < log->size(); ++i) {
            if (log->is<model::AppEnded>(i) || (*log)[i].at > end) return;
            visit(*log, i);
        }
    }
}

}  // namespace

std::optional<sim::Duration> stated_timeout(const std::filesystem::path& run) {
    namespace wire = model::wire;
    // With KIP-848, the session timeout is a setting of the brokers. This is its default.
    constexpr std::int32_t kConsumerSessionMs = 45'000;
    std::int32_t ms = 0;
    std::ifstream file(run / kSessionFile, std::ios::binary);
    serve::SessionReader session(file);
    while (const auto input = session.next()) {
        if (input->kind != serve::Input::Kind::kFrame) continue;
        const real::RequestFrame frame(input->frame);
        if (frame.as<wire::ConsumerGroupHeartbeatRequest>()) ms = std::max(ms, kConsumerSessionMs);
        if (const auto join = frame.as<wire::JoinGroupRequest>())
            ms = std::max(ms, join->session_timeout_ms);
        const auto init = frame.as<wire::InitProducerIdRequest>();
        if (init && init->transactional_id) ms = std::max(ms, init->transaction_timeout_ms);
    }
    return ms > 0 ? std::optional(sim::Duration::milliseconds(ms)) : std::nullopt;
}

std::vector<StepSamples> steps_of_session(const std::filesystem::path& run,
                                          std::optional<std::int64_t> after_fault) {
    SessionSteps steps;
    const auto began = time_of_input(run, serve::Input::Kind::kTestBegan);
    visit_events_of_test(run, [&](const reports::EventLog& log, std::size_t i) {
        if (log.is<model::FaultBegan>(i) && log.number(i, &model::FaultBegan::fault) == after_fault)
            after_fault.reset();
        if (log.is<model::AppMessage, model::ServiceMessage>(i))
            steps.add(log, i, !after_fault && log[i].at >= began);
    });
    return steps.samples();
}

std::set<std::string> http_services_in(const std::filesystem::path& run) {
    std::set<std::string> all;
    visit_events_of_test(run, [&](const reports::EventLog& log, std::size_t i) {
        if (log.is<model::HttpServiceFound>(i))
            all.emplace(log.text(i, &model::HttpServiceFound::service).value_or(""));
    });
    return all;
}

std::set<std::pair<std::string, std::string>> connections_in(const std::filesystem::path& run) {
    using model::ServiceMessage;
    std::set<std::pair<std::string, std::string>> all;
    visit_events_of_test(run, [&](const reports::EventLog& log, std::size_t i) {
        if (log.is<model::AppMessage>(i)) all.emplace(log.process_of(i), "");
        if (!log.is<ServiceMessage>(i)) return;
        all.emplace(log.text(i, &ServiceMessage::client).value_or(""),
                    log.text(i, &ServiceMessage::service).value_or(""));
    });
    return all;
}

}  // namespace assize::scenarios
