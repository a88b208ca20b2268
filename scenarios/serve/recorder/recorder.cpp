#include "scenarios/serve/recorder/recorder.h"

#include <algorithm>

#include "model/events/controller.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/list_offsets.h"
#include "model/wire/messages/metadata.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/serve/recorder/admin_requests.h"
#include "sim/simulation.h"

namespace assize::scenarios::serve {

namespace {

namespace wire = model::wire;

constexpr std::int64_t kRecordsInRequestMax = 1'000'000;
/// The first API versions that use transaction version 2 (KIP-890).
constexpr std::int16_t kFirstEndTxnOfVersion2 = 5;
constexpr std::int16_t kFirstProduceOfVersion2 = 12;

}  // namespace

Recorder::Recorder(sim::Host& host, checkers::RunConfig& setup, real::TopicNames topics,
                   SendList list)
    : trace_(host.simulation().trace()),
      setup_(setup),
      processes_(host),
      simulation_(host.simulation()),
      topics_(std::move(topics)),
      list_(list) {
    trace_.subscribe(*this);
    for (const checkers::ProducerSetup& each : setup.producers) processes_.reserve(each.name);
    for (const checkers::ConsumerSetup& each : setup.consumers) processes_.reserve(each.name);
    if (!setup.producers.empty()) names_.keep_other_records();
}

void Recorder::on_event(const sim::Event& event) {
    activity_.on_event(event);
    if (event.as<sim::ProcessDied>()) {
        // The connections of the process must report their lost requests first.
        if (const auto copy = activity_.copy_of(trace_.name(event.emitter->process)))
            simulation_.at(event.at + sim::Duration::microseconds(1),
                           [this, copy] { end_sends_of(*copy); });
    }
    if (const auto* created = event.as<model::TopicCreated>()) {
        topics_.add(created->topic_id, created->topic);
    }
    const auto* appended = event.as<model::BatchAppended>();
    if (!appended || appended->origin != model::AppendedBy::kClient) return;
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind != "records") continue;
        names_.on_appended(std::string(trace_.name(subject.name)), *appended);
    }
}

void Recorder::end_sends_of(std::int32_t copy) {
    for (ObservedProducer& producer : producers_) {
        // Without a producer id, the sends of the next incarnation would look like retries.
        if (producer.finish(copy) && !producer.setup().enable_idempotence)
            std::erase_if(producer_of_, [&](const auto& each) { return each.second == &producer; });
    }
}

// --- Requests.

sim::Result<Exchange, DropReason> Recorder::on_request(model::BrokerId broker,
                                                       std::span<std::byte> frame,
                                                       std::uint32_t socket, std::int32_t copy,
                                                       const sim::Process* program) {
    const auto bytes = wire::Bytes::copy_of(frame);
    const real::RequestFrame sent(bytes);
    const auto& header = sent.header();
    Exchange exchange{broker, processes_.of(header ? header->client_id.value_or("") : "")};
    if (!header) return exchange;
    exchange.header = *header;
    exchange.program = program;
    exchange.note = activity_.on_request({exchange.client.process().name(), copy, socket},
                                         content_of(sent), simulation_.now());
    if (!exchange.note.member.empty() && program)
        setup_.real_members.try_emplace(exchange.note.member, exchange.note.group.value_or(""),
                                        program->name(), simulation_.now());
    if (const auto hello = sent.as<wire::ApiVersionsRequest>())
        processes_.on_software(header->client_id.value_or(""), *hello);
    on_fetch(exchange, sent);
    on_end_txn(exchange, sent);
    exchange.commit = commits_.on_request(sent, sim::EventId(trace_.size()));
    exchange.admin_begin = setup_.admin_requests.size();
    for (checkers::AdminRequest& each : admin_requests_in(sent, topics_))
        setup_.admin_requests.emplace_back(std::move(each)).began = simulation_.now();
    exchange.admin_end = setup_.admin_requests.size();

    const auto request = sent.as<wire::ProduceRequest>();
    if (!request || request->acks < -1 || request->acks > 1) return exchange;
    exchange.note.transactional_id = request->transactional_id.value_or("");
    if (const Status taken = on_produce(exchange, *request, bytes, frame); !taken) {
        on_lost(exchange);
        return sim::Failure(taken.error());
    }
    if (!exchange.attempts.empty())
        exchange.client = exchange.attempts.front().producer->incarnation();
    exchange.has_response = request->acks != 0;
    if (exchange.has_response) return exchange;
    for (const auto& [producer, batch] : exchange.attempts) {
        acknowledge(*producer, *batch, std::nullopt);
        activity_.on_produced(exchange.note, {.partition = to_string(batch->partition)},
                              simulation_.now());
    }
    return exchange;
}

