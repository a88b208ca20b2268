#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/client/consumer.h"
#include "model/types.h"
#include "scenarios/workloads/pipeline/folded_keys.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The checkpoint that a worker commits as the metadata of its input offsets: the highest leader
/// epoch that it knows of each output partition. A broker that knows fewer partitions, or leads in
/// a lower epoch, may lack outputs that the next owner needs for its state.
class OutputEpochs {
public:
    /// Both only add partitions and raise epochs.
    void raise(std::size_t partition, std::optional<model::LeaderEpoch> epoch);
    /// `text`: a result of to_text(). Ignores all from the first character that does not fit.
    void raise(std::string_view text);

    /// Returns true if this has all partitions of `other`, and in none a lower epoch.
    bool covers(const OutputEpochs& other) const;
    /// Returns "2,0,5" for three partitions. Cut at the default of offset.metadata.max.bytes.
    std::string to_text() const;

private:
    std::vector<std::int32_t> epochs_;
};

/// Restores the states of keys from the outputs of a pipeline, as Kafka Streams reads a changelog
/// topic when partitions are assigned.
///
/// It reads with isolation.level=read_committed up to the high watermark. So it waits for open
/// transactions, which an earlier owner of the partitions may still commit. Its consumer emits no
/// facts about deliveries.
class StateRestorer {
public:
    using Ends = std::map<model::TopicPartition, model::Offset>;

    /// `like`: has the brokers' release and the login. `topic`: the topic with the outputs.
    StateRestorer(std::vector<sim::Address> bootstrap, const model::config::ConsumerConfig& like,
                  std::string topic)
        : bootstrap_(std::move(bootstrap)),
          release_(like.release),
          security_(like.security),
          topic_(std::move(topic)) {}

    /// Restores the states of the keys in these input partitions. `epochs` has the checkpoints
    /// of their last owners: end offsets of older leaders are not accepted. Afterwards it has the
    /// epochs of the leaders that answered.
    void restore(sim::Fiber& fiber, const std::vector<model::TopicPartition>& inputs,
                 FoldedKeys& keys, OutputEpochs& epochs) const;

private:
    Ends high_watermarks(sim::Fiber& fiber, OutputEpochs& epochs) const;

    const std::vector<sim::Address> bootstrap_;
    const model::config::Release release_;
    const model::config::ClientSecurity security_;
    const std::string topic_;
};

}  // namespace assize::scenarios
