#include "scenarios/serve/app/application.h"

#include <utility>

#include "model/events/app_records.h"
#include "sim/events.h"
#include "sim/simulation.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::serve {

namespace {

/// The pause before the first restart of an application instance. The pause doubles with each
/// restart.
constexpr sim::Duration kFirstPauseOfCopy = sim::Duration::milliseconds(500);
constexpr int kMaxRestartsOfCopy = 4;

}  // namespace

void AppCopy::run(sim::Fiber& fiber) {
    sim::TaskGroup listening(fiber);
    if (is_service(number))
        listening.spawn([this](sim::Fiber& task) { gateway.services().listen(task); });
    exited.wait_until(fiber, sim::Deadline::never(), [this] { return life.has_exited; });
    // Wait until the connections have ended, because the last requests of the program can still be
    // in transit after it has exited.
    while (gateway.has_connections_of(number)) fiber.sleep(sim::Duration::milliseconds(1));
}

bool AppCopy::shut_down() {
    if (runs() && !std::exchange(life.is_signalled, true))
        process->incarnation().emit(model::AppSignalled{}, {.changed = sim::Changed::kYes});
    return true;
}

Application::Application(World& world, FaultDriver& faults, Gateway& gateway)
    : world_(world), faults_(faults) {
    for (const ServicePlan& each : world.plan().app->services) {
        AppCopy& service = services_.emplace_back(
            static_cast<std::uint8_t>(kFirstService + services_.size()), gateway);
        service.process = &world.add_client(each.process(), {}, service);
    }
    for (const std::string& name : world.copies()) {
        AppCopy& copy =
            copies_.emplace_back(static_cast<std::uint8_t>(copies_.size() + 1), gateway);
        copy.life.started_at = started_at_;
        copy.process = &world.add_client(name, {}, copy);
    }
    world.simulation().trace().subscribe(*this);
}

void Application::on_event(const sim::Event& event) {
    if (event.as<model::AppAccepted>() || event.as<model::AppProcessed>()) reported_ += 1;
    const bool starts = event.as<sim::ProcessStarted>() != nullptr;
    if (!starts && !event.as<model::AppMessage>() && !event.as<model::ServiceMessage>()) return;
    for (std::deque<AppCopy>* all : {&copies_, &services_}) {
        for (AppCopy& copy : *all) {
            if (copy.process->id() != event.emitter->process) continue;
            if (starts) {
                copy.life = {.started_at = event.at};
                started_at_ = event.at;
            }
            copy.life.has_sent = !starts;
        }
    }
}

Input Application::input_of(model::AppEnded end) {
    return {Input::Kind::kAppEnd, end.is_complete, static_cast<std::uint8_t>(end.reason)};
}

void Application::apply(const Input& input) {
    if (input.kind == Input::Kind::kAppEnd)
        return finish({static_cast<model::AppEnd>(input.detail), input.socket != 0});
    AppCopy* copy =
        sim::find_by(is_service(input.copy) ? services_ : copies_, input.copy, &AppCopy::number);
    if (copy && copy->runs()) on_exit(*copy, input.detail);
}

void Application::stop_services() {
    for (AppCopy& service : services_) {
        service.is_finished = true;
        service.shut_down();
    }
}

void Application::on_exit(AppCopy& copy, int status) {
    copy.life.has_exited = true;
    copy.process->incarnation().emit(model::AppExited{status, copy.life.is_signalled},
                                     {.changed = sim::Changed::kYes});
    copy.exited.notify_all();
    // If a fault shut this application instance down, do not restart it here. The fault will
    // restart it.
    if (copy.life.is_signalled) return;
    if (status == 0 && !is_service(copy.number)) {
        copy.is_finished = true;
        return;
    }
    if (faults_.has_active_fault()) copy.restarts = 0;
    if (faults_.begun() == 0 || copy.restarts == kMaxRestartsOfCopy)
        return finish({model::AppEnd::kFailed, false});
    sim::Simulation& simulation = world_.simulation();
    const sim::Duration pause = kFirstPauseOfCopy * (1 << copy.restarts++);
    simulation.at(simulation.now() + pause, [this, &copy] {
        // The simulated process may still be waiting for its connections to end. Kill it before the
        // restart.
        if (copy.life.has_exited) copy.process->crash();
        faults_.revive(copy.process->name());
    });
}

void Application::finish(model::AppEnded end) {
    if (end_) return;
    end_ = end;
    world_.simulation().emit(end, {.changed = sim::Changed::kYes});
    for (AppCopy& copy : copies_) copy.is_finished = true;
    faults_.end_all();
    for (AppCopy& copy : copies_) copy.shut_down();
}

}  // namespace assize::scenarios::serve
