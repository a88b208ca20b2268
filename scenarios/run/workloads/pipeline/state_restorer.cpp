#include "scenarios/run/workloads/pipeline/state_restorer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "model/client/admin/admin.h"
#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kPauseBeforeRetry = 100_ms;
/// The longest time to wait until the output topic's leader epochs reach the epochs that the
/// previous worker committed (see OutputEpochs). If the topic was deleted and created again, its
/// epochs may never get that high.
constexpr sim::Duration kWaitForEpochs = 30_s;
/// The longest wait for the end offsets. After an unclean election, the log may never reach them.
constexpr sim::Duration kWaitForEnds = 30_s;

std::optional<StateRestorer::Ends> ask_for_ends(sim::Fiber& fiber, model::client::Admin& admin,
                                                const std::string& topic, OutputEpochs& epochs) {
    const auto described = admin.describe_topic(fiber, topic);
    if (!described) return std::nullopt;
    StateRestorer::Ends ends;
    for (std::size_t i = 0; i < described->size(); ++i) {
        const model::TopicPartition partition{topic, static_cast<std::int32_t>(i)};
        const auto end = admin.end_with_epoch(fiber, partition);
        if (!end) return std::nullopt;
        epochs.raise(i, end->leader_epoch);
        if (end->offset > model::Offset(0)) ends.emplace(partition, end->offset);
    }
    return ends;
}

void drop_reached(sim::Fiber& fiber, model::client::Consumer& consumer, StateRestorer::Ends& ends) {
    std::erase_if(ends, [&](const auto& entry) {
        const auto position = consumer.position(fiber, entry.first, fiber.after(0_s));
        return position && *position >= entry.second;
    });
}

}  // namespace

void OutputEpochs::raise(std::size_t partition, std::optional<model::LeaderEpoch> epoch) {
    if (epochs_.size() <= partition) epochs_.resize(partition + 1);
    if (epoch) epochs_[partition] = std::max(epochs_[partition], epoch->value());
}

void OutputEpochs::raise(std::string_view text) {
    const char* const end = text.data() + text.size();
    const char* at = text.data();
    for (std::size_t partition = 0;; ++partition) {
        std::int32_t epoch = 0;
        const auto read = std::from_chars(at, end, epoch);
        if (read.ec != std::errc()) return;
        raise(partition, model::LeaderEpoch(epoch));
        if (read.ptr == end || *read.ptr != ',') return;
        at = read.ptr + 1;
    }
}

bool OutputEpochs::covers(const OutputEpochs& other) const {
    return other.epochs_.size() <= epochs_.size() &&
           std::equal(other.epochs_.begin(), other.epochs_.end(), epochs_.begin(),
                      std::less_equal<>());
}

std::string OutputEpochs::to_text() const {
    constexpr std::size_t kMaxMetadataBytes = 4096;
    return fmt::format("{}", fmt::join(epochs_, ",")).substr(0, kMaxMetadataBytes);
}

void StateRestorer::restore(sim::Fiber& fiber, const std::vector<model::TopicPartition>& inputs,
                            FoldedKeys& keys, OutputEpochs& epochs) const {
    Ends ends = high_watermarks(fiber, epochs);
    if (ends.empty()) return;
    model::config::ConsumerConfig config;
    config.release = release_;
    config.security = security_;
    config.isolation_level = model::config::IsolationLevel::kReadCommitted;
    config.auto_offset_reset = model::config::AutoOffsetReset::kEarliest;
    config.request_timeout = 5_s;
    model::client::Consumer consumer(fiber, bootstrap_, config);
    const std::vector<model::TopicPartition> partitions = sim::keys_of(ends);
    consumer.assign(partitions);
    sim::MonotonicInstant ask_again = fiber.now() + kWaitForEnds;
    while (!ends.empty()) {
        if (fiber.now() >= ask_again) {
            Ends current = high_watermarks(fiber, epochs);
            for (auto& [partition, end] : ends)
                end = std::min(end, current.try_emplace(partition, 0).first->second);
            ask_again = fiber.now() + kWaitForEnds;
        }
        const auto polled = consumer.poll(fiber, 100_ms);
        if (!polled) {
            fiber.sleep(kPauseBeforeRetry);
            continue;
        }
        for (const model::client::PartitionRecords& some : *polled) {
            for (const model::wire::Record& record : some.records) {
                keys.restore(inputs, record.key ? record.key->text() : std::string_view(),
                             text_of(record));
            }
        }
        drop_reached(fiber, consumer, ends);
    }
}

/// Returns the high watermarks of the partitions that are not empty.
StateRestorer::Ends StateRestorer::high_watermarks(sim::Fiber& fiber, OutputEpochs& epochs) const {
    model::config::AdminConfig config;
    config.release = release_;
    config.security = security_;
    config.request_timeout = 5_s;
    config.default_api_timeout = 15_s;
    std::vector<sim::Address> bootstrap = bootstrap_;
    std::optional<model::client::Admin> admin;
    const sim::MonotonicInstant waits_until = fiber.now() + kWaitForEpochs;
    for (;;) {
        if (!admin) admin.emplace(fiber, bootstrap, config);
        OutputEpochs responded;
        const auto ends = ask_for_ends(fiber, *admin, topic_, responded);
        if (ends && (responded.covers(epochs) || fiber.now() >= waits_until)) {
            epochs = std::move(responded);
            return *ends;
        }
        if (ends) {
            // The response is out of date. Create a new client that starts at the next broker,
            // because the old client would keep asking the same broker.
            admin.reset();
            std::rotate(bootstrap.begin(), bootstrap.begin() + 1, bootstrap.end());
        }
        fiber.sleep(kPauseBeforeRetry);
    }
}

}  // namespace assize::scenarios
