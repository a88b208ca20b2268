#include "tests/checkers/properties/group/group_script.h"

#include <utility>

namespace assize::checkers {

using namespace model;

namespace {

constexpr std::string_view kGroup = "billing";

}  // namespace

RunConfig GroupScript::members(CommitTime commits, bool processes_before_poll, bool from_earliest) {
    RunConfig setup = usual();
    setup.topics[0].partitions = 1;
    setup.consumers.clear();
    for (const char* name : {"consumer-1", "consumer-2"}) {
        setup.consumers.push_back(
            {.name = name,
             .topics = {"orders"},
             .from_earliest = from_earliest,
             .membership = MembershipSetup{.group = std::string(kGroup),
                                           .commits = commits,
                                           .processes_before_poll = processes_before_poll}});
    }
    return setup;
}

void GroupScript::start(std::string_view process) {
    tell(process, sim::ProcessStarted{sim::HostId(0)}, {});
}

void GroupScript::restart(std::string_view process) {
    die(process);
    begin_next_life(process);
    start(process);
}

void GroupScript::write(std::int64_t count) {
    for (std::int64_t n = 0; n < count; ++n) whole(n, n);
}

void GroupScript::take(std::string_view consumer, std::int64_t position, PositionReason reason) {
    generation_ += 1;
    tell(consumer,
         PartitionAssigned{.group = kGroup,
                           .partition = partition_name(),
                           .member = consumer,
                           .generation = generation_},
         {});
    move_to(consumer, position, reason);
}

void GroupScript::give_back(std::string_view consumer) {
    tell(consumer,
         PartitionRevoked{.group = kGroup,
                          .partition = partition_name(),
                          .member = consumer,
                          .generation = generation_,
                          .lost = false},
         {});
}

void GroupScript::lose(std::string_view consumer) {
    tell(consumer,
         PartitionRevoked{.group = kGroup,
                          .partition = partition_name(),
                          .member = consumer,
                          .generation = generation_,
                          .lost = true},
         {});
}

void GroupScript::work(std::string_view consumer, std::int64_t from, std::int64_t end) {
    poll(consumer, from, end);
    process(consumer, from, end);
}

void GroupScript::poll(std::string_view consumer, std::int64_t from, std::int64_t end) {
    for (std::int64_t n = from; n < end; ++n) read(consumer, {{n, n}});
}

void GroupScript::process(std::string_view consumer, std::int64_t from, std::int64_t end) {
    for (std::int64_t n = from; n < end; ++n) {
        const std::string value = value_of(n);
        tell(consumer,
             RecordProcessed{
                 .group = kGroup, .partition = partition_name(), .offset = n, .value = value},
             {});
    }
}

void GroupScript::commit(std::string_view consumer, std::int64_t offset) {
    const std::int64_t number = begin_commit(consumer, offset);
    write_offset(offset, generation_);
    end_commit(consumer, number, offset, CommitOutcome::kOk);
}

std::int64_t GroupScript::begin_commit(std::string_view consumer, std::int64_t offset) {
    commits_ += 1;
    tell(consumer,
         OffsetCommitBegan{.group = kGroup,
                           .partition = partition_name(),
                           .offset = offset,
                           .commit = commits_,
                           .trigger = CommitTrigger::kSync,
                           .generation = generation_},
         {});
    return commits_;
}

void GroupScript::end_commit(std::string_view consumer, std::int64_t commit, std::int64_t offset,
                             CommitOutcome outcome, std::string_view error) {
    tell(consumer,
         OffsetCommitEnded{.group = kGroup,
                           .partition = partition_name(),
                           .offset = offset,
                           .commit = commit,
                           .outcome = outcome,
                           .error = error},
         {});
}

void GroupScript::write_offset(std::int64_t offset, std::int32_t generation, std::int32_t epoch,
                               std::string_view coordinator) {
    tell(coordinator,
         OffsetCommitted{.group = kGroup,
                         .partition = partition_name(),
                         .offset = offset,
                         .member = generation < 0 ? "" : "member",
                         .generation = generation,
                         .coordinator_epoch = epoch,
                         .written_at = written_},
         {});
    written_ += 1;
}

void GroupScript::remove_offset(OffsetRemoval reason) {
    tell("broker-1",
         CommittedOffsetRemoved{.group = kGroup,
                                .partition = partition_name(),
                                .reason = reason,
                                .coordinator_epoch = 0,
                                .written_at = written_},
         {});
    written_ += 1;
}

void GroupScript::fetch_offset(std::optional<std::int64_t> offset, const Fetch& fetch) {
    tell(fetch.coordinator,
         CommittedOffsetFetched{.group = kGroup,
                                .partition = partition_name(),
                                .offset = offset,
                                .coordinator_epoch = fetch.epoch,
                                .require_stable = fetch.require_stable},
         {});
}

void GroupScript::offsets_high_watermark(std::string_view broker, std::int64_t to) {
    tell(broker, ScriptedReplicaLog{1, "offsets-id", ""}.high_watermark_moved(0, to),
         {{"records", trace().intern("__consumer_offsets-0"), 0, to}});
}

GroupSummary GroupScript::end(std::int64_t count) {
    Reads reads;
    for (std::int64_t n = 0; n < count; ++n) reads.push_back({n, n});
    final_read(0, count, reads);
    const std::vector<GroupSummary>& summaries = groups();
    return summaries.empty() ? GroupSummary{} : summaries.front();
}

}  // namespace assize::checkers
