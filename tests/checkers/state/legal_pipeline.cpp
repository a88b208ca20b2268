#include "tests/checkers/state/legal_pipeline.h"

#include <fmt/format.h>

#include <array>
#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/state/clients/provenance.h"
#include "model/events.h"
#include "sim/events.h"

namespace assize::checkers {
namespace {

constexpr std::int64_t kAtOnce = 10;  // Records of a batch, and of a transaction.
constexpr std::size_t kParts = 4;     // Partitions of each topic.
constexpr std::string_view kSums = "sums";

/// A client that writes: its process, and the numbers that it counts.
struct Writer {
    std::uint32_t process;
    std::string name;
    std::int64_t sends = 0;
    std::uint64_t batches = 0;
    std::int64_t transactions = 0;  // Also its epoch. 0: it has none.

    std::string value(std::int64_t send) const { return name + "/" + std::to_string(send); }
    std::int64_t producer_id() const { return process; }
};

struct PartitionLog {
    std::string label;
    sim::NameId name;
    std::int64_t end = 0;
    std::vector<std::pair<std::string, std::string>> records = {};  // Key and value, by offset.
};

class LegalPipeline {
public:
    explicit LegalPipeline(sim::Trace& trace) : trace_(trace) {
        for (const char* name : {"broker-1", "producer-1", "sums-1", "sums-2", "reader-1"}) {
            trace_.add_process(name);
        }
        for (std::size_t i = 0; i < kParts; ++i) {
            inputs_.push_back(log_of("orders-" + std::to_string(i)));
            results_.push_back(log_of("totals-" + std::to_string(i)));
        }
    }

    void begin() {
        for (const Writer& worker : workers_) {
            tell(worker.process, sim::ProcessStarted{sim::HostId(0)}, {});
        }
        for (std::size_t i = 0; i < kParts; ++i) {
            tell(workers_[i % 2].process,
                 model::PartitionAssigned{.group = kSums,
                                          .partition = inputs_[i].label,
                                          .member = "member",
                                          .generation = 1},
                 {});
            tell(workers_[i % 2].process,
                 model::ConsumerPositionSet{.partition = inputs_[i].label,
                                            .position_before = std::nullopt,
                                            .position_after = model::Offset(0),
                                            .reason = model::PositionReason::kReset},
                 {});
        }
    }

    /// Ten inputs go to a partition, and through the pipeline.
    void process(std::size_t partition) {
        PartitionLog& input = inputs_[partition];
        const std::int64_t from = input.end;
        write(producer_, input, 0, {});
        Writer& worker = workers_[partition % 2];
        for (std::int64_t offset = from; offset < input.end; ++offset) {
            deliver(worker.process, input, offset);
        }
        begin_transaction(worker);
        std::vector<std::string> keys;
        for (std::int64_t offset = from; offset < input.end; ++offset) {
            keys.push_back(transform(worker, partition, offset, keys.size()));
        }
        write(worker, results_[partition], worker.transactions, keys);
        end_transaction(worker, input, results_[partition]);
    }

    void read_at_last() {
        for (std::vector<PartitionLog>* logs : {&inputs_, &results_}) {
            for (const PartitionLog& log : *logs) {
                tell(kReader, model::ReaderAssigned{.partition = log.label, .from = 0}, {});
                for (std::int64_t offset = 0; offset < log.end; ++offset) {
                    deliver(kReader, log, offset);
                }
                tell(kReader,
                     model::FinalReadEnded{.partition = log.label, .from = 0, .end = log.end}, {});
            }
        }
    }

private:
    static constexpr std::uint32_t kReader = 4;

    PartitionLog log_of(std::string label) {
        const sim::NameId name = trace_.intern(label);
        return {.label = std::move(label), .name = name};
    }

    std::string transform(const Writer& worker, std::size_t partition, std::int64_t offset,
                          std::size_t index) {
        const PartitionLog& input = inputs_[partition];
        const auto& [key, value] = input.records[static_cast<std::size_t>(offset)];
        state::Fold& fold = folds_[{partition, key}];
        fold.add(value);
        const std::string result = input.label + "@" + std::to_string(offset) + "/" +
                                   state::in_digits(fold.count(), fold.value());
        tell(worker.process,
             model::RecordTransformed{.group = kSums,
                                      .partition = input.label,
                                      .offset = offset,
                                      .value = value,
                                      .output = result,
                                      .send = worker.sends + static_cast<std::int64_t>(index),
                                      .transaction = worker.transactions},
             {});
        return key;
    }

