#pragma once

#include <string>
#include <variant>

#include "model/wire/bytes.h"
#include "model/wire/messages/abort_transaction_record.h"
#include "model/wire/messages/access_control_entry_record.h"
#include "model/wire/messages/begin_transaction_record.h"
#include "model/wire/messages/broker_registration_change_record.h"
#include "model/wire/messages/clear_elr_record.h"
#include "model/wire/messages/client_quota_record.h"
#include "model/wire/messages/config_record.h"
#include "model/wire/messages/end_transaction_record.h"
#include "model/wire/messages/feature_level_record.h"
#include "model/wire/messages/fence_broker_record.h"
#include "model/wire/messages/no_op_record.h"
#include "model/wire/messages/partition_change_record.h"
#include "model/wire/messages/partition_record.h"
#include "model/wire/messages/producer_ids_record.h"
#include "model/wire/messages/register_broker_record.h"
#include "model/wire/messages/register_controller_record.h"
#include "model/wire/messages/remove_access_control_entry_record.h"
#include "model/wire/messages/remove_topic_record.h"
#include "model/wire/messages/remove_user_scram_credential_record.h"
#include "model/wire/messages/topic_record.h"
#include "model/wire/messages/unfence_broker_record.h"
#include "model/wire/messages/unregister_broker_record.h"
#include "model/wire/messages/user_scram_credential_record.h"
#include "sim/result.h"

namespace assize::model::metadata {

/// A record of the metadata log.
/// Departs: no delegation tokens or ZooKeeper migration.
using MetadataRecord = std::variant<
    wire::RegisterBrokerRecord, wire::UnregisterBrokerRecord, wire::TopicRecord,
    wire::PartitionRecord, wire::ConfigRecord, wire::PartitionChangeRecord, wire::FenceBrokerRecord,
    wire::UnfenceBrokerRecord, wire::RemoveTopicRecord, wire::FeatureLevelRecord,
    wire::ProducerIdsRecord, wire::BrokerRegistrationChangeRecord, wire::NoOpRecord,
    wire::BeginTransactionRecord, wire::EndTransactionRecord, wire::AbortTransactionRecord,
    wire::RegisterControllerRecord, wire::ClearElrRecord, wire::ClientQuotaRecord,
    wire::UserScramCredentialRecord, wire::RemoveUserScramCredentialRecord,
    wire::AccessControlEntryRecord, wire::RemoveAccessControlEntryRecord>;

/// Error of a record that is invalid or does not match the image.
struct ReplayError {
    std::string message;
    bool is_about_acl = false;
};

/// Encodes the value of a record: frame version, record type, version, payload.
wire::Bytes encode(const MetadataRecord& record);
/// Fails: bytes that are not a record of this cluster.
sim::Result<MetadataRecord, ReplayError> decode(const wire::Bytes& value);

}  // namespace assize::model::metadata
