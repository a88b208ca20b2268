#include "checkers/explain/impact/client_errors.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"
#include "checkers/properties/rejections.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

constexpr std::string_view kEndlessRetries = "2147483647";

/// An error, and the configuration in which it occurred.
struct ErrorCase {
    const ClientError& error;
    Circumstance circumstance;
    const RunConfig& setup;
    const DynamicSettings& changes;

    /// Returns the setting that a placeholder refers to. For the owner "members", returns one
    /// setting for each distinct value in the group.
    std::vector<KeySetting> settings(std::string_view owner, const std::string& key) const {
        if (owner == "brokers") return {{"brokers", key, value(KeyOwner::kBrokers, "", key)}};
        if (owner == "topic")
            return {{"topic " + error.topic, key, value(KeyOwner::kTopic, error.topic, key)}};
        const KeyOwner kind = owner == "producer" ? KeyOwner::kProducer : KeyOwner::kConsumer;
        std::vector<KeySetting> all{{error.client, key, value(kind, error.client, key)}};
        if (owner != "members") return all;
        for (const std::string& other : other_members()) {
            KeySetting setting{other, key, value(kind, other, key)};
            if (std::ranges::count(all, setting.value, &KeySetting::value) == 0)
                all.push_back(std::move(setting));
        }
        return all;
    }
    std::string value(KeyOwner owner, std::string_view name, std::string_view key) const {
        const std::string initial = setup.value_of(owner, name, key);
        if (owner != KeyOwner::kTopic && owner != KeyOwner::kBrokers) return initial;
        return changes.value_of(std::string(name), std::string(key), error.first).value_or(initial);
    }
    std::vector<std::string> other_members() const {
        const ConsumerSetup* own = setup.consumer(error.client);
        std::vector<std::string> names;
        for (const ConsumerSetup& each : setup.consumers) {
            if (own && own->membership && &each != own && each.membership &&
                each.membership->group == own->membership->group)
                names.push_back(each.name);
        }
        return names;
    }
};

template <Circumstance kWanted>
bool was(const ErrorCase& one) {
    return one.circumstance == kWanted;
}

bool is_from_real_producer(const ErrorCase& one) {
    const ProducerSetup* producer = one.setup.producer(one.error.client);
    return producer && producer->is_real;
}

bool never_retries(const ErrorCase& one) {
    return one.value(KeyOwner::kProducer, one.error.client, "retries") == "0";
}

bool has_few_retries(const ErrorCase& one) {
    return one.value(KeyOwner::kProducer, one.error.client, "retries") != kEndlessRetries;
}

bool is_for_compacted_topic(const ErrorCase& one) {
    const TopicSetup* topic = one.setup.topic(one.error.topic);
    return topic && topic->compacts;
}

bool has_internal_segment_bytes(const ErrorCase& one) {
    return !one.value(KeyOwner::kTopic, one.error.topic, "internal.segment.bytes").empty();
}

bool has_consumer_protocol(const ErrorCase& one) {
    return one.value(KeyOwner::kConsumer, one.error.client, "group.protocol") == "consumer";
}

bool shares_instance_id(const ErrorCase& one) {
    const auto id_of = [&](const std::string& name) {
        return one.value(KeyOwner::kConsumer, name, "group.instance.id");
    };
    return std::ranges::count(one.other_members(), id_of(one.error.client), id_of) > 0;
}

/// A row of the table of error causes. The first matching row is used.
struct ErrorRow {
    enum Kind : bool { kFault, kRefusal };

    std::string_view call;    // An empty string matches any call.
    std::string_view errors;  // The names of the errors, separated by spaces.
    Kind kind;
    /// The text of the cause. A placeholder such as "{topic segment.bytes}" is replaced by the key
    /// and its value. The first word names the owner of the key: the producer, the consumer, all
    /// members of its group, the topic or the brokers.
    std::string_view cause;
    bool (*applies)(const ErrorCase&) = nullptr;
    ClientErrorKind error_kind = ClientErrorKind::kOther;
};

constexpr std::string_view kRetriable =
    "NOT_LEADER_OR_FOLLOWER LEADER_NOT_AVAILABLE NETWORK_EXCEPTION KAFKA_STORAGE_ERROR "
    "CORRUPT_MESSAGE REQUEST_TIMED_OUT";
