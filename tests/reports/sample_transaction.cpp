#include "tests/reports/sample_transaction.h"

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/network/events.h"
#include "tests/reports/sample_run.h"
#include "tests/reports/teller.h"

namespace assize::reports {

namespace {

enum LedgerActor { kLedgerWriter, kCoordinator, kOrders, kPayments, kLedgerReader, kTheWorld };
constexpr const char* kLedgerActors[] = {"producer-1", "broker-1", "broker-2", "broker-3",
                                         "reader-2"};
constexpr std::string_view kLedger = "ledger";
constexpr std::int64_t kProducerId = 4000;

/// A partition, its leader, and an offset.
struct Spot {
    int leader;
    std::string_view partition;
    std::int64_t offset;
};

class LedgerTeller : public Teller {
public:
    explicit LedgerTeller(sim::Trace& trace) : Teller(trace, kLedgerActors) {}

    sim::Subject ledger() { return subject("transaction", kLedger, 0, 1); }
    sim::Subject record(const Spot& spot) {
        return subject("records", spot.partition, spot.offset, spot.offset + 1);
    }

    sim::EventId change(std::int64_t at, std::string_view from, std::string_view to,
                        std::string_view partitions, std::string_view reason = "") {
        return tell(at, kCoordinator,
                    model::TransactionStateChanged{kLedger, kProducerId, 0, 2, from, to, partitions,
                                                   60'000, reason, at},
                    {ledger()});
    }
    sim::EventId append(std::int64_t at, const Spot& spot, bool control) {
        return tell(at, spot.leader,
                    model::BatchAppended{.broker = spot.leader,
                                         .topic_id = "",
                                         .base = spot.offset,
                                         .end = spot.offset + 1,
                                         .leader_epoch = 0,
                                         .crc = static_cast<std::uint32_t>(at),
                                         .bytes = 100,
                                         .origin = model::AppendedBy::kClient,
                                         .producer_id = kProducerId,
                                         .producer_epoch = 0,
                                         .base_sequence = std::nullopt,
                                         .transactional = true,
                                         .control = control},
                    {record(spot)});
    }
    void move_stable_offset(std::int64_t at, const Spot& spot, std::int64_t high_watermark) {
        tell(at, spot.leader,
             model::LastStableOffsetChanged{spot.leader, "", spot.offset, high_watermark},
             {record(spot)});
    }
    /// Returns the record in the log.
    sim::EventId write(std::int64_t at, const Spot& spot, std::int64_t transaction) {
        const std::string value = fmt::format("producer-1/{}", spot.offset);
        const std::string_view topic = spot.partition.substr(0, spot.partition.rfind('-'));
        tell(at, kLedgerWriter,
             model::SendInvoked{.send = spot.offset,
                                .topic = topic,
                                .partition = 0,
                                .key = std::nullopt,
                                .value = value,
                                .acks = -1,
                                .transaction = transaction},
             {record(spot)});
        tell(at, kLedgerWriter,
             model::ProducerBatchSent{.partition = spot.partition,
                                      .batch = 1,
                                      .broker = model::BrokerId(spot.leader),
                                      .records = 1,
                                      .crc = static_cast<std::uint32_t>(at + 1),
                                      .attempt = 1,
                                      .acks = -1},
             {record(spot)});
        send(at, kLedgerWriter, spot.leader, "Produce", true);
        const sim::EventId written = append(at + 1, spot, false);
        move_stable_offset(at + 3, spot, spot.offset + 1);
        return written;
    }
    /// The coordinator has a marker written, and completes the transaction. Returns the marker.
    sim::EventId mark(std::int64_t at, const Spot& spot, bool commit) {
        tell(at, kCoordinator,
             model::TransactionMarkersSent{kLedger, kProducerId, 0, 2, commit, spot.partition,
                                           spot.leader},
             {ledger()});
        send(at, kCoordinator, spot.leader, "WriteTxnMarkers", true);
        append(at + 1, spot, true);
        const sim::EventId marker =
            tell(at + 1, spot.leader,
                 model::TxnMarkerAppended{spot.leader, "", spot.offset, kProducerId, 0, 2, commit},
                 {record(spot)});
        move_stable_offset(at + 2, {spot.leader, spot.partition, spot.offset + 1}, spot.offset + 1);
        change(at + 3, commit ? "PrepareCommit" : "PrepareAbort",
               commit ? "CompleteCommit" : "CompleteAbort", "");
        return marker;
    }
    sim::EventId begin(std::int64_t at, std::int64_t transaction) {
        return tell(at, kLedgerWriter,
                    model::TransactionBegan{kLedger, transaction, kProducerId, 0}, {ledger()});
    }
    sim::EventId ask_to_end(std::int64_t at, std::int64_t transaction, bool commit) {
        return tell(at, kLedgerWriter, model::TransactionEndBegan{kLedger, transaction, commit},
                    {ledger()});
    }
    sim::EventId end(std::int64_t at, std::int64_t transaction, bool commit) {
        send(at - 1, kCoordinator, kLedgerWriter, "EndTxn", false);
        return tell(at, kLedgerWriter,
                    model::TransactionEnded{kLedger, transaction, commit,
                                            model::TransactionOutcome::kDone, ""},
                    {ledger()});
    }
};

void tell_of_the_beginning(LedgerTeller& story) {
    for (const auto& [leader, partition] :
         {std::pair(kOrders, "orders-0"), std::pair(kPayments, "payments-0")}) {
        const model::BrokerId broker(leader);
        story.tell(0, leader,
                   model::BecameLeader{broker,
                                       "",
                                       model::LeaderEpoch(0),
                                       model::PartitionEpoch(0),
                                       model::Offset(0),
                                       {broker},
                                       {broker},
                                       1},
                   {story.subject("leader_epoch", partition, 0, 1)});
    }
    story.send(500, kLedgerWriter, kCoordinator, "InitProducerId", true);
    story.change(501, "", "Empty", "");
    story.send(502, kCoordinator, kLedgerWriter, "InitProducerId", false);
    story.tell(503, kLedgerWriter,
               model::ProducerIdObtained{kLedger, kProducerId, 0, "InitProducerId"},
               {story.ledger()});
    story.tell(900, kTheWorld, model::PhaseBegan{model::Phase::kFaults});
}

/// Returns the request to end it, whose message is late, and that message.
std::pair<sim::EventId, std::uint64_t> tell_of_the_first_transaction(LedgerTeller& story) {
    story.begin(1'000, 1);
    story.change(1'009, "Empty", "Ongoing", "orders-0");
    story.write(1'010, {kOrders, "orders-0", 10}, 1);
    const sim::EventId asked = story.ask_to_end(1'100, 1, true);
    const std::uint64_t late = story.leave(1'100, kLedgerWriter, kCoordinator, "EndTxn", true);
    story.tell(1'100, kLedgerWriter,
               sim::FrameDelayed{sim::RuleId(1), sim::ConnectionId(7), sim::Duration::seconds(3)},
               {}, late);
    story.tell(2'100, kLedgerWriter, model::RequestTimedOut{sim::HostId(1), sim::Port(9092), 3});
    story.send(2'200, kLedgerWriter, kCoordinator, "EndTxn", true);
    story.change(2'201, "Ongoing", "PrepareCommit", "orders-0", "EndTxn");
    story.mark(2'202, {kOrders, "orders-0", 11}, true);
    story.end(2'210, 1, true);
    return {asked, late};
}

/// Returns the steps of the explanation.
std::vector<checkers::WitnessStep> tell_torn_run(sim::Trace& trace) {
    LedgerTeller story(trace);
    tell_of_the_beginning(story);
    const auto [asked, late] = tell_of_the_first_transaction(story);
    std::vector<checkers::WitnessStep> witness = {{asked, "its EndTxn is late"}};
    story.begin(3'000, 2);
    story.change(3'009, "CompleteCommit", "Ongoing", "orders-0");
    witness.push_back({story.write(3'010, {kOrders, "orders-0", 12}, 2), "the first half"});
    story.arrive(4'100, kLedgerWriter, kCoordinator, "EndTxn", true, late);
    witness.push_back({story.change(4'101, "Ongoing", "PrepareCommit", "orders-0", "EndTxn"),
                       "takes the EndTxn of transaction 1 for that of transaction 2"});
    witness.push_back(
        {story.mark(4'102, {kOrders, "orders-0", 13}, true), "commits the first half"});
    story.change(4'199, "CompleteCommit", "Ongoing", "payments-0");
    story.write(4'200, {kPayments, "payments-0", 7}, 2);
    story.ask_to_end(5'000, 2, false);
    story.send(5'000, kLedgerWriter, kCoordinator, "EndTxn", true);
    story.change(5'001, "Ongoing", "PrepareAbort", "payments-0", "EndTxn");
    witness.push_back(
        {story.mark(5'002, {kPayments, "payments-0", 8}, false), "aborts the second half"});
    witness.push_back({story.end(5'010, 2, false), "is told that all of it is aborted"});
    witness.push_back(
        {story.tell(6'000, kLedgerReader,
                    model::RecordDelivered{"orders-0", 12, std::nullopt, "producer-1/12"},
                    {story.record({kOrders, "orders-0", 12})}),
         "reads the first half"});
    return witness;
}

checkers::PropertyVerdict torn_transaction(const std::vector<checkers::WitnessStep>& witness) {
    return {.name = "atomicity.transaction",
            .guaranteed = checkers::Guaranteed::kNo,
            .reason =
                "transaction.version=1: a late EndTxn may end the next transaction "
                "(KAFKA-17754)",
            .status = checkers::Status::kViolated,
            .summary = "transaction 2 of ledger is committed in orders-0 and aborted in payments-0",
            .expected = "nothing of transaction 2, which producer-1 aborted",
            .observed = "reader-2 read producer-1/12 at orders-0@12",
            .witness = witness,
            .subjects = {{"transaction", "ledger", 0, 1},
                         {"records", "orders-0", 12, 13},
                         {"records", "payments-0", 7, 8}},
            .cases = 1};
}

/// The account of a pipeline that ran beside it.
checkers::PipelineSummary account_of_enrich(const std::vector<checkers::WitnessStep>& witness) {
    return {
        .group = "enrich",
        .output = "totals",
        .processed_once = 812,
        .repeated = 3,
        .committed = 80,
        .aborted = 2,
        .causes = {{.anomaly = checkers::GroupAnomaly::kRepeated,
                    .records = 3,
                    .cause = "enrich-1 crashed after it had committed its outputs and before it "
                             "committed its offsets",
                    .witness = witness,
                    .kind = "crash_before_commit"}}};
}

}  // namespace

EventLog torn_events() {
    EventLog log;
    sim::Trace trace;
    const EventRecorder recorder(trace, log);
    tell_torn_run(trace);
    return log;
}

RunSummary torn_run() {
    sim::Trace trace;
    const auto witness = tell_torn_run(trace);
    RunSummary run = quiet_run();
    run.scenario = "late_end_txn_v1";
    run.path = "scenarios/late_end_txn_v1.toml";
    run.faults = "delay";
    run.stats.events = static_cast<std::int64_t>(trace.size());
    run.stats.faults = 1;
    run.folder = "out/late_end_txn_v1-41";
    run.reproduce = "assize run scenarios/late_end_txn_v1.toml --seed 41";
    run.verdict.properties.insert(run.verdict.properties.begin(), torn_transaction(witness));
    run.verdict.pipelines = {account_of_enrich(witness)};
    run.verdict.errors = {{"send", "NOT_ENOUGH_REPLICAS", "fail", 1, 16, 0}};
    run.verdict.expectations = {{"atomicity.transaction", checkers::Status::kViolated, true}};
    return run;
}

}  // namespace assize::reports
