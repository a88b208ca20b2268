#include "scenarios/faults/transactional_id.h"

#include <cstdint>

#include "model/wire/frame.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/produce.h"
#include "model/wire/messages/txn_offset_commit.h"

namespace assize::scenarios {

namespace {

namespace wire = model::wire;
using TransactionalIdOf = std::optional<std::string>;

template <class Request>
TransactionalIdOf id_in(wire::Reader& body, std::int16_t version) {
    if (!wire::has_version<Request>(version)) return std::nullopt;
    const auto request = wire::decode<Request>(body, version);
    if (!request) return std::nullopt;
    return request->transactional_id;
}

template <>
TransactionalIdOf id_in<wire::AddPartitionsToTxnRequest>(wire::Reader& body, std::int16_t version) {
    constexpr std::int16_t kFirstBatched = 4;
    if (!wire::has_version<wire::AddPartitionsToTxnRequest>(version)) return std::nullopt;
    const auto request = wire::decode<wire::AddPartitionsToTxnRequest>(body, version);
    if (!request) return std::nullopt;
    if (version < kFirstBatched) return request->v3_and_below_transactional_id;
    if (request->transactions.empty()) return std::nullopt;
    return request->transactions.front().transactional_id;
}

using ReadId = TransactionalIdOf (*)(wire::Reader& body, std::int16_t version);

/// Returns the function for requests with a transactional id, or null for all others.
ReadId reader_for(wire::ApiKey key) {
    switch (key) {
        case wire::ApiKey::kProduce: return id_in<wire::ProduceRequest>;
        case wire::ApiKey::kInitProducerId: return id_in<wire::InitProducerIdRequest>;
        case wire::ApiKey::kAddPartitionsToTxn: return id_in<wire::AddPartitionsToTxnRequest>;
        case wire::ApiKey::kAddOffsetsToTxn: return id_in<wire::AddOffsetsToTxnRequest>;
        case wire::ApiKey::kTxnOffsetCommit: return id_in<wire::TxnOffsetCommitRequest>;
        case wire::ApiKey::kEndTxn: return id_in<wire::EndTxnRequest>;
        default: return nullptr;
    }
}

}  // namespace

std::optional<std::string> transactional_id_in(std::span<const std::byte> request) {
    const auto peeked = wire::peek_request(request);
    const ReadId read_id = peeked ? reader_for(peeked->api_key) : nullptr;
    if (!read_id) return std::nullopt;
    wire::Reader reader(wire::Bytes::copy_of(request.subspan(wire::kFramePrefixSize)));
    const auto header = wire::decode_request_header(reader);
    if (!header) return std::nullopt;
    return read_id(reader, header->api_version);
}

}  // namespace assize::scenarios