constexpr std::string_view kEvicted =
    "UNKNOWN_MEMBER_ID ILLEGAL_GENERATION STALE_MEMBER_EPOCH FENCED_MEMBER_EPOCH";

constexpr auto kErrorTable = std::to_array<ErrorRow>({
    // --- Sends.
    {"send", "MESSAGE_TOO_LARGE RECORD_LIST_TOO_LARGE", ErrorRow::kRefusal,
     "an earlier batch of their transaction had failed", was<Circumstance::kAfterRejection>},
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal, "a record exceeds {producer buffer.memory}",
     was<Circumstance::kOverBuffer>},
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal,
     "a record exceeds {producer max.request.size}", was<Circumstance::kNeverSent>},
    {"send", "MESSAGE_TOO_LARGE", ErrorRow::kRefusal, "a batch exceeds {topic max.message.bytes}"},
    {"send", "RECORD_LIST_TOO_LARGE", ErrorRow::kRefusal,
     "a batch exceeds {topic internal.segment.bytes}", has_internal_segment_bytes},
    {"send", "RECORD_LIST_TOO_LARGE", ErrorRow::kRefusal, "a batch exceeds {topic segment.bytes}"},
    {"send", "INVALID_RECORD", ErrorRow::kRefusal, "{topic cleanup.policy} needs keys",
     is_for_compacted_topic},
    {"send", "INVALID_TIMESTAMP", ErrorRow::kRefusal,
     "with {topic message.timestamp.type}, the timestamps of the records differ from the leader's "
     "clock by more than {topic message.timestamp.after.max.ms} or {topic "
     "message.timestamp.before.max.ms}"},
    {"send",
     "INVALID_RECORD INVALID_REQUIRED_ACKS INVALID_TOPIC_EXCEPTION UNSUPPORTED_VERSION "
     "UNSUPPORTED_FOR_MESSAGE_FORMAT",
     ErrorRow::kRefusal, ""},
    // The next two rows are for real producers. Their texts name no producer setting, because we
    // cannot see the settings of a real producer.
    {"send", "NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND", ErrorRow::kFault,
     "fewer replicas were in sync than {topic min.insync.replicas}, and the client ended or gave "
     "up",
     is_from_real_producer},
    {"send", kRetriable, ErrorRow::kFault, "the client ended or gave up before a retry succeeded",
     is_from_real_producer},
    {"send", "NOT_ENOUGH_REPLICAS NOT_ENOUGH_REPLICAS_AFTER_APPEND", ErrorRow::kFault,
     "fewer replicas were in sync than {topic min.insync.replicas}, and {producer retries} allowed "
     "no further attempt",
     nullptr, ClientErrorKind::kNoRetries},
    {"", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "send() got no metadata for the topic within {producer max.block.ms}",
     was<Circumstance::kNoMetadata>, ClientErrorKind::kBlocked},
    {"", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "{producer buffer.memory} was full, and send() found no room within {producer max.block.ms}",
     was<Circumstance::kFullBuffer>, ClientErrorKind::kBlocked},
    {"", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the call did not end within {producer max.block.ms}", was<Circumstance::kBlocked>,
     ClientErrorKind::kBlocked},
    {"send", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "the records were still in the producer's queue when {producer delivery.timeout.ms} passed",
     was<Circumstance::kNeverSent>, ClientErrorKind::kDeliveryTimeout},
    {"", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "no acknowledgement arrived within {producer delivery.timeout.ms}",
     was<Circumstance::kExpired>, ClientErrorKind::kDeliveryTimeout},
    {"send", kRetriable, ErrorRow::kFault, "{producer retries} allows no retry", never_retries,
     ClientErrorKind::kNoRetries},
    {"send", kRetriable, ErrorRow::kFault, "{producer retries} allowed no further attempt",
     has_few_retries, ClientErrorKind::kNoRetries},

    // --- Transactions.
    {"send", "TRANSACTION_ABORTABLE", ErrorRow::kFault,
     "the application aborted the transaction before these records were sent",
     was<Circumstance::kAborted>, ClientErrorKind::kAborted},
    {"", "INVALID_TRANSACTION_TIMEOUT", ErrorRow::kRefusal,
     "{producer transaction.timeout.ms} is above {brokers transaction.max.timeout.ms}"},
    {"", "PRODUCER_FENCED INVALID_PRODUCER_EPOCH", ErrorRow::kFault,
     "a newer producer had started with the same {producer transactional.id}",
     was<Circumstance::kReplaced>, ClientErrorKind::kReplaced},
    {"", "PRODUCER_FENCED INVALID_PRODUCER_EPOCH INVALID_TXN_STATE", ErrorRow::kFault,
     "the coordinator had aborted the transaction after {producer transaction.timeout.ms}",
     was<Circumstance::kTransactionTimedOut>, ClientErrorKind::kTransactionTimeout},

    // --- Joining a group.
    {"", "INVALID_SESSION_TIMEOUT", ErrorRow::kRefusal,
     "{consumer session.timeout.ms} is not between {brokers group.min.session.timeout.ms} and "
     "{brokers group.max.session.timeout.ms}"},
    {"", "GROUP_MAX_SIZE_REACHED", ErrorRow::kRefusal,
     "the group is full ({brokers group.consumer.max.size})", has_consumer_protocol},
    {"", "GROUP_MAX_SIZE_REACHED", ErrorRow::kRefusal,
     "the group is full ({brokers group.max.size})"},
    {"", "INCONSISTENT_GROUP_PROTOCOL", ErrorRow::kRefusal,
     "the members have no assignor in common: {members partition.assignment.strategy}"},
    {"", "UNSUPPORTED_ASSIGNOR", ErrorRow::kRefusal,
     "{consumer group.remote.assignor} is not in {brokers group.consumer.assignors}"},
    {"", "INVALID_REGULAR_EXPRESSION", ErrorRow::kRefusal,
     "with {consumer group.protocol} the pattern must be valid RE2"},
    {"", "FENCED_INSTANCE_ID UNRELEASED_INSTANCE_ID", ErrorRow::kRefusal,
     "another member has {consumer group.instance.id}, too", shares_instance_id},
    {"", "FENCED_INSTANCE_ID", ErrorRow::kFault,
     "a later request has joined with {consumer group.instance.id}"},
    {"", "UNRELEASED_INSTANCE_ID", ErrorRow::kFault,
     "the previous member keeps {consumer group.instance.id} for {brokers "
     "group.consumer.session.timeout.ms}"},

    // --- Reading and committing.
    {"poll", "OFFSET_OUT_OF_RANGE", ErrorRow::kRefusal,
     "the consumer has no valid offset, and {consumer auto.offset.reset} allows no reset"},
    {"poll", "CORRUPT_MESSAGE", ErrorRow::kFault, "{consumer check.crcs} found a damaged batch"},
    {"", kEvicted, ErrorRow::kFault,
     "the consumer had left its group after the processing of one poll() ({consumer "
     "max.poll.records}) took longer than {consumer max.poll.interval.ms}",
     was<Circumstance::kPolledTooLate>, ClientErrorKind::kLatePoll},
    {"", kEvicted, ErrorRow::kFault,
     "the coordinator had removed this member after {brokers group.consumer.session.timeout.ms} "
     "without a heartbeat",
     [](const ErrorCase& one) {
         return was<Circumstance::kSessionExpired>(one) && has_consumer_protocol(one);
     }},
    {"", kEvicted, ErrorRow::kFault,
     "the coordinator had removed this member after {consumer session.timeout.ms} without a "
     "heartbeat",
     was<Circumstance::kSessionExpired>},
    {"", kEvicted, ErrorRow::kFault,
     "this member had not completed a rebalance within {consumer max.poll.interval.ms}",
     was<Circumstance::kMissedRebalance>},
    {"commit", "OFFSET_METADATA_TOO_LARGE", ErrorRow::kRefusal,
     "the metadata of an offset exceeds {brokers offset.metadata.max.bytes}"},
    {"commit", "REQUEST_TIMED_OUT", ErrorRow::kFault,
     "no coordinator stored the offsets within {consumer default.api.timeout.ms}"},
});