/// Requires: `request` was decoded from `copy`, which is a copy of `frame`.
Recorder::Status Recorder::on_produce(Exchange& exchange, const wire::ProduceRequest& request,
                                      const wire::Bytes& copy, std::span<std::byte> frame) {
    // If a partition is listed twice, the broker uses only the partition's last batch.
    std::map<model::TopicPartition, wire::RecordBatchView> batches;
    std::int64_t count = 0;
    for (const auto& [partition, batch] : batches_in(request, topics_)) {
        if (!is_checked_topic(partition.topic)) {
            if (on_unchecked_) on_unchecked_(partition.topic, batch, exchange.note.origin.copy);
            continue;
        }
        batches.insert_or_assign(partition, batch);
        count += batch.record_count();
    }
    if (count > kRecordsInRequestMax) return sim::Failure(DropReason::kTooManyRecords);
    records_ += count;
    if (list_ == SendList::kWhileShort && records_ > kListedSendsOfLiveSession) {
        list_ = SendList::kNone;
        for (ObservedProducer& producer : producers_) producer.drop_send_list();
    }
    for (const auto& [partition, batch] : batches) {
        const auto records = sent_records_of(batch);
        if (!records) continue;
        ObservedProducer* producer = producer_of(exchange, request, batch);
        if (!producer) return sim::Failure(DropReason::kTooManyClients);
        const auto at = static_cast<std::size_t>(batch.bytes().data() - copy.data());
        const auto bytes = frame.subspan(at, batch.size_bytes());
        exchange.attempts.push_back(
            {producer, &producer->on_sent(partition, exchange.broker, bytes, *records,
                                          exchange.note.origin.copy)});
        if (exchange.header->api_version >= kFirstProduceOfVersion2)
            producer->transactions().on_attempt(*exchange.attempts.back().batch);
        names_.on_attempt(*exchange.attempts.back().batch);
        if (on_batch_) on_batch_(*exchange.attempts.back().batch, batch);
    }
    return {};
}

/// Finds or creates the producer of a batch. Returns null if the producer is new and the limit on
/// producers has been reached.
ObservedProducer* Recorder::producer_of(const Exchange& exchange,
                                        const wire::ProduceRequest& request,
                                        const wire::RecordBatchView& batch) {
    const auto id = batch.producer_id();
    // Add the number of the application instance to the name, because all instances use the same
    // client ids.
    const std::string client =
        exchange.client.process().name() + "/" + std::to_string(exchange.note.origin.copy);
    ObservedProducer*& known =
        producer_of_[{id ? id->value() : -1, id ? "" : client, request.acks}];
    if (known || processes_.is_full()) return known;
    const sim::Incarnation incarnation =
        processes_.add_producer(exchange.header->client_id.value_or(""));
    setup_.producers.push_back({.name = incarnation.process().name(),
                                .acks = request.acks,
                                .enable_idempotence = id.has_value(),
                                .transactional_id = request.transactional_id.value_or(""),
                                .is_real = true});
    if (exchange.program)
        setup_.producers.back().programs = {
            {exchange.program->name(), sim::EventId(trace_.size())}};
    known = &producers_.emplace_back(incarnation, setup_.producers.back(), names_, list_);
    return known;
}