    /// Ten records, from the user to the log and back. `transaction`: 0 for none.
    void write(Writer& writer, PartitionLog& log, std::int64_t transaction,
               const std::vector<std::string>& keys) {
        const std::int64_t first = writer.sends;
        const sim::NameId name = trace_.intern(writer.name);
        const sim::Subject sends{"send", name, first, first + kAtOnce};
        for (std::int64_t i = 0; i < kAtOnce; ++i) {
            const std::int64_t send = writer.sends++;
            const std::string key =
                keys.empty() ? fmt::format("k{}", send % 20) : keys[static_cast<std::size_t>(i)];
            log.records.emplace_back(key, writer.value(send));
            model::SendInvoked event{.send = send,
                                     .topic = std::string_view(log.label).substr(0, 6),
                                     .partition = log.label.back() - '0',
                                     .key = key,
                                     .value = log.records.back().second,
                                     .acks = -1};
            if (transaction > 0) event.transaction = transaction;
            tell(writer.process, event, {{"send", name, send, send + 1}});
        }
        send_batch(writer, log, transaction, sends);
        for (std::int64_t send = first; send < writer.sends; ++send) {
            const std::string value = writer.value(send);
            tell(writer.process,
                 model::SendEnded{.send = send,
                                  .value = value,
                                  .outcome = model::SendOutcome::kOk,
                                  .partition = log.label,
                                  .offset = log.end - kAtOnce + send - first,
                                  .error = ""},
                 {});
        }
    }

    void send_batch(Writer& writer, PartitionLog& log, std::int64_t transaction,
                    const sim::Subject& sends) {
        const std::uint64_t batch = ++writer.batches;
        const auto crc = static_cast<std::uint32_t>((batch * 8 + writer.process) * 2654435761);
        tell(writer.process,
             model::ProducerBatchSent{.partition = log.label,
                                      .batch = batch,
                                      .broker = model::BrokerId(1),
                                      .records = kAtOnce,
                                      .crc = crc,
                                      .attempt = 1,
                                      .acks = -1},
             {sends});
        append(log, kAtOnce, crc, writer, transaction, false);
        tell(writer.process,
             model::ProducerBatchAcknowledged{.partition = log.label,
                                              .batch = batch,
                                              .records = kAtOnce,
                                              .base_offset = model::Offset(log.end - kAtOnce),
                                              .acks = -1},
             {sends});
    }

    void append(PartitionLog& log, std::int64_t count, std::uint32_t crc, const Writer& writer,
                std::int64_t transaction, bool control) {
        model::BatchAppended event{
            .broker = 1,
            .topic_id = "id",
            .base = log.end,
            .end = log.end + count,
            .leader_epoch = 0,
            .crc = crc,
            .bytes = 1000,
            .origin = control ? model::AppendedBy::kCoordinator : model::AppendedBy::kClient,
            .producer_id = std::nullopt,
            .producer_epoch = std::nullopt,
            .base_sequence = std::nullopt,
            .transactional = transaction > 0,
            .control = control};
        if (transaction > 0) {
            event.producer_id = writer.producer_id();
            event.producer_epoch = transaction + (control ? 1 : 0);
        }
        tell(0, event, {{"records", log.name, log.end, log.end + count}});
        log.end += count;
        if (!control) commit(log);
    }

    void commit(const PartitionLog& log) {
        tell(0,
             model::HighWatermarkMoved{.broker = 1,
                                       .topic_id = "id",
                                       .from = 0,
                                       .to = log.end,
                                       .reason = model::HighWatermarkReason::kLeader},
             {{"records", log.name, log.end - 1, log.end}});
    }

    void deliver(std::uint32_t reader, const PartitionLog& log, std::int64_t offset) {
        const auto& [key, value] = log.records[static_cast<std::size_t>(offset)];
        if (value.empty()) return;  // A marker.
        tell(reader,
             model::RecordDelivered{
                 .partition = log.label, .offset = offset, .key = key, .value = value},
             {{"records", log.name, offset, offset + 1}});
    }