/// Returns true if a send timed out after max.block.ms, with a tolerance of one millisecond.
/// `limit` is the value of max.block.ms.
bool was_blocked(const state::Send& send, const std::string& limit,
                 const OutageEvidence& evidence) {
    const sim::Duration took = evidence.times.of(send.ended) - evidence.times.of(send.invoked);
    return !limit.empty() && std::llabs(sim::whole_ms(took) - std::atoll(limit.c_str())) <= 1;
}

/// Returns true if the application asked to abort the send's transaction before the send ended.
bool was_aborted(const state::Send& send, const state::Ledger& ledger) {
    if (send.transaction == state::kNoNumber) return false;
    const state::Transaction& transaction = ledger.transactions().all()[send.transaction];
    return transaction.asked == state::Transaction::End::kAbort &&
           transaction.end_began < send.ended;
}

/// Returns what has raised the epoch of a transactional producer since it got its id, or kNone.
Circumstance why_fenced(const ClientError& error, const OutageEvidence& evidence) {
    const ProducerSetup* own = evidence.run.setup().producer(error.client);
    if (!own || own->transactional_id.empty() ||
        !names_in("PRODUCER_FENCED INVALID_PRODUCER_EPOCH INVALID_TXN_STATE").contains(error.error))
        return Circumstance::kNone;
    TimeSpan span{sim::Instant::origin(), evidence.times.of(error.first)};
    for (const TimeSpan each : evidence.times.without_id(own->name)) {
        if (each.to < span.to) span.from = each.to;
    }
    // A producer without an id asks for one, and that request fences the other producers.
    const auto has_asked = [&](const ProducerSetup& other) {
        return &other != own && other.transactional_id == own->transactional_id &&
               std::ranges::any_of(evidence.times.without_id(other.name), [&](TimeSpan each) {
                   return overlap(each, span) >= sim::Duration::zero();
               });
    };
    if (std::ranges::any_of(evidence.run.setup().producers, has_asked))
        return Circumstance::kReplaced;
    return evidence.times.transaction_timeout(own->transactional_id, span)
               ? Circumstance::kTransactionTimedOut
               : Circumstance::kNone;
}

