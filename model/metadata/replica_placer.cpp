#include "model/metadata/replica_placer.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace assize::model::metadata {

namespace {

template <class T>
void shuffle_in_place(std::vector<T>& all, sim::Random& random) {
    for (std::size_t left = all.size(); left > 1; --left)
        std::swap(all[left - 1], all[random.below(left)]);
}

/// The brokers of a rack in order, starting one broker later for each partition.
class Stripe {
public:
    void add(BrokerId broker) { brokers_.push_back(broker); }
    void start_anywhere(sim::Random& random) {
        if (!brokers_.empty()) offset_ = random.below(brokers_.size());
    }
    void shuffle(sim::Random& random) { shuffle_in_place(brokers_, random); }

    /// Returns the next broker for a partition; none after the last one. As in Kafka, `partition`
    /// counts from the last shuffle, so a stripe that was last used for the same number continues.
    std::optional<BrokerId> next(std::int32_t partition) {
        if (brokers_.empty()) return std::nullopt;
        if (partition_ != partition) {
            partition_ = partition;
            taken_ = 0;
            offset_ = (offset_ + 1) % brokers_.size();
        }
        if (taken_ == brokers_.size()) return std::nullopt;
        return brokers_[(offset_ + taken_++) % brokers_.size()];
    }

private:
    BrokerIds brokers_;
    std::optional<std::int32_t> partition_;
    std::size_t offset_ = 0;
    std::size_t taken_ = 0;
};

struct Rack {
    Stripe unfenced;
    Stripe fenced;

    std::optional<BrokerId> next(std::int32_t partition) {
        const auto broker = unfenced.next(partition);
        return broker ? broker : fenced.next(partition);
    }
};

class Racks {
public:
    Racks(const std::vector<UsableBroker>& brokers, sim::Random& random)
        : shuffles_(sim::Random(random).next()) {
        std::map<std::optional<std::string>, Rack> by_name;
        for (const UsableBroker& broker : brokers) {
            Rack& rack = by_name[broker.rack];
            (broker.fenced ? rack.fenced : rack.unfenced).add(broker.id);
        }
        for (auto& [name, rack] : by_name) {
            rack.fenced.start_anywhere(random);
            rack.unfenced.start_anywhere(random);
            racks_.push_back(std::move(rack));
        }
        offset_ = random.below(racks_.size());
    }

    void shuffle() {
        shuffle_in_place(racks_, shuffles_);
        for (Rack& rack : racks_) {
            rack.fenced.shuffle(shuffles_);
            rack.unfenced.shuffle(shuffles_);
        }
    }

    /// Requires: an unfenced broker, and as many brokers as replicas.
    BrokerIds place(std::int32_t partition, std::size_t replication_factor) {
        BrokerIds replicas;
        std::size_t first = offset_;
        for (;; first = (first + 1) % racks_.size()) {
            if (const auto leader = racks_[first].unfenced.next(partition)) {
                replicas.push_back(*leader);
                break;
            }
        }
        // The rack of the leader was used in the first round.
        bool skip_first = true;
        for (std::size_t at = offset_; replicas.size() < replication_factor;
             at = (at + 1) % racks_.size()) {
            if (at == first && std::exchange(skip_first, false)) continue;
            if (const auto broker = racks_[at].next(partition)) replicas.push_back(*broker);
        }
        offset_ = (offset_ + 1) % racks_.size();
        return replicas;
    }

private:
    // A stream of its own, so that the size of a topic does not change the caller's later draws.
    sim::Random shuffles_;
    std::vector<Rack> racks_;
    std::size_t offset_ = 0;
};

/// Returns the first broker of each rack, then the second broker of each rack, and so on.
std::vector<UsableBroker> with_alternating_racks(const std::vector<UsableBroker>& brokers) {
    std::map<std::optional<std::string>, std::size_t> sizes;
    std::map<std::pair<std::size_t, std::optional<std::string>>, UsableBroker> by_turn;
    for (const UsableBroker& broker : brokers)
        by_turn.emplace(std::pair(sizes[broker.rack]++, broker.rack), broker);
    std::vector<UsableBroker> arranged;
    for (const auto& [turn, broker] : by_turn) arranged.push_back(broker);
    return arranged;
}

/// The brokers in the order in which they become leaders in a cluster with ZooKeeper.
class BrokerRing {
public:
    explicit BrokerRing(const std::vector<UsableBroker>& brokers)
        : brokers_(with_alternating_racks(brokers)) {
        for (const UsableBroker& broker : brokers) racks_.insert(broker.rack);
    }

