#include "scenarios/run/final_read.h"

#include <algorithm>
#include <set>

#include "model/events/trial.h"
#include "model/log/log_types.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// Returns the consumer configuration for FinalRead and CommittedRead. The fetch size is small, so
/// that responses arrive within request.timeout.ms even on slow links.
model::config::ConsumerConfig reader_config(const World& world,
                                            model::config::IsolationLevel isolation) {
    model::config::ConsumerConfig config;
    config.release = world.cluster().release();
    config.security = world.logins().security_of(kOperatorUser);
    config.is_beside_brokers = true;
    config.auto_offset_reset = model::config::AutoOffsetReset::kEarliest;
    config.isolation_level = isolation;
    // The interceptor labels each record of a real producer with the name of its send. FinalRead
    // does this itself, so only CommittedRead needs the interceptor.
    const bool is_committed = isolation == model::config::IsolationLevel::kReadCommitted;
    if (is_committed) config.interceptor = world.external_clients();
    config.fetch_max_bytes = 256 * 1024;
    config.max_partition_fetch_bytes = 256 * 1024;
    return config;
}

constexpr sim::Duration kBetweenLooks = 200_ms;

}  // namespace

FinalRead::FinalRead(World& world) : world_(world) {
    world_.add_helper(std::string(kFinalReader), [this](sim::Fiber& fiber) {
        read(fiber, ask_leaders(fiber));
        done_ = true;
    });
}

FinalRead::Spans FinalRead::ask_leaders(sim::Fiber& fiber) {
    model::config::AdminConfig config;
    config.release = world_.cluster().release();
    config.security = world_.logins().security_of(kOperatorUser);
    config.is_beside_brokers = true;
    config.request_timeout = 5_s;
    config.default_api_timeout = 15_s;
    model::client::Admin admin(fiber, world_.bootstrap(), config);
    const std::vector<model::TopicPartition> partitions = world_.partitions();
    std::set<std::string> topics;
    for (const model::TopicPartition& partition : partitions) topics.insert(partition.topic);
    const auto begins = admin.list_offsets(fiber, topics, model::log::kEarliestTimestamp);
    const auto ends = admin.list_offsets(fiber, topics, model::log::kLatestTimestamp);
    Spans spans;
    for (const model::TopicPartition& partition : partitions) {
        const auto* state = world_.registration(partition);
        if (!state || !state->leader) continue;
        // If the request for all partitions missed this partition, ask for it separately. Only
        // requests for a single partition are retried.
        const bool is_listed = begins.contains(partition) && ends.contains(partition);
        const auto begin = is_listed ? begins.at(partition) : admin.first_offset(fiber, partition);
        const auto end = is_listed ? ends.at(partition) : admin.end_offset(fiber, partition);
        if (!begin || !end) continue;
        spans.emplace(partition, Span{*begin, *end});
        ends_.emplace(partition, *end);
    }
    return spans;
}

void FinalRead::read(sim::Fiber& fiber, Spans spans) {
    model::client::Consumer consumer(
        fiber, world_.bootstrap(),
        reader_config(world_, model::config::IsolationLevel::kReadUncommitted));
    const std::vector<model::TopicPartition> partitions = sim::keys_of(spans);
    consumer.assign(partitions);
    for (const auto& [partition, span] : spans) {
        consumer.seek(partition, span.begin);
        emit_assigned(fiber.incarnation(), partition, span.begin);
    }
    drop_finished_spans(fiber, consumer, spans);
    std::set<std::optional<model::TopicPartition>> corrupt;
    while (!spans.empty()) {
        const auto polled = consumer.poll(fiber, 200_ms);
        if (!polled) {
            // Without this event, the checkers could not tell a corrupt log from a slow read.
            if (polled.error().code == model::wire::ErrorCode::kCorruptMessage &&
                corrupt.insert(polled.error().partition).second)
                emit_poll_failed(fiber.incarnation(), polled.error());
            fiber.sleep(100_ms);
            continue;
        }
        for (const model::client::PartitionRecords& some : *polled) {
            for (const model::wire::Record& record : some.records) {
                if (const ExternalClients* external_clients = world_.external_clients()) {
                    const auto label = external_clients->labelled(some.partition, record);
                    emit_delivered(fiber.incarnation(), some.partition, label);
                    external_clients->on_final_read(some.partition.topic, identity(label), record);
                } else {
                    emit_delivered(fiber.incarnation(), some.partition, record);
                }
            }
        }
        drop_finished_spans(fiber, consumer, spans);
    }
}

/// Emits an event for each partition that has been read to its end, and removes it from `spans`.
void FinalRead::drop_finished_spans(sim::Fiber& fiber, model::client::Consumer& consumer,
                                    Spans& spans) {
    for (auto it = spans.begin(); it != spans.end();) {
        const auto& [partition, span] = *it;
        const auto position = consumer.position(fiber, partition, fiber.after(1_s));
        if (!position || *position < span.end) {
            ++it;
            continue;
        }
        sim::Trace& trace = world_.simulation().trace();
        const std::string name = to_string(partition);
        fiber.incarnation().emit(
            model::FinalReadEnded{
                .partition = name, .from = span.begin.value(), .end = span.end.value()},
            {.changed = sim::Changed::kYes,
             .subjects = {{"records", trace.intern(name), span.begin.value(), span.end.value()}}});
        it = spans.erase(it);
    }
}

// --- CommittedRead

CommittedRead::CommittedRead(World& world)
    : user_(world.partitions(),
            {simulated_clients(),
             world.bootstrap(),
             {},
             reader_config(world, model::config::IsolationLevel::kReadCommitted),
             std::nullopt}) {
    world.add_helper(std::string(kCommittedReader),
                     [this](sim::Fiber& fiber) { user_.run(fiber); });
}

bool CommittedRead::is_done(const std::map<model::TopicPartition, model::Offset>& ends) const {
    return std::ranges::all_of(
        ends, [&](const auto& end) { return user_.has_read_up_to(end.first, end.second); });
}

// --- Drain

Drain::Drain(World& world, Operator& by, const Workloads& workload)
    : world_(world), workload_(workload) {
    by.begin([this](sim::Fiber& fiber, model::client::Admin& admin) {
        std::optional<Workloads::Ends> before;
        while (!done_ && !stopped_) {
            const auto ends = ask_for_ends(fiber, admin);
            done_ = ends && ends == before && workload_.pipelines_have_read(*ends);
            before = ends;
            fiber.sleep(kBetweenLooks);
        }
    });
}

/// Asks the leaders for the end offsets of all partitions. Omits partitions without a leader.
/// Returns std::nullopt if a leader does not respond.
std::optional<Workloads::Ends> Drain::ask_for_ends(sim::Fiber& fiber, model::client::Admin& admin) {
    Workloads::Ends ends;
    for (const model::TopicPartition& partition : world_.partitions()) {
        const auto* state = world_.registration(partition);
        if (!state || !state->leader) continue;
        const auto end = admin.end_offset(fiber, partition);
        if (!end) return std::nullopt;
        ends.emplace(partition, *end);
    }
    return ends;
}

}  // namespace assize::scenarios