void Recorder::on_fetch(Exchange& exchange, const real::RequestFrame& frame) {
    auto request = frame.as<wire::FetchRequest>();
    // Ignore fetches of replicas, and of clients that pose as replicas, because they also receive
    // uncommitted records.
    if (!request || request->replica_id != -1 || request->replica_state.replica_id != -1) return;
    // With such a minimum, the broker holds the request although it has records.
    if (request->min_bytes > 1)
        activity_.progress().allow_delay(sim::Duration::milliseconds(request->max_wait_ms));
    const bool reads_committed = request->isolation_level == 1;
    // The copies of the application are one program, whose partitions move among them.
    std::string service = exchange.program ? exchange.program->name() : "";
    if (model::role_of_process(service) != model::ProcessRole::kService) service.clear();
    ObservedConsumer*& known =
        consumer_of_[{exchange.client.process().name(), service, reads_committed}];
    if (!known) {
        const sim::Incarnation incarnation =
            processes_.add_consumer(exchange.header->client_id.value_or(""));
        setup_.consumers.push_back({.name = incarnation.process().name(),
                                    .reads_committed = reads_committed,
                                    .is_real = true,
                                    .first_fetch = simulation_.now()});
        known = &consumers_.emplace_back(incarnation, setup_.consumers.back(), names_, topics_);
    }
    exchange.client = known->incarnation();
    sim::find_by(setup_.consumers, exchange.client.process().name(), &checkers::ConsumerSetup::name)
        ->real_groups.merge(activity_.groups_of(exchange.note.origin));
    exchange.consumer = known;
    exchange.fetch = std::move(*request);
}

void Recorder::acknowledge(ObservedProducer& producer, const ObservedBatch& batch,
                           std::optional<model::Offset> base) {
    producer.on_acknowledged(batch, base);
    if (!on_written_) return;
    if (producer.setup().transactional_id.empty()) return on_written_(batch);
    uncommitted_[producer.setup().name].push_back(&batch);
}

void Recorder::on_end_txn(Exchange& exchange, const real::RequestFrame& frame) {
    const auto request = frame.as<wire::EndTxnRequest>();
    if (!request) return;
    // If the client uses an old version of EndTxn, check only the guarantees of transaction version
    // 1. The client does not get the guarantees of version 2 (KIP-890), even if the cluster
    // supports that version.
    if (exchange.header->api_version < kFirstEndTxnOfVersion2) {
        setup_.transaction_version = std::min(setup_.transaction_version, 1);
    }
    const auto found = producer_of_.find({request->producer_id, "", -1});
    if (found == producer_of_.end() || !found->second) return;
    ObservedProducer& producer = *found->second;
    exchange.client = producer.incarnation();
    auto& programs =
        sim::find_by(setup_.producers, producer.setup().name, &checkers::ProducerSetup::name)
            ->programs;
    if (exchange.program && (programs.empty() || programs.back().name != exchange.program->name()))
        programs.push_back({exchange.program->name(), sim::EventId(trace_.size())});
    if (request->committed) producer.on_commit(request->producer_epoch);
    for (const ObservedBatch* batch : std::exchange(uncommitted_[producer.setup().name], {})) {
        if (request->committed && batch->epoch == model::ProducerEpoch(request->producer_epoch))
            on_written_(*batch);
    }
    const auto ending = producer.transactions().begin_to_end(
        {.epoch = request->producer_epoch, .commits = request->committed});
    if (!ending) return;
    if (!ending->commits) producer.on_abort();
    exchange.transactions = &producer.transactions();
    exchange.ending = *ending;
}

// --- Responses.