Circumstance circumstance_of(model::Awaited awaited) {
    switch (awaited) {
        case model::Awaited::kMetadata: return Circumstance::kNoMetadata;
        case model::Awaited::kBufferMemory: return Circumstance::kFullBuffer;
        case model::Awaited::kDelivery: return Circumstance::kExpired;
        default: return Circumstance::kBlocked;
    }
}

/// Fills in the cause, the settings and `is_rejection` of an error from kErrorTable. An error that
/// is not in the table is left unchanged. Source: the documentation of Kafka's exceptions and
/// configuration keys.
void add_cause(ClientError& error, Circumstance circumstance, const RunConfig& setup,
               const DynamicSettings& changes) {
    if (circumstance == Circumstance::kInvented) {
        error.cause = "a fault injected this error";
        return;
    }
    const ErrorCase one{error, circumstance, setup, changes};
    const auto row = std::ranges::find_if(kErrorTable, [&](const ErrorRow& each) {
        return (each.call.empty() || each.call == error.call) &&
               names_in(each.errors).contains(error.error) && (!each.applies || each.applies(one));
    });
    if (row == kErrorTable.end()) return;
    error.is_rejection = row->kind == ErrorRow::kRefusal;
    error.kind = row->error_kind;
    std::string_view rest = row->cause;
    for (std::size_t open = 0; (open = rest.find('{')) != std::string_view::npos;) {
        const std::size_t space = rest.find(' ', open), close = rest.find('}', open);
        const std::string_view owner = rest.substr(open + 1, space - open - 1);
        std::vector<std::string> words;
        for (KeySetting& setting :
             one.settings(owner, std::string(rest.substr(space + 1, close - space - 1)))) {
            const bool is_named =
                std::ranges::count(error.settings, setting.where, &KeySetting::where);
            const bool names_owner = owner == "members" || (owner == "topic" && !is_named);
            words.push_back(setting.key + (setting.value.empty() ? "" : "=") + setting.value +
                            (names_owner ? " of " + setting.where : ""));
            error.settings.push_back(std::move(setting));
        }
        error.cause += fmt::format("{}{}", rest.substr(0, open), fmt::join(words, ", "));
        rest.remove_prefix(close + 1);
    }
    error.cause += rest;
}

}  // namespace

