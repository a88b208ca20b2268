#include "scenarios/run/quiet_checks.h"

#include <fmt/format.h>

#include <map>
#include <utility>

#include "checkers/properties/delivery/whole_logs.h"
#include "scenarios/plan/records/send_stream.h"
#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios {

namespace {

constexpr sim::Duration kTimeBetweenLooks = sim::Duration::milliseconds(250);

checkers::ReadLog for_checkers(const model::client::WholeLog& log, sim::EventId began,
                               const checkers::state::Sends& sends) {
    checkers::ReadLog read{began, log.start.value()};
    for (const model::wire::Record& each : log.records) {
        read.records[each.offset.value()] = {
            sends.find(identity(each)),
            each.key ? std::optional(key_in_events(each.key->text())) : std::nullopt};
    }
    return read;
}

}  // namespace

QuietChecks::QuietChecks(World& world, Operator& by, const Workloads& workloads,
                         const checkers::RunState& run)
    : world_(world),
      operator_(by),
      workloads_(workloads),
      run_(run),
      recovery_(world, {world.nodes().begin(), world.nodes().end()}) {}

sim::Instant QuietChecks::tend(sim::Instant end_of_phase) {
    const sim::Instant now = world_.simulation().now();
    if (deadline_ && now >= *deadline_) end(awaited_);
    if (has_failed()) return now;
    if (!deadline_ && !have_all_begun() &&
        now >= *world_.time_zero + world_.plan().phases.checks[started_]) {
        started_ += 1;
        deadline_ = now + kTimeOfQuietCheck;
        operator_.begin(std::bind_front(&QuietChecks::check, this));
    }
    return deadline_ ? std::max(end_of_phase, now + kTimeBetweenLooks) : end_of_phase;
}

void QuietChecks::add_problem(checkers::OutsideEvidence& to, bool has_left_out_faults) const {
    (lacks_record_ && !has_left_out_faults ? to.suspected_loss : to.unknowns.emplace_back()) =
        "a check ended the faults early, because " + problem_;
}

void QuietChecks::check(sim::Fiber& fiber, model::client::Admin& admin) {
    const auto unrecovered = [&]() -> std::string {
        if (recovery_.is_whole() && recovery_.is_all_readable()) return "";
        const std::string lacks = recovery_.result().lacks;
        return "the cluster has not recovered" + (lacks.empty() ? "" : ": " + lacks);
    };
    if (!await(fiber, unrecovered)) return;
    if (!await(fiber, [&] { return fetch_all_offsets(fiber, admin); })) return;

    std::map<std::string, checkers::ReadLog> logs;
    Workloads::Ends ends;
    for (const model::TopicPartition& partition : world_.partitions()) {
        const std::string name = to_string(partition);
        const auto unstable = [&]() -> std::string {
            const sim::EventId began = run_.last_event();
            const auto log = admin.read_log(fiber, partition);
            if (!log)
                return fmt::format("{} cannot be read ({})", name, to_string(log.error().code));
            logs.insert_or_assign(name, for_checkers(*log, began, run_.ledger().sends()));
            if (log->last_stable >= ends.try_emplace(partition, log->high_watermark).first->second)
                return "";
            return fmt::format("a transaction stays open in {} at offset {}", name,
                               log->last_stable.value());
        };
        if (!await(fiber, unstable)) return;
    }
    const checkers::ComparedLogs compared = checkers::compare_with_sends(logs, run_);
    lacks_record_ = !compared.problem.empty();
    if (lacks_record_) {
        end(compared.problem, compared.accounted);
    } else if (await(fiber, [&] { return lack_of_reading(ends); })) {
        end(lack_of_progress(), compared.accounted);
    }
}

bool QuietChecks::await(sim::Fiber& fiber, const std::function<std::string()>& look) {
    awaited_ = "a broker does not respond";
    for (; problem_.empty(); fiber.sleep(kTimeBetweenLooks)) {
        std::string lack = look();
        if (lack.empty()) return problem_.empty();
        awaited_ = std::move(lack);
    }
    return false;
}

/// The checker of group.offsets-survive judges the responses.
std::string QuietChecks::fetch_all_offsets(sim::Fiber& fiber, model::client::Admin& admin) const {
    for (auto& [group, partitions] : partitions_of_groups(world_)) {
        if (!fetch_offsets(fiber, admin, {.group = group, .require_stable = true},
                           run_.setup().sees_nodes, partitions))
            return fmt::format("the committed offsets of group {} cannot be read", group);
    }
    return "";
}

std::string QuietChecks::lack_of_reading(Workloads::Ends ends) const {
    // A group finds a new partition only when it refreshes its metadata, which can take minutes.
    if (workloads_.time_to_catch_up() > world_.plan().phases.healing.within) {
        for (const FaultPlan& fault : world_.plan().faults) {
            const auto topic = topic_changed_by(fault.action);
            std::erase_if(ends, [&](const auto& each) { return each.first.topic == topic; });
        }
    }
    for (const auto& each : ends) {
        if (!workloads_.consumers_have_read({each}))
            return "the consumers have not caught up in " + to_string(each.first);
    }
    return "";
}

/// A burst in which the clients achieve almost nothing tests almost nothing.
std::string QuietChecks::lack_of_progress() {
    constexpr std::int64_t kPlannedForEachWritten = 10;
    const sim::Duration now =
        world_.simulation().now() - *world_.time_zero + world_.plan().phases.warm_up;
    std::int64_t planned = 0, written = 0;
    for (const ProducerPlan& each : world_.plan().producers) {
        SendStream sends(each);
        sends.skip_to(now);
        planned += static_cast<std::int64_t>(sends.index());
        written += checkers::written_by(each.name, run_);
    }
    planned -= std::exchange(planned_, planned);
    written -= std::exchange(written_, written);
    if (written >= planned / kPlannedForEachWritten) return "";
    return fmt::format("the producers have written only {} of their last {} records", written,
                       planned);
}

void QuietChecks::end(std::string problem, std::int64_t records) {
    deadline_.reset();
    problem_ = std::move(problem);
    world_.simulation().emit(model::QuietCheckEnded{records, problem_},
                             {.changed = sim::Changed::kYes});
}

}  // namespace assize::scenarios
