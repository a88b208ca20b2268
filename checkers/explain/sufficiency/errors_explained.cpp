#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "checkers/core/field.h"
#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/explain/sufficiency/sufficient_causes.h"

namespace assize::checkers {

namespace {

/// The grounds for errors, in the order of kNamesOfGrounds.
enum ErrorGround : unsigned {
    kByDamage = 1,  // Justifies every error.
    kByFencing = 2,
    kByLateRequest = 4,
    kByExpiry = 8,
    kByAnyFault = 16,
    kByTimeout = 32,
    kByNothing = 64,  // Always applies.
};
constexpr std::string_view kNamesOfGrounds[] = {
    "damaged or lost data",
    "another start with the same transactional.id, a transaction that was due to time out, or a "
    "refusal by a replaced coordinator",
    "a fault that can delay or repeat a request",
    "an expired transactional.id",
    "a fault",
    "a request of this client that timed out"};

/// The grounds that justify each error. Any fault justifies an error that is not listed.
/// Source: TransactionCoordinator.scala and GroupMetadataManager.java.
constexpr std::pair<std::string_view, unsigned> kGroundsOfErrors[] = {
    {"PRODUCER_FENCED INVALID_PRODUCER_EPOCH", kByFencing},
    {"INVALID_TXN_STATE", kByFencing | kByLateRequest | kByExpiry},
    {"INVALID_PRODUCER_ID_MAPPING", kByFencing | kByExpiry},
    {"CORRUPT_MESSAGE", kByDamage},
    // A static member that repeats its request to join collides with its own first attempt.
    {"UNRELEASED_INSTANCE_ID FENCED_INSTANCE_ID", kByAnyFault | kByTimeout},
    // The guarantees about security decide whether these errors are justified.
    {"CLUSTER_AUTHORIZATION_FAILED GROUP_AUTHORIZATION_FAILED TOPIC_AUTHORIZATION_FAILED "
     "TRANSACTIONAL_ID_AUTHORIZATION_FAILED SASL_AUTHENTICATION_FAILED SSL_AUTHENTICATION_FAILED "
     "UNSUPPORTED_SASL_MECHANISM ILLEGAL_SASL_STATE",
     kByNothing},
    // These errors are not fatal, or a client can cause them by asking for a missing feature.
    {"REQUEST_TIMED_OUT UNSUPPORTED_VERSION INVALID_TOPIC_EXCEPTION GROUP_ID_NOT_FOUND",
     kByNothing},
};

unsigned grounds_of_fault(const model::FaultBegan& fault) {
    using enum model::FaultArea;
    if (fault.area == kDisk || fault.area == kClock) return kByDamage | kByAnyFault;
    return fault.area == kOperator ? kByAnyFault : kByAnyFault | kByLateRequest;
}

}  // namespace

void ErrorsExplained::on_event(const Events& event) {
    if (event.as<model::MessageSent>() || event.as<model::TransactionCoordinatorLoaded>() ||
        event.as<model::TransactionCoordinatorUnloaded>())
        return on_coordinator(event);
    if (const auto* fault = event.as<model::FaultBegan>()) grounds_ |= grounds_of_fault(*fault);
    if (event.as<model::ResponseInvented>() || event.as<sim::FrameCorrupted>())
        grounds_ |= kByDamage;
    if (const auto* changed = event.as<model::TransactionStateChanged>())
        return on_transaction(*changed, event);
    if (!event.emitter) return;
    const std::string client(run_.trace().name(event.emitter->process));
    if (event.as<sim::ProcessStarted>()) started_.insert_or_assign(client, event.id);
    if (event.as<model::RequestTimedOut>()) timed_out_.insert(client);
    const auto* failed = event.as<model::ProducerFailed>();
    const auto* call = event.as<model::CallFailed>();
    if (failed ? !failed->fatal : !call || call->call != "poll") return;
    const std::string error(failed ? failed->error : call->error);
    const auto* row = sim::find_where(
        kGroundsOfErrors, [&](const auto& each) { return names_in(each.first).contains(error); });
    const unsigned needs = kByDamage | (row ? row->second : kByAnyFault);
    const auto is_same = [&](const Unexplained& each) {
        return each.client == client && each.error == error;
    };
    if (std::ranges::none_of(unexplained_, is_same) && !(needs & grounds_of(client)))
        unexplained_.push_back({client, error, !failed, event.id, needs});
}

void ErrorsExplained::on_transaction(const model::TransactionStateChanged& payload,
                                     const Events& event) {
    TransactionalId& id = ids_[std::string(payload.transactional_id)];
    if (payload.reason == model::kProducerStartedReason ||
        payload.reason == model::kProducerRestartedReason)
        id.starts.push_back(event.id);
    if (payload.reason == model::kTransactionTimeoutReason) {
        // The coordinator's decision counts only if the timeout was due. The coordinator measures
        // the time with its wall clock, which may differ from the clock of its predecessor.
        const auto is_off = [](const NodeSetup& node) {
            return node.clock_ahead != sim::Duration::zero() || node.clock_drift_ppb != 0;
        };
        const sim::Duration timeout = sim::Duration::milliseconds(payload.timeout_ms - 1);
        if (!id.open_since || *id.open_since + timeout <= event.at ||
            std::ranges::any_of(run_.setup().nodes, is_off))
            id.timed_out = event.id;
    }
    if (payload.coordinator_epoch < id.coordinator_epoch) return;
    id.coordinator_epoch = payload.coordinator_epoch;
    if (payload.to == "Ongoing" && !id.open_since) id.open_since = event.at;
    if (payload.to.starts_with("Complete")) id.open_since.reset();
}

// A coordinator compares a request with the state in its memory, and does not check that it still
// leads. A replaced coordinator therefore refuses an id, an epoch or a state from its successor.
void ErrorsExplained::on_coordinator(const Events& event) {
    if (!event.emitter) return;
    const Life broker = life_of(event);
    if (const auto* loaded = event.as<model::TransactionCoordinatorLoaded>()) {
        const std::string log(loaded->partition);
        loaded_[{broker, log}] = loaded->coordinator_epoch;
        if (newest_[log] < loaded->coordinator_epoch) newest_[log] = loaded->coordinator_epoch;
    } else if (const auto* unloaded = event.as<model::TransactionCoordinatorUnloaded>()) {
        const std::string log(unloaded->partition);
        const auto own = loaded_.find({broker, log});
        if (own != loaded_.end() && own->second == newest_[log]) loaded_.erase(own);
    } else if (const auto* sent = event.as<model::MessageSent>(); sent->error) {
        if (!sent->api.ends_with("Txn") && sent->api != "InitProducerId") return;
        const auto is_fencing = [&](const auto& row) {
            return (row.second & kByFencing) && row.first.find(*sent->error) != row.first.npos;
        };
        if (std::ranges::none_of(kGroundsOfErrors, is_fencing)) return;
        for (const auto& [key, epoch] : loaded_) {
            if (key.first == broker && epoch < newest_[key.second]) outdated_rejection_ = event.id;
        }
    }
}

unsigned ErrorsExplained::grounds_of(const std::string& client) const {
    unsigned grounds = grounds_ | kByNothing;
    if (timed_out_.contains(client)) grounds |= kByTimeout;
    const auto is_internal = [](const Loss& loss) { return loss.partition.starts_with("__"); };
    if (run_.white_box().metadata_lost() ||
        std::ranges::any_of(run_.losses().losses(), is_internal))
        grounds |= kByDamage;
    const ProducerSetup* producer = run_.setup().producer(client);
    if (!producer || !started_.contains(client)) return grounds;
    const std::string expiration =
        run_.setup().value_of(KeyOwner::kBrokers, "", "transactional.id.expiration.ms");
    if (run_.now().since_origin() >= sim::Duration::milliseconds(std::atoll(expiration.c_str())))
        grounds |= kByExpiry;
    const auto id = ids_.find(producer->transactional_id);
    if (id == ids_.end()) return grounds;
    // The first start is the producer's own. The second can also be a late copy of its request.
    const std::vector<sim::EventId>& starts = id->second.starts;
    const sim::EventId started = started_.at(client);
    if (starts.end() - std::ranges::lower_bound(starts, started) > 1 ||
        id->second.timed_out > started || outdated_rejection_ > started)
        grounds |= kByFencing;
    // Below transaction.version 2, a coordinator fences the producer even if it cannot write the
    // abort. No event shows that, so it is enough that the coordinator had a reason.
    const auto& open_since = id->second.open_since;
    const auto is_rival = [&](const ProducerSetup& other) {
        return &other != producer && other.transactional_id == producer->transactional_id &&
               started_.contains(other.name);
    };
    if ((open_since && *open_since + producer->transaction_timeout <= run_.now()) ||
        std::ranges::any_of(run_.setup().producers, is_rival))
        grounds |= kByFencing;
    return grounds;
}

void ErrorsExplained::finish(const std::vector<ClientError>& errors,
                             std::vector<Findings>& all) const {
    for (const Unexplained& each : unexplained_) {
        const auto is_rejection = [&](const ClientError& error) {
            return error.is_rejection && error.client == each.client && error.error == each.error;
        };
        if (std::ranges::any_of(errors, is_rejection)) continue;
        std::vector<std::string_view> grounds;
        for (std::size_t i = std::size(kNamesOfGrounds); i-- > 0;) {
            if (each.needs >> i & 1) grounds.push_back(kNamesOfGrounds[i]);
        }
        PropertyVerdict description;
        description.summary =
            fmt::format("{} failed with {}, but nothing happened that can cause this error",
                        each.client, each.error);
        description.expected = fmt::format("one of these causes: {}", fmt::join(grounds, "; "));
        description.observed = "none of them";
        description.witness = {{each.event, "violated here"}};
        Scope scope{.client = each.client};
        const ConsumerSetup* consumer = run_.setup().consumer(each.client);
        const ProducerSetup* producer = run_.setup().producer(each.client);
        if (consumer && consumer->membership) scope.group = consumer->membership->group;
        if (producer) scope.transactional_id = producer->transactional_id;
        if (each.concerns_poll && each.error == "CORRUPT_MESSAGE") {
            // No fault has damaged the batch, so a broker has stored or recovered it like that.
            description.summary = fmt::format(
                "{} got a corrupt batch, but no fault has damaged a log or "
                "a message",
                each.client);
            findings_of(Property::kLogIntegrity, all)
                .violations.push_back({Anomaly::kLocalInvariant, std::move(scope), each.event,
                                       describe_as(std::move(description))});
            continue;
        }
        const Property property = !each.concerns_poll   ? Property::kTransactionProtocol
                                  : scope.group.empty() ? Property::kConsumersCatchUp
                                                        : Property::kGroupProtocol;
        findings_of(property, all)
            .violations.push_back(
                {each.concerns_poll ? Anomaly::kConsumerBehind : Anomaly::kTransactionInvariant,
                 std::move(scope), each.event, describe_as(std::move(description))});
    }
}

}  // namespace assize::checkers
