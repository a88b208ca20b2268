#pragma once

namespace assize::model::rpc {

/// Returns true if the response delivers records, as a Fetch response may.
template <class Response>
bool has_records(const Response& response) {
    if constexpr (requires { response.responses[0].partitions[0].records; }) {
        for (const auto& topic : response.responses) {
            for (const auto& partition : topic.partitions) {
                if (partition.records && partition.records->size() > 0) return true;
            }
        }
    }
    return false;
}

}  // namespace assize::model::rpc
