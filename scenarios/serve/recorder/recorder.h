#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/app/client_activity.h"
#include "checkers/app/protocol_history.h"
#include "model/wire/frame.h"
#include "model/wire/messages/produce.h"
#include "scenarios/plan/gateway_events.h"
#include "scenarios/serve/recorder/client_processes.h"
#include "scenarios/serve/recorder/observed_commits.h"
#include "scenarios/serve/recorder/observed_consumer.h"
#include "scenarios/serve/recorder/observed_producer.h"
#include "sim/trace.h"

namespace assize::scenarios::serve {

using checkers::app::ClientActivity;
using checkers::app::ClientProgress;

/// A request of a real client, with the information that is needed to interpret its response.
struct Exchange {
    model::BrokerId broker;
    sim::Incarnation client;
    /// The request header, or std::nullopt if the header is invalid.
    std::optional<model::wire::RequestHeader> header = std::nullopt;
    bool has_response = true;
    checkers::app::ActivityNote note = {};

    struct Attempt {
        ObservedProducer* producer;
        const ObservedBatch* batch;
    };
    std::vector<Attempt> attempts = {};    // Set for a Produce request.
    ObservedConsumer* consumer = nullptr;  // Set for a Fetch request, together with `fetch`.
    model::wire::FetchRequest fetch = {};
    const sim::Process* program = nullptr;  // The copy or the service that has sent it, if any.
    /// Set for an EndTxn request, together with `ending`.
    ObservedTransactions* transactions = nullptr;
    ObservedTransactions::Ending ending = {};
    /// The request has added this range to RunConfig::admin_requests.
    std::size_t admin_begin = 0, admin_end = 0;
    ObservedCommits::Request commit = {};
};

/// Turns the frames of real clients into the events that the checkers read: sends, deliveries and
/// transactions. Invalid frames are ignored, because the broker rejects them.
class Recorder final : public sim::TraceSubscriber {
public:
    /// The recorder adds each client that it sees to `setup`, and the client's process to `host`.
    /// Requires: this object outlives the simulation. After the simulation has ended, only
    /// activity(), producers() and consumers() may be called.
    Recorder(sim::Host& host, checkers::RunConfig& setup, real::TopicNames topics, SendList list);

    /// Records a request. This may modify the frame (see ObservedProducer::on_sent()). `copy` is
    /// the number of the application instance that owns the socket, counted from 1, and `program`
    /// is its process. They are 0 and null if Assize has not started the client.
    /// Requires: `frame` starts with its size prefix.
    /// Fails: the reason is kTooManyRecords or kTooManyClients if a limit is exceeded.
    sim::Result<Exchange, DropReason> on_request(model::BrokerId broker, std::span<std::byte> frame,
                                                 std::uint32_t socket, std::int32_t copy,
                                                 const sim::Process* program);
    void on_response(const Exchange& exchange, const model::wire::Bytes& frame);
    /// on_batch() sets a function that is called for each batch of a Produce request, after the
    /// batch's sends have been numbered.
    using BatchObserver =
        std::function<void(const ObservedBatch&, const model::wire::RecordBatchView&)>;
    void on_batch(BatchObserver observer) { on_batch_ = std::move(observer); }
    /// Sets a function that is called for each batch that is sent to a topic that is not checked.
    /// It gets the topic, the batch and RequestOrigin::copy.
    using UncheckedObserver =
        std::function<void(std::string_view, const model::wire::RecordBatchView&, std::int32_t)>;
    void on_unchecked_batch(UncheckedObserver observer) { on_unchecked_ = std::move(observer); }
    /// Sets a function that is called when a batch is acknowledged. For a transactional producer,
    /// it is called when the producer asks to commit the batch. It may be called more than once.
    void on_written(std::function<void(const ObservedBatch&)> observer) {
        on_written_ = std::move(observer);
    }
    /// Passes the values in responses that client.protocol needs to `protocol`.
    /// Requires: `protocol` outlives the simulation.
    void inform(checkers::app::ProtocolHistory& protocol) { protocol_ = &protocol; }
    /// Called if the connection ends before the response arrives.
    void on_lost(const Exchange& exchange);
    /// Called at the end of the session, after all connections have ended.
    void finish();

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

    bool has_send_lists() const { return list_ != SendList::kNone; }
    ClientActivity& activity() { return activity_; }
    const ClientActivity& activity() const { return activity_; }
    const RecordNames& names() const { return names_; }
    const ClientProcesses& processes() const { return processes_; }
    const std::deque<ObservedProducer>& producers() const { return producers_; }
    const std::deque<ObservedConsumer>& consumers() const { return consumers_; }
    /// See RecordNames::infer_appends().
    void infer_appends() { names_.infer_appends(); }

private:
    using Status = sim::Result<void, DropReason>;
    void end_sends_of(std::int32_t copy);
    Status on_produce(Exchange& exchange, const model::wire::ProduceRequest& request,
                      const model::wire::Bytes& copy, std::span<std::byte> frame);
    ObservedProducer* producer_of(const Exchange& exchange,
                                  const model::wire::ProduceRequest& request,
                                  const model::wire::RecordBatchView& batch);
    void on_produced(const Exchange& exchange, const real::ResponseFrame& frame);
    void end_admin_requests(const Exchange& exchange, bool has_succeeded);
    void on_fetch(Exchange& exchange, const real::RequestFrame& frame);
    void acknowledge(ObservedProducer& producer, const ObservedBatch& batch,
                     std::optional<model::Offset> base);
    void on_end_txn(Exchange& exchange, const real::RequestFrame& frame);
    void on_lookup(const Exchange& exchange, const real::ResponseFrame& frame);
    using Reported = checkers::app::ProtocolHistory::Reported;
    void note(Reported kind, const Exchange& exchange, std::string partition, std::int64_t value);

    sim::Trace& trace_;
    checkers::RunConfig& setup_;
    ClientProcesses processes_;
    sim::Simulation& simulation_;
    ClientActivity activity_{trace_};
    real::TopicNames topics_;
    ObservedCommits commits_{setup_, topics_};
    SendList list_;
    std::int64_t records_ = 0;  // The total number of records in all Produce requests.
    RecordNames names_;
    BatchObserver on_batch_;
    UncheckedObserver on_unchecked_;
    std::function<void(const ObservedBatch&)> on_written_;
    /// The acknowledged batches of each transactional producer since its last EndTxn request.
    std::map<std::string, std::vector<const ObservedBatch*>> uncommitted_;
    checkers::app::ProtocolHistory* protocol_ = nullptr;
    std::deque<ObservedProducer> producers_;
    std::deque<ObservedConsumer> consumers_;
    /// The key has three parts: the producer id, a name, and acks. The name is used only for
    /// producers without a producer id. It consists of the client's name and the number of its
    /// application instance.
    std::map<std::tuple<std::int64_t, std::string, int>, ObservedProducer*> producer_of_;
    /// Keyed by the client's name, the name of its service if it has one, and the isolation level.
    std::map<std::tuple<std::string, std::string, bool>, ObservedConsumer*> consumer_of_;
};

}  // namespace assize::scenarios::serve
