#pragma once

// Converts the messages of real clients into the values that events and checkers use.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/app/client_request.h"
#include "model/events/client.h"
#include "model/wire/messages/metadata.h"
#include "model/wire/messages/produce.h"
#include "model/wire/record_batch_view.h"
#include "scenarios/kafka/traffic/frames.h"

namespace assize::scenarios::real {

/// Maps the ids of all topics that ever existed to their names. Newer request versions identify
/// topics by id.
class TopicNames {
public:
    void add(const std::string& id, const std::string& name) { names_[id] = name; }
    void add(const model::wire::MetadataResponse& response);

    /// Returns the name of the topic that a message identifies by name or by id. Returns an empty
    /// string if the id is unknown.
    std::string of(const std::string& name, const model::Uuid& id) const {
        if (id.is_zero()) return name;
        const auto found = names_.find(to_string(id));
        return found == names_.end() ? std::string() : found->second;
    }

private:
    std::map<std::string, std::string> names_;
};

checkers::app::RequestApi api_of(const model::wire::RequestHeader& header);
checkers::app::ResponseError response_error(model::wire::ErrorCode code);
/// Returns only the API for an invalid message, and for Produce and Fetch, which are large.
/// Requires: the header is valid.
checkers::app::ClientRequest content_of(const RequestFrame& frame);

struct PartitionBatch {
    model::TopicPartition partition;
    model::wire::RecordBatchView batch;  // Refers to the memory of the request.
};
/// Returns the first batch of each entry in the request. Skips an entry if no partition can have
/// its name, or if its batch is missing, is corrupt, or is a control batch.
std::vector<PartitionBatch> batches_in(const model::wire::ProduceRequest& request,
                                       const TopicNames& topics);
/// Returns `event` with the batch's producer id, epoch and sequence number, if the batch has them.
model::ProducerBatchSent with_stamp_of(const model::wire::RecordBatchView& batch,
                                       model::ProducerBatchSent event);

struct ProduceResult {
    model::wire::ErrorCode error;
    std::int64_t base_offset = -1;
};
using ProduceResults = std::map<model::TopicPartition, ProduceResult>;
/// Returns std::nullopt if the response is lost or invalid.
std::optional<ProduceResults> produce_results_in(const ResponseFrame& frame,
                                                 const TopicNames& topics);

}  // namespace assize::scenarios::real
