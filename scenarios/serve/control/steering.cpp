#include "scenarios/serve/control/steering.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "reports/json/json_text.h"
#include "scenarios/kafka/rejections.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/generate/draw.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/run/target/fault_targets.h"
#include "scenarios/serve/control/wait.h"
#include "scenarios/serve/gateway/real_clients.h"
#include "scenarios/serve/plan_from_session.h"
#include "scenarios/serve/sockets/live_source.h"

namespace assize::scenarios::serve {
namespace {

/// The number of faults is limited, because each fault that waits for an event examines every
/// event.
constexpr std::size_t kFaultsOfClusterMax = 10'000;

Steering::Task responded_with(SteeringResponse response) {
    return [response = std::move(response)] { return response; };
}

SteeringResponse no_such_fault(std::int64_t id) {
    return SteeringResponse::rejection(404, {fmt::format("this cluster has no fault {}", id)});
}

Steering::Json fault_row(std::int64_t id, const FaultStatus& fault) {
    using Json = Steering::Json;
    const auto text = [](const std::string& words) { return words.empty() ? Json() : Json(words); };
    const auto time = [](const std::optional<sim::Instant>& at) {
        return at ? Json(at->since_origin().nanoseconds()) : Json();
    };
    return {{"id", id},
            {"what", fault.began_at ? fault.what : action_line(fault.plan)},
            {"state", to_string(fault.state)},
            {"reason", text(fault.reason)},
            {"error", text(fault.error)},
            {"hits", fault.hits},
            {"awaits_answer", fault.awaits_response},
            {"began_ns", time(fault.began_at)},
            {"ended_ns", time(fault.ended_at)},
            {"fault", fault_json(fault.plan)},
            {"sides", fault.sides}};
}

/// Returns an error if the nodes of the cluster do not support the fault.
std::optional<FieldError> why_unsupported(const FaultPlan& fault, const Plan& served) {
    if (!served.on && needs_kafka(fault))
        return FieldError{
            "this action needs real Kafka. Start the session with --on kafka:VERSION"};
    if (!served.on) return std::nullopt;
    if (const auto* roll = std::get_if<fault::RollingRestart>(&fault.action); roll && roll->release)
        return FieldError{
            "only the scenario can name a release, because it is prepared at the start"};
    Plan plan = served;
    plan.faults = {fault};
    const auto rejections = real::rejections_of(plan, "", supervisor::Clock::kVirtual);
    return rejections.empty() ? std::nullopt
                              : std::optional(FieldError{rejections.front().message});
}

/// Returns an error if the fault could never find a target.
std::optional<FieldError> why_impossible(FaultPlan& fault, const World& world) {
    if (auto error = why_unsupported(fault, world.plan())) return error;
    const std::string action(name_of(fault.action));
    const FaultReferences references = references_of(fault.action);
    const auto names_in = [&](const std::vector<Target>& targets) {
        return resolve_all(world, targets).value_or(Names());
    };
    if (kind_of(fault.action).area != model::FaultArea::kNetwork) {
        for (const Target* target : references.targets) {
            if (std::ranges::none_of(names_in({*target}), is_external_client)) continue;
            return FieldError{
                fmt::format("'{}' includes real clients, which only faults of the network affect",
                            *target),
                action};
        }
        return std::nullopt;
    }
    // Reject a fault whose `to` hosts are all in `from` too. Check this only if the fault starts
    // now, because a role such as "leader" may move to another host before a later fault starts.
    const auto* time = std::get_if<AtTime>(&fault.begins);
    const auto& sides = references.target_lists;
    if (!time || time->at > sim::Duration::zero() || sides.size() != 2 ||
        std::holds_alternative<fault::Message>(fault.action))
        return std::nullopt;
    const Names to = names_in(*sides[1]);
    if (to.empty() || !without(to, names_in(*sides[0])).empty()) return std::nullopt;
    return FieldError{
        fmt::format("expected a host that is not also in 'from', found {}", in_words(to)),
        action + ".to"};
}

}  // namespace

SteeringResponse SteeringResponse::ok(const nlohmann::ordered_json& body) {
    return {200, reports::json_text(body)};
}

SteeringResponse SteeringResponse::rejection(int status, const FieldError& error) {
    nlohmann::ordered_json body{{"error", error.message}, {"field", nullptr}};
    if (error.field) body["field"] = *error.field;
    return {status, reports::json_text(body)};
}

// --- Faults.

Steering::Task Steering::add_fault(const Json& request) {
    const std::size_t number = clients_->fault_driver().size();
    if (number >= kFaultsOfClusterMax) {
        const auto message = fmt::format("this cluster has had {} faults; reset it", number);
        return responded_with(SteeringResponse::rejection(409, {message}));
    }
    const Scenario known = clients_->scenario_for_faults();
    auto plan = read_fault(request, known, source_.passwords());
    if (!plan) return responded_with(SteeringResponse::rejection(400, plan.error()));
    sim::Random random = sim::Random(known.seed).split("added faults", number);
    format::draw_targets(*plan, known, random);
    if (const auto error = why_impossible(*plan, world()))
        return responded_with(SteeringResponse::rejection(400, *error));
    source_.enter({.kind = Input::Kind::kAddFault,
                   .frame = model::wire::Bytes::copy_of(fault_json(*plan).dump())});
    return after_turn([this, id = static_cast<std::int64_t>(number) + 1] { return fault(id); });
}

Steering::Task Steering::end_fault(std::int64_t id) {
    if (!has_fault(id)) return responded_with(no_such_fault(id));
    source_.enter({.kind = Input::Kind::kEndFault, .socket = static_cast<SocketId>(id - 1)});
    return after_turn([this, id] { return fault(id); });
}

Steering::Task Steering::heal() {
    source_.enter({.kind = Input::Kind::kHeal, .detail = 1});
    return after_turn([this] { return faults(); });
}

Steering::Task Steering::after_turn(std::function<SteeringResponse()> respond) const {
    return [this, respond = std::move(respond), turn = source_.turns(),
            cluster = resets_]() -> std::optional<SteeringResponse> {
        if (resets_ != cluster) return SteeringResponse::rejection(409, {"the cluster was reset"});
        if (source_.turns() == turn) return std::nullopt;
        return respond();
    };
}

bool Steering::has_fault(std::int64_t id) const {
    return id >= 1 && static_cast<std::size_t>(id) <= clients_->fault_driver().size();
}

SteeringResponse Steering::fault(std::int64_t id) const {
    if (!has_fault(id)) return no_such_fault(id);
    const auto number = static_cast<std::size_t>(id - 1);
    return SteeringResponse::ok(fault_row(id, clients_->fault_driver().status(number)));
}

SteeringResponse Steering::faults() const {
    Json rows = Json::array();
    for (const FaultStatus& each : clients_->faults()) {
        rows.push_back(fault_row(std::ssize(rows) + 1, each));
    }
    return SteeringResponse::ok(rows);
}

// --- Waits.

Steering::Task Steering::wait(const Json& request) {
    auto made = Wait::read(request, *clients_);
    if (!made) return responded_with(SteeringResponse::rejection(400, made.error()));
    std::erase_if(waits_, [](const std::weak_ptr<Wait>& each) { return each.expired(); });
    if ((*made)->needs_events()) waits_.push_back(*made);
    return
        [this, parked = std::move(*made), cluster = resets_]() -> std::optional<SteeringResponse> {
            if (resets_ != cluster)
                return SteeringResponse::rejection(409, {"the cluster was reset"});
            return parked->poll();
        };
}

void Steering::on_event(const sim::Event& event) {
    for (const std::weak_ptr<Wait>& each : waits_) {
        if (const auto parked = each.lock()) parked->on_event(event);
    }
}

bool Steering::takes_run(const sim::Event&) {
    return std::ranges::all_of(waits_,
                               [](const std::weak_ptr<Wait>& each) { return each.expired(); });
}

// --- The clock and the scenario.

SteeringResponse Steering::clock() const {
    return SteeringResponse::ok(
        {{"speed", source_.pace().speed},
         {"paused", source_.pace().is_paused},
         {"now_ns", world().simulation().now().since_origin().nanoseconds()},
         {"time_zero_ns",
          world()
              .time_zero.value_or(world().simulation().now() + world().plan().phases.warm_up)
              .since_origin()
              .nanoseconds()},
         {"scenario", world().plan().scenario},
         {"seed", std::to_string(world().plan().seed)},
         {"resets", resets_}});
}

SteeringResponse Steering::set_clock(const Json& request) {
    ClockPace pace = source_.pace();
    for (auto each = request.begin(); each != request.end(); ++each) {
        const auto reject = [&](std::string message) {
            return SteeringResponse::rejection(400, {std::move(message), each.key()});
        };
        if (each.key() == "paused") {
            if (!each->is_boolean()) return reject("expected true or false");
            pace.is_paused = each->get<bool>();
        } else if (each.key() == "speed") {
            pace.speed = each->is_number() ? each->get<double>() : 0;
            if (pace.speed >= ClockPace::kSpeedMin && pace.speed <= ClockPace::kSpeedMax) continue;
            return reject(fmt::format("expected a number from {} to {}", ClockPace::kSpeedMin,
                                      ClockPace::kSpeedMax));
        } else {
            return reject(
                fmt::format("unknown key '{}'; the allowed keys are speed, paused", each.key()));
        }
    }
    source_.set_pace(pace);
    return clock();
}

SteeringResponse Steering::scenario() const {
    if (!clients_->recorder().has_send_lists()) {
        return SteeringResponse::rejection(
            409, {fmt::format("real clients have sent more than {} records; after the session, use "
                              "assize replay RUN --as-plan FILE",
                              kListedSendsOfLiveSession)});
    }
    const StandalonePlan made = standalone_plan(*plan_, *clients_);
    std::string text;
    for (const std::string& note : made.notes) text += fmt::format("# {}\n", note);
    return {200, text + to_toml(made.plan)};
}

// --- Clusters.

Steering::Task Steering::reset(ResetRequest request) {
    if (const auto& app = plan_->app; app && (!app->services.empty() || app->setup || app->load)) {
        return responded_with(SteeringResponse::rejection(
            409, {"a reset cannot undo the services, the setup or the load; start a new session"}));
    }
    reset_request_ = {reset_request_.wants_report || request.wants_report,
                      std::max(reset_request_.loss, request.loss)};
    source_.reset();
    return [this, cluster = resets_]() -> std::optional<SteeringResponse> {
        if (resets_ == cluster) return std::nullopt;
        return SteeringResponse{200, last_reset_};
    };
}

const World& Steering::world() const {
    return clients_->world();
}

void Steering::begin(const Plan& plan, RealClients& clients) {
    plan_ = &plan;
    clients_ = &clients;
    sim::Simulation& simulation = world().simulation();
    simulation.trace().subscribe(*this);
    counters_.emplace(simulation);
}

void Steering::end() {
    waits_.clear();
    counters_.reset();
}

void Steering::on_reset(const EndedRun& run) {
    resets_ += 1;
    reset_request_ = {};
    const Json response{{"folder", run.folder},
                        {"exit_code", run.exit_code},
                        {"headline", run.headline},
                        {"page", run.page},
                        {"open_connections", source_.connections_at_end()},
                        {"verdict", Json::parse(run.verdict)}};
    last_reset_ = SteeringResponse::ok(response).body;
}

}  // namespace assize::scenarios::serve
