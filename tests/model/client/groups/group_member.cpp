#include "tests/model/client/groups/group_member.h"

#include <fmt/format.h>

#include <utility>

namespace assize::model::client {

void GroupMember::run(sim::Fiber& fiber) {
    stops_ = false;
    Consumer consumer(fiber, bootstrap_, config_, options_.bug);
    consumer_ = &consumer;
    if (options_.pattern) {
        consumer.subscribe_pattern(*options_.pattern, this);
    } else {
        consumer.subscribe(options_.topics, this);
    }
    while (!stops_) {
        if (new_topics_) consumer.subscribe(*std::exchange(new_topics_, std::nullopt), this);
        fiber.sleep(std::exchange(stalls_for_, 0_s));
        poll(fiber, consumer);
    }
    consumer.close(fiber);
    say_(name_ + ": closed");
}

void GroupMember::poll(sim::Fiber& fiber, Consumer& consumer) {
    const auto polled = consumer.poll(fiber, 100_ms);
    if (!polled) {
        say_(fmt::format("{}: poll fails: {}", name_, to_string(polled.error().code)));
        fiber.sleep(1_s);
        return;
    }
    for (const auto& [partition, records] : *polled) {
        auto& read = read_[to_string(partition)];
        for (const wire::Record& record : records) {
            const std::int64_t offset = record.offset.value();
            if (read.empty() || read.back().end != offset) read.push_back({offset, offset});
            read.back().end = offset + 1;
        }
    }
    if (!polled->empty()) commit(fiber, consumer);
}

void GroupMember::commit(sim::Fiber& fiber, Consumer& consumer) {
    const auto report = [this](const Consumer::CommitResult& committed) {
        if (committed) return;
        say_(fmt::format("{}: commit fails: {}", name_, to_string(committed.error().code)));
    };
    if (options_.commit == "sync") report(consumer.commit_sync(fiber));
    if (options_.commit == "async") consumer.commit_async(fiber, std::nullopt, report);
}

std::string GroupMember::take_read() {
    std::string text;
    for (const auto& [partition, ranges] : std::exchange(read_, {})) {
        for (const Read& read : ranges) {
            text += fmt::format(" {} [{}, {})", partition, read.begin, read.end);
        }
    }
    return text;
}

std::string GroupMember::group_metadata() const {
    const GroupMetadata metadata = consumer_->group_metadata();
    return fmt::format("generation {}, {} member id", metadata.generation,
                       metadata.member_id.empty() ? "no" : "a");
}

void GroupMember::tell(const std::string& what, const std::vector<TopicPartition>& some) const {
    std::string partitions;
    for (const TopicPartition& partition : some) partitions += " " + to_string(partition);
    say_(fmt::format("{}: {}{}", name_, what, partitions.empty() ? " nothing" : partitions));
}

}  // namespace assize::model::client