    /// Returns the broker at `leader`, and followers that begin `shift` rounds of racks later.
    BrokerIds place(std::size_t leader, std::size_t shift, std::size_t replication_factor) const {
        const std::size_t size = brokers_.size();
        BrokerIds replicas{brokers_[leader].id};
        std::set used_racks{brokers_[leader].rack};
        for (std::size_t step = shift * racks_.size(); replicas.size() < replication_factor;
             ++step) {
            const UsableBroker& broker = brokers_[(leader + 1 + step % (size - 1)) % size];
            if (used_racks.contains(broker.rack) && used_racks != racks_) continue;
            if (sim::contains(replicas, broker.id)) continue;
            replicas.push_back(broker.id);
            used_racks.insert(broker.rack);
        }
        return replicas;
    }

private:
    std::vector<UsableBroker> brokers_;
    std::set<std::optional<std::string>> racks_;
};

}  // namespace

std::vector<UsableBroker> usable_brokers(const MetadataImage& image) {
    std::vector<UsableBroker> usable;
    for (const auto& [id, broker] : *image.brokers) {
        if (broker.in_controlled_shutdown) continue;
        usable.push_back({.id = id, .rack = broker.rack, .fenced = broker.fenced});
    }
    return usable;
}

Decision<std::vector<BrokerIds>> place_replicas(const std::vector<UsableBroker>& brokers,
                                                std::int32_t partitions,
                                                std::int32_t replication_factor,
                                                sim::Random& random, Shuffle shuffle) {
    if (replication_factor <= 0) {
        return reject(wire::ErrorCode::kInvalidReplicationFactor,
                      fmt::format("Invalid replication factor {}: the replication factor must be "
                                  "positive.",
                                  replication_factor));
    }
    const auto unfenced =
        std::count_if(brokers.begin(), brokers.end(), [](const auto& b) { return !b.fenced; });
    if (unfenced == 0) {
        return reject(wire::ErrorCode::kInvalidReplicationFactor,
                      fmt::format("Unable to replicate the partition {} time(s): All brokers are "
                                  "currently fenced.",
                                  replication_factor));
    }
    if (replication_factor > std::ssize(brokers)) {
        return reject(wire::ErrorCode::kInvalidReplicationFactor,
                      fmt::format("Unable to replicate the partition {} time(s): The target "
                                  "replication factor of {} cannot be reached because only {} "
                                  "broker(s) are registered.",
                                  replication_factor, replication_factor, brokers.size()));
    }
    Racks racks(brokers, random);
    std::vector<BrokerIds> placed;
    for (std::int32_t partition = 0; partition < partitions; ++partition) {
        const auto in_round = shuffle == Shuffle::kYes && unfenced > 1
                                  ? partition % static_cast<std::int32_t>(unfenced)
                                  : partition;
        if (partition > 0 && in_round == 0) racks.shuffle();
        placed.push_back(racks.place(in_round, static_cast<std::size_t>(replication_factor)));
    }
    return placed;
}

Decision<std::vector<BrokerIds>> place_round_robin(const std::vector<UsableBroker>& brokers,
                                                   std::int32_t partitions,
                                                   std::int32_t replication_factor,
                                                   sim::Random& random,
                                                   std::optional<ExistingPartitions> existing) {
    if (replication_factor <= 0) {
        return reject(wire::ErrorCode::kInvalidReplicationFactor,
                      "Replication factor must be larger than 0.");
    }
    if (replication_factor > std::ssize(brokers)) {
        return reject(wire::ErrorCode::kInvalidReplicationFactor,
                      fmt::format("Replication factor: {} larger than available brokers: {}.",
                                  replication_factor, brokers.size()));
    }
    const std::size_t size = brokers.size();
    std::size_t start = 0;
    std::size_t shift = 0;
    if (existing) {
        const auto first =
            std::ranges::lower_bound(brokers, existing->first_replica, {}, &UsableBroker::id);
        start = shift = static_cast<std::size_t>(first - brokers.begin()) % size;
    } else {
        // Without racks, a seed selects the same first leader as in place_replicas().
        start = random.below(size) + 1;
        shift = random.below(size);
    }
    const BrokerRing ring(brokers);
    std::vector<BrokerIds> placed;
    for (std::size_t id = existing ? existing->count : 0; std::ssize(placed) < partitions; ++id) {
        if (id > 0 && id % size == 0) shift += 1;
        placed.push_back(
            ring.place((start + id) % size, shift, static_cast<std::size_t>(replication_factor)));
    }
    return placed;
}

}  // namespace assize::model::metadata