void Recorder::on_response(const Exchange& exchange, const wire::Bytes& frame) {
    if (!exchange.header) return on_lost(exchange);
    const wire::RequestHeader& asked = *exchange.header;
    const real::ResponseFrame received({asked.api_key, asked.api_version, asked.correlation_id},
                                       frame);
    if (asked.api_key == wire::ApiKey::kProduce) return on_produced(exchange, received);
    if (!exchange.note.transactional_id.empty()) {
        if (const auto error = received.first_error())
            activity_.on_response(exchange.note, real::response_error(*error), simulation_.now());
    }
    on_lookup(exchange, received);
    commits_.on_response(exchange.commit, received, sim::EventId(trace_.size()));
    if (exchange.admin_begin < exchange.admin_end)
        end_admin_requests(exchange,
                           !is_error(received.first_error().value_or(wire::ErrorCode::kNone)));

    if (exchange.consumer) {
        const auto response = received.as<wire::FetchResponse>();
        if (!response) return;
        const auto ranges =
            exchange.consumer->on_fetched(exchange.broker, exchange.fetch, *response);
        activity_.on_fetched(exchange.note, ranges, simulation_.now());
        for (const FetchedRange& each : ranges) {
            if (protocol_ && exchange.program && each.after_last_record > 0)
                protocol_->on_read(exchange.program->name(), each.partition);
            if (each.has_failed) note(Reported::kFetchFailed, exchange, each.partition, each.from);
        }
    } else if (exchange.transactions && received.first_error() == wire::ErrorCode::kNone) {
        exchange.transactions->on_ended(exchange.ending);
    }
}

/// Notes the leaders in a Metadata response, and the offsets in a ListOffsets response.
void Recorder::on_lookup(const Exchange& exchange, const real::ResponseFrame& frame) {
    const auto note_all = [&](const auto& response, Reported kind, auto value) {
        if (!response) return;
        for (const auto& topic : response->topics) {
            const std::string name = std::optional<std::string>(topic.name).value_or("");
            for (const auto& each : topic.partitions)
                note(kind, exchange, name + "-" + std::to_string(each.partition_index),
                     each.*value);
        }
    };
    const auto metadata = frame.as<wire::MetadataResponse>();
    if (metadata) topics_.add(*metadata);
    note_all(metadata, Reported::kLeader, &wire::MetadataResponse::Topic::Partition::leader_id);
    note_all(frame.as<wire::ListOffsetsResponse>(), Reported::kOffset,
             &wire::ListOffsetsResponse::Topic::Partition::offset);
}

void Recorder::note(Reported kind, const Exchange& exchange, std::string partition,
                    std::int64_t value) {
    if (!protocol_) return;
    protocol_->on_reported(kind, exchange.client.process().name(), std::move(partition),
                           {value, {simulation_.now(), sim::EventId(trace_.size())}});
}

void Recorder::on_produced(const Exchange& exchange, const real::ResponseFrame& frame) {
    if (exchange.attempts.empty()) return;
    const auto results = produce_results_in(frame, topics_);
    for (const auto& [producer, batch] : exchange.attempts) {
        const auto* result = results ? sim::lookup(*results, batch->partition) : nullptr;
        const auto error = result ? result->error : wire::ErrorCode::kNetworkException;
        const std::int64_t before = producer->acknowledged();
        if (!result || is_error(error)) {
            producer->on_failed(*batch, to_string(error));
        } else if (result->base_offset < 0) {
            acknowledge(*producer, *batch, std::nullopt);
        } else {
            names_.on_acknowledged(*batch, result->base_offset);
            acknowledge(*producer, *batch, model::Offset(result->base_offset));
        }
        activity_.on_produced(
            exchange.note,
            {to_string(batch->partition), real::response_error(error),
             producer->acknowledged() - before, producer->setup().enable_idempotence},
            simulation_.now());
    }
}

void Recorder::end_admin_requests(const Exchange& exchange, bool has_succeeded) {
    for (std::size_t i = exchange.admin_begin; i < exchange.admin_end; ++i) {
        setup_.admin_requests[i].ended = simulation_.now();
        setup_.admin_requests[i].has_succeeded = has_succeeded;
    }
}

void Recorder::on_lost(const Exchange& exchange) {
    end_admin_requests(exchange, false);
    on_produced(exchange, {});
}

void Recorder::finish() {
    for (ObservedProducer& producer : producers_) producer.finish();
    processes_.end();
}

}  // namespace assize::scenarios::serve