    void begin_transaction(Writer& worker) {
        worker.transactions += 1;
        tell(worker.process,
             model::TransactionBegan{.transactional_id = worker.name,
                                     .transaction = worker.transactions,
                                     .producer_id = worker.producer_id(),
                                     .producer_epoch = worker.transactions},
             {});
    }

    void end_transaction(const Writer& worker, const PartitionLog& input, PartitionLog& results) {
        const std::int64_t epoch = worker.transactions;
        tell(worker.process,
             model::TransactionOffsetSent{.transactional_id = worker.name,
                                          .transaction = epoch,
                                          .group = kSums,
                                          .partition = input.label,
                                          .offset = input.end},
             {});
        tell(0,
             model::OffsetPending{.group = kSums,
                                  .partition = input.label,
                                  .offset = input.end,
                                  .member = "member",
                                  .generation = 1,
                                  .producer_id = worker.producer_id(),
                                  .producer_epoch = epoch,
                                  .coordinator_epoch = 0,
                                  .written_at = offsets_++},
             {});
        tell(worker.process,
             model::TransactionEndBegan{
                 .transactional_id = worker.name, .transaction = epoch, .commit = true},
             {});
        append(results, 1, 7, worker, epoch, true);
        results.records.emplace_back();
        tell(0,
             model::TxnMarkerAppended{.broker = 1,
                                      .topic_id = "id",
                                      .base = results.end - 1,
                                      .producer_id = worker.producer_id(),
                                      .producer_epoch = epoch + 1,
                                      .coordinator_epoch = 0,
                                      .commit = true},
             {{"records", results.name, results.end - 1, results.end}});
        commit(results);
        tell(0,
             model::PendingOffsetsDecided{.group = kSums,
                                          .producer_id = worker.producer_id(),
                                          .producer_epoch = epoch + 1,
                                          .commit = true,
                                          .coordinator_epoch = 0,
                                          .written_at = offsets_++},
             {});
        tell(worker.process,
             model::TransactionEnded{.transactional_id = worker.name,
                                     .transaction = epoch,
                                     .commit = true,
                                     .outcome = model::TransactionOutcome::kDone,
                                     .error = ""},
             {});
    }

    template <class F>
    void tell(std::uint32_t process, const F& event, const std::vector<sim::Subject>& subjects) {
        now_ = now_ + sim::Duration::microseconds(1);
        trace_.emit(now_, sim::Emitter{sim::ProcessId(process), sim::IncarnationId(1)}, event,
                    {.changed = sim::Changed::kYes, .subjects = subjects});
    }

    sim::Trace& trace_;
    sim::Instant now_ = sim::Instant::origin();
    Writer producer_{.process = 1, .name = "producer-1"};
    std::array<Writer, 2> workers_ = {Writer{.process = 2, .name = "sums-1"},
                                      Writer{.process = 3, .name = "sums-2"}};
    std::vector<PartitionLog> inputs_;
    std::vector<PartitionLog> results_;
    std::map<std::pair<std::size_t, std::string>, state::Fold> folds_;
    std::int64_t offsets_ = 0;  // In __consumer_offsets.
};

}  // namespace

RunConfig setup_of_legal_pipeline() {
    RunConfig setup;
    setup.topics = {{.name = "orders", .partitions = 4}, {.name = "totals", .partitions = 4}};
    setup.producers = {{.name = "producer-1", .enable_idempotence = true}};
    for (const char* name : {"sums-1", "sums-2"}) {
        setup.producers.push_back(
            {.name = name, .enable_idempotence = true, .transactional_id = name});
        setup.consumers.push_back({.name = name,
                                   .topics = {"orders"},
                                   .membership = MembershipSetup{.group = std::string(kSums)},
                                   .reads_committed = true});
    }
    setup.pipelines = {{.group = std::string(kSums),
                        .workers = {"sums-1", "sums-2"},
                        .inputs = {"orders"},
                        .output = "totals"}};
    return setup;
}

void tell_legal_pipeline(sim::Trace& trace, std::int64_t records) {
    LegalPipeline run(trace);
    run.begin();
    for (std::int64_t i = 0; i < records / 2 / kAtOnce; ++i) {
        run.process(static_cast<std::size_t>(i) % kParts);
    }
    run.read_at_last();
}

}  // namespace assize::checkers
