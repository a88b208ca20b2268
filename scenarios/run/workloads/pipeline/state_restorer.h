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
#include "scenarios/run/workloads/pipeline/folded_keys.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The highest leader epoch that a pipeline worker knows for each output partition. The worker
/// commits this "checkpoint" as the metadata of its input offsets.
///
/// The next owner of an input partition must read all outputs to restore its state. That worker
/// uses the checkpoint to detect a broker that is out of date. A broker may be missing outputs if
/// it knows fewer partitions than the checkpoint, or if its leader epoch is lower.
class OutputEpochs {
public:
    /// Raises the stored epoch of a partition to `epoch`, and adds the partition if it is new.
    /// Never lowers an epoch.
    void raise(std::size_t partition, std::optional<model::LeaderEpoch> epoch);
    /// Raises the epochs to the values in `text`, which must come from to_text(). Parsing stops at
    /// the first invalid character.
    void raise(std::string_view text);

    /// Returns true if this object has every partition of `other`, with an equal or higher epoch.
    bool covers(const OutputEpochs& other) const;
    /// Returns a text such as "2,0,5" for three partitions. The text is truncated to the default
    /// value of offset.metadata.max.bytes.
    std::string to_text() const;

private:
    std::vector<std::int32_t> epochs_;
};

/// Restores the states of keys from the outputs of a pipeline. Kafka Streams reads a changelog
/// topic in the same way when partitions are assigned.
///
/// The restorer reads with isolation.level=read_committed up to the high watermark. It therefore
/// waits for open transactions to end. This is necessary because an earlier owner of the input
/// partitions may still commit its transaction. The restorer's consumer emits no events for the
/// records that it receives.
class StateRestorer {
public:
    using Ends = std::map<model::TopicPartition, model::Offset>;

    /// The Kafka release and the login are copied from `like`. `topic` is the output topic.
    StateRestorer(std::vector<sim::Address> bootstrap, const model::config::ConsumerConfig& like,
                  std::string topic)
        : bootstrap_(std::move(bootstrap)),
          release_(like.release),
          security_(like.security),
          topic_(std::move(topic)) {}

    /// Restores the states of the keys in these input partitions. `epochs` must contain the
    /// checkpoints of the previous owners. End offsets from leaders with older epochs are not
    /// accepted. On return, `epochs` contains the epochs of the leaders that responded.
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