void ClientErrors::on_event(const Events& event) {
    if (const auto* change = event.as<model::ConfigChanged>())
        return settings_.add(*change, event.id);
    if (const auto* fault = event.as<model::FaultBegan>()) return settings_.add(*fault, event.id);
    if (!event.emitter) return;
    const std::string client(trace_.name(event.emitter->process));
    const auto add = [&](std::string_view call, std::string_view error,
                         std::string_view partition = {}) {
        if (error.empty()) return;
        if (call == "commit") failed_commits_[client].push_back(reported_.size());
        reported_.push_back(
            {{.client = client,
              .call = std::string(call),
              .error = std::string(error),
              .topic = std::string(partition.empty() ? partition : topic_of(partition)),
              .first = event.id},
             error == "REQUEST_TIMED_OUT"
                 ? recorded_timeout(client, event.id, event.at)
                 : sim::value_or(evictions_, client, Circumstance::kNone)});
    };
    if (const auto* call = event.as<model::CallFailed>()) {
        add(call->call, call->error, call->partition);
    } else if (const auto* began = event.as<model::OffsetCommitBegan>()) {
        if (began->trigger != model::CommitTrigger::kAuto)
            awaited_commits_.emplace(client, began->commit);
    } else if (const auto* commit = event.as<model::OffsetCommitEnded>()) {
        // A commit emits one event for each partition, but must be counted only once.
        if (awaited_commits_.erase({client, commit->commit}) > 0) add("commit", commit->error);
    } else if (const auto* failed = event.as<model::ProducerFailed>()) {
        // Count only transactional producers here. Any other producer reports its failure only
        // through its sends, which are counted separately.
        if (!failed->transactional_id.empty()) add("transaction", failed->error);
    } else if (const auto* ended = event.as<model::TransactionEnded>()) {
        if (ended->outcome == model::TransactionOutcome::kUnknown) add("transaction", ended->error);
    } else if (const auto* limit = event.as<model::LimitReached>()) {
        if (limit->needed && limit->owner.empty()) own_limits_[client] = limit->key;
    } else if (const auto* rebalance = event.as<model::ConsumerRebalanceBegan>()) {
        on_rebalance(client, *rebalance);
    } else if (const auto* timeout = event.as<model::ProducerTimedOut>()) {
        timeouts_[client].try_emplace(event.id, event.at, circumstance_of(timeout->awaited));
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        const std::string& name = consumers_[std::string(removed->member)];
        if (removed->reason == model::MemberRemoval::kSessionExpired)
            evictions_.try_emplace(name, Circumstance::kSessionExpired);
        if (removed->reason == model::MemberRemoval::kRebalanceTimeout)
            evictions_.try_emplace(name, Circumstance::kMissedRebalance);
    } else if (const auto* joined = event.as<model::ConsumerRebalanceEnded>()) {
        std::erase_if(consumers_, [&](const auto& each) { return each.second == client; });
        consumers_[std::string(joined->member)] = client;
        evictions_.erase(client);
        failed_commits_.erase(client);
    } else if (const auto* invented = event.as<model::ResponseInvented>()) {
        invented_.try_emplace({invented->peer, std::string(invented->error)}, event.id);
    }
}

/// When a member calls poll() too late, its commits fail first, and it reports the poll timeout
/// only when it starts to rejoin. This function therefore goes back and marks the earlier failed
/// commits as caused by the late poll().
void ClientErrors::on_rebalance(const std::string& client,
                                const model::ConsumerRebalanceBegan& event) {
    if (event.reason != model::kPollTimeoutReason) return;
    evictions_[client] = Circumstance::kPolledTooLate;
    for (const std::size_t each : failed_commits_[client])
        reported_[each].circumstance = Circumstance::kPolledTooLate;
}

Circumstance ClientErrors::recorded_timeout(const std::string& client, sim::EventId failure,
                                            sim::Instant at) const {
    const auto& all = sim::value_or_empty(timeouts_, client);
    const auto next = all.lower_bound(failure);
    if (next == all.begin()) return Circumstance::kNone;
    const auto [time, kind] = std::prev(next)->second;
    return time == at ? kind : Circumstance::kNone;
}

