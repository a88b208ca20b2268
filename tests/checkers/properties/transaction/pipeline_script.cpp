#include "tests/checkers/properties/transaction/pipeline_script.h"

#include <vector>

#include "checkers/state/clients/provenance.h"

namespace assize::checkers {

using namespace model;

namespace {

constexpr std::string_view kPipelineGroup = "sums";

}  // namespace

RunConfig PipelineScript::pipeline() {
    RunConfig setup = idempotent();
    setup.topics = {{.name = "orders", .partitions = 1}, {.name = "totals", .partitions = 1}};
    setup.consumers.clear();
    for (const char* name : {"sums-1", "sums-2"}) {
        setup.producers.push_back({.name = name,
                                   .enable_idempotence = true,
                                   .transactional_id = std::string("id of ") + name});
        setup.consumers.push_back(
            {.name = name,
             .topics = {"orders"},
             .membership = MembershipSetup{.group = std::string(kPipelineGroup)},
             .reads_committed = true});
    }
    setup.pipelines = {{.group = std::string(kPipelineGroup),
                        .workers = {"sums-1", "sums-2"},
                        .inputs = {"orders"},
                        .output = "totals"}};
    return setup;
}

PipelineScript::PipelineScript(RunConfig setup) : TransactionScript(std::move(setup)) {
    for (const char* name : {"sums-1", "sums-2"}) {
        tell(name, sim::ProcessStarted{sim::HostId(0)}, {});
    }
}

void PipelineScript::write_inputs(std::int64_t count) {
    for (std::int64_t n = 0; n < count; ++n) whole(n, n, {.key = "k"});
}

void PipelineScript::take(std::string_view worker, std::int64_t position) {
    generation_ += 1;
    tell(worker,
         PartitionAssigned{.group = kPipelineGroup,
                           .partition = "orders-0",
                           .member = worker,
                           .generation = generation_},
         {});
    partition("orders-0").move_to(worker, position, PositionReason::kCommitted);
}

void PipelineScript::lose(std::string_view worker) {
    tell(worker,
         PartitionRevoked{.group = kPipelineGroup,
                          .partition = "orders-0",
                          .member = worker,
                          .generation = generation_,
                          .lost = true},
         {});
}

void PipelineScript::work(std::string_view worker, std::int64_t from, std::int64_t end) {
    worker_ = worker;
    partition("orders-0").producer("producer-1");
    for (std::int64_t n = from; n < end; ++n) read(worker, {{n, n}});
    partition("totals-0").producer(worker_);
    begin(++transactions_[worker_]);
    for (std::int64_t n = from; n < end; ++n) transform(n);
}

void PipelineScript::drop(std::int64_t from, std::int64_t last) {
    partition("orders-0").producer("producer-1");
    for (std::int64_t n = from; n <= last; ++n) read(worker_, {{n, n}});
    const std::string origin = "producer-1/" + std::to_string(last);
    tell(worker_, model::RecordProcessed{kPipelineGroup, "orders-0", last, origin}, {});
    partition("totals-0").producer(worker_);
}

void PipelineScript::transform(std::int64_t input) {
    state::Fold fold;
    for (std::int64_t n = 0; n <= input; ++n) fold.add("producer-1/" + std::to_string(n));
    const std::uint64_t value = fold.value() + (breaks_fold_ ? 1 : 0);
    breaks_fold_ = false;
    const std::string result =
        "orders-0@" + std::to_string(input) + "/" + state::in_digits(fold.count(), value);
    const std::string origin = "producer-1/" + std::to_string(input);
    const std::int64_t number = sends_[worker_]++;
    tell(worker_,
         RecordTransformed{.group = kPipelineGroup,
                           .partition = "orders-0",
                           .offset = input,
                           .value = origin,
                           .output = result,
                           .send = number,
                           .transaction = transactions_[worker_]},
         {});
    whole(number, results_end_, {.key = "k"});
    results_.push_back({results_end_, number});
    result_of_[results_end_] = worker_;
    results_end_ += 1;
}

void PipelineScript::send_offset(std::int64_t offset) {
    const std::string id = "id of " + worker_;
    tell(worker_,
         TransactionOffsetSent{.transactional_id = id,
                               .transaction = transactions_[worker_],
                               .group = kPipelineGroup,
                               .partition = "orders-0",
                               .offset = offset},
         {});
    tell("broker-3",
         OffsetPending{.group = kPipelineGroup,
                       .partition = "orders-0",
                       .offset = offset,
                       .member = worker_,
                       .generation = generation_,
                       .producer_id = producer_id(),
                       .producer_epoch = number(),
                       .coordinator_epoch = 0,
                       .written_at = offsets_written_++},
         {});
}

void PipelineScript::decide(bool results, bool offsets) {
    producer(worker_);
    ask_for_end(results);
    marker(results_end_++, results);
    tell("broker-3",
         PendingOffsetsDecided{.group = kPipelineGroup,
                               .producer_id = producer_id(),
                               .producer_epoch = number() + 1,
                               .commit = offsets,
                               .coordinator_epoch = 0,
                               .written_at = offsets_written_++},
         {});
    tell_end(results, TransactionOutcome::kDone, "");
}

void PipelineScript::commit_alone(std::string_view worker, std::int64_t offset) {
    const OffsetCommitBegan began{.group = kPipelineGroup,
                                  .partition = "orders-0",
                                  .offset = offset,
                                  .commit = offset,
                                  .trigger = CommitTrigger::kSync,
                                  .generation = generation_};
    tell(worker, began, {});
    tell("broker-3",
         OffsetCommitted{.group = kPipelineGroup,
                         .partition = "orders-0",
                         .offset = offset,
                         .member = worker,
                         .generation = generation_,
                         .coordinator_epoch = 0,
                         .written_at = offsets_written_++},
         {});
    tell(worker,
         OffsetCommitEnded{.group = kPipelineGroup,
                           .partition = "orders-0",
                           .offset = offset,
                           .commit = offset,
                           .outcome = CommitOutcome::kOk,
                           .error = ""},
         {});
}

PipelineSummary PipelineScript::end(std::int64_t inputs) {
    Reads reads;
    for (std::int64_t n = 0; n < inputs; ++n) reads.push_back({n, n});
    partition("orders-0").producer("producer-1").final_read(0, inputs, reads);
    partition("totals-0").assign("reader-1", 0);
    for (const Read& each : results_) {
        producer(result_of_[each.offset]).read("reader-1", {each});
    }
    final_read_ended(0, results_end_);
    const auto& summaries = finish().pipelines;
    return summaries.empty() ? PipelineSummary{} : summaries.front();
}

}  // namespace assize::checkers