Circumstance ClientErrors::circumstance_of_send(const std::string& client, const state::Send& send,
                                                bool follows_rejection,
                                                const OutageEvidence& evidence) const {
    using enum Circumstance;
    const std::string& error = evidence.run.ledger().word(send.error);
    const bool was_sent = send.batch != state::kNoNumber;
    if (error == "TRANSACTION_ABORTABLE" && was_aborted(send, evidence.run.ledger()))
        return kAborted;
    if (error != "REQUEST_TIMED_OUT") {
        if (was_sent) return kNone;
        const std::string* own = sim::lookup(own_limits_, client);
        if (own) return *own == "buffer.memory" ? kOverBuffer : kNeverSent;
        return follows_rejection && send.transaction != state::kNoNumber ? kAfterRejection
                                                                         : kNeverSent;
    }
    Circumstance timeout = recorded_timeout(client, send.ended, evidence.times.of(send.ended));
    if (!timeouts_.contains(client)) {
        // A Java producer records no timeouts, but the alternatives can be ruled out.
        const auto value = [&](const char* key) {
            return evidence.run.setup().value_of(KeyOwner::kProducer, client, key);
        };
        if (!was_sent && was_blocked(send, value("max.block.ms"), evidence)) return kBlocked;
        if (value("retries") == kEndlessRetries) timeout = kExpired;
    }
    return timeout == kExpired && !was_sent ? kNeverSent : timeout;
}

std::vector<ClientError> ClientErrors::summarize(const OutageEvidence& evidence) const {
    const RunState& run = evidence.run;
    // By client, call, error, topic and cause.
    std::map<std::array<std::string, 5>, ClientError> by_cause;
    std::map<std::pair<std::array<std::string, 4>, Circumstance>, ClientError*> known;
    const auto count = [&](ClientError error, Circumstance circumstance) {
        if (const Circumstance why = why_fenced(error, evidence); why != Circumstance::kNone)
            circumstance = why;
        const auto fault = invented_.find({run.processes().find(error.client).host, error.error});
        if (fault != invented_.end() && fault->second < error.first)
            circumstance = Circumstance::kInvented;
        ClientError*& same =
            known[{{error.client, error.call, error.error, error.topic}, circumstance}];
        if (!same) {
            add_cause(error, circumstance, run.setup(), settings_);
            const auto* rejection = run.access_rejections().last_of(error.client, run.processes());
            if (error.error == "SASL_AUTHENTICATION_FAILED" && rejection &&
                rejection->resource.empty() && rejection->operation != "login")
                error.cause =
                    "the TLS handshake failed (SslAuthenticationException has no error code of its "
                    "own)";
            const std::array<std::string, 5> key{error.client, error.call, error.error, error.topic,
                                                 error.cause};
            same = &by_cause.try_emplace(key, error).first->second;
        }
        same->times += 1;
    };
    for (const auto& [error, circumstance] : reported_) count(error, circumstance);
    const state::Ledger& ledger = run.ledger();
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        const std::string& name = ledger.sends().producer_name(producer);
        const ProducerSetup* setup = run.setup().producer(name);
        std::set<std::uint32_t> errors_of_batches;
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (!send.ok() && send.batch != state::kNoNumber) errors_of_batches.insert(send.error);
        }
        for (const state::Send& send : ledger.sends().of(producer)) {
            if (send.ok() || send.error == state::kNoNumber) continue;
            const std::string &error = ledger.word(send.error), &topic = ledger.word(send.topic);
            // No error was returned to the application.
            if (error.empty() || error == "CLIENT_CRASHED") continue;
            count(
                {.client = name,
                 .call = "send",
                 .error = error,
                 .topic = topic,
                 .first =
                     setup && setup->is_real ? ledger.sends().last_failure_of(send) : send.ended},
                circumstance_of_send(name, send, errors_of_batches.contains(send.error), evidence));
        }
    }
    std::vector<ClientError> all;
    for (auto& [key, each] : by_cause) all.push_back(std::move(each));
    sim::stable_sort(
        all, {}, [](const ClientError& each) { return std::pair(!each.is_rejection, each.first); });
    return all;
}

}  // namespace assize::checkers
