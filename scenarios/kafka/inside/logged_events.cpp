#include "scenarios/kafka/inside/logged_events.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <utility>

#include "model/events.h"
#include "reports/words/sentences.h"

namespace assize::scenarios::real {

namespace {

constexpr int kNotLogged = -1;

/// Reads "1,2,3" or "1, 2, 3", and ignores the words after it.
std::vector<model::BrokerId> logged_brokers(std::string list) {
    std::ranges::replace(list, ',', ' ');
    std::istringstream words(list);
    std::vector<model::BrokerId> brokers;
    for (std::int32_t id = 0; words >> id;) brokers.emplace_back(id);
    return brokers;
}

}  // namespace

void LoggedEvents::emit(const auto& event, std::string_view kind, const std::string& name,
                        std::int64_t begin, std::int64_t end) {
    trace_.emit(
        now_, *emitter_, event,
        {.changed = sim::Changed::kYes, .subjects = {{kind, trace_.intern(name), begin, end}}});
}

void LoggedEvents::emit(const auto& event) {
    trace_.emit(now_, *emitter_, event, {.changed = sim::Changed::kYes});
}

void LoggedEvents::take(std::string_view line, sim::Instant now, sim::Emitter emitter) {
    struct Message {
        std::string_view pattern;         // It matches from its first words to the end of the line.
        std::vector<std::size_t> fields;  // The wildcards that `take` gets, counted from 0.
        void (LoggedEvents::*take)(const Fields&);
    };
    using Self = LoggedEvents;
    static const Message kMessages[] = {
        {"] Leader * with topic id Some(*) starts at leader epoch * from offset * with partition "
         "epoch *, high watermark *, ISR [*]*",
         {0, 1, 2, 3, 4, 6},
         &Self::on_leader},
        {"] Follower * starts at leader epoch * from offset * with partition epoch * and high "
         "watermark *. Current leader is *",
         {0, 1, 2, 3, 4, 5},
         &Self::on_follower},
        {"[Partition * broker=*] ISR updated to * and version updated to *",
         {0, 2, 3},
         &Self::on_isr},
        {"] Skipped the become-leader state change for * with *isr=[*]*partitionEpoch=*",
         {0, 2, 4},
         &Self::on_isr},
        {"[UnifiedLog partition=*, dir=*] Truncating to offset *", {0, 2}, &Self::on_truncation},
        {"[UnifiedLog partition=*, dir=*] Incremented log start offset to * due to segment*",
         {0, 2},
         &Self::on_log_start},
        {"[UnifiedLog partition=*, dir=*] Deleting segment LogSegment(baseOffset=*, size=*, *"
         "largestRecordTimestamp=0) due to *retention time*",
         {0, 2, 3},
         &Self::on_undated_segment},
        {"] Fencing broker * because its session has timed out*", {0}, &Self::on_fencing},
        {"] Finished loading of metadata from * with epoch * in *", {0, 1}, &Self::on_coordinator},
        {"] Finished loading offsets and group metadata from * in * for epoch *",
         {0, 2},
         &Self::on_coordinator},
        {" Member * in group * has failed, removing it from the group*",
         {1, 0},
         &Self::on_member_timeout},
        {"[GroupId *] Member * fenced from the group because the member session expired*",
         {0, 1},
         &Self::on_member_timeout},
        {"] Completed rollback of ongoing transaction for transactionalId * due to timeout*",
         {0},
         &Self::on_transaction_timeout},
        {"] Incarnation * of broker * is now STARTING*", {0}, &Self::on_incarnation},
        {"] Successfully registered broker * with broker epoch *", {1}, &Self::on_registered},
        {"] Unable to register broker * because the controller returned error * (*",
         {1},
         &Self::on_registration_failed},
        {"] Registering a new incarnation of broker *. Previous * new incarnation ID is *. * epoch "
         "will become *",
         {0, 2, 4},
         &Self::on_registration_accepted},
        {"] Stopping serving replicas in dir * *", {0}, &Self::on_failed_directory},
    };
    note_fatal_error(line);
    now_ = now;
    emitter_ = emitter;
    for (const auto& [pattern, fields, take] : kMessages) {
        const std::size_t start = line.find(pattern.substr(0, pattern.find('*')));
        const auto found =
            start == line.npos ? std::nullopt : reports::match_pattern(pattern, line.substr(start));
        if (!found) continue;
        Fields chosen;
        for (const std::size_t each : fields) chosen.push_back(found->at(each));
        return (this->*take)(chosen);
    }
}

void LoggedEvents::on_leader(const Fields& fields) {
    const Replica& replica = replicas_[fields[0]] = {fields[1], std::atoi(fields[2].c_str()),
                                                     std::atoi(fields[4].c_str())};
    emit(model::BecameLeader{model::BrokerId(node_),
                             replica.topic_id,
                             model::LeaderEpoch(replica.leader_epoch),
                             model::PartitionEpoch(replica.partition_epoch),
                             model::Offset(std::atoll(fields[3].c_str())),
                             {},
                             logged_brokers(fields[5]),
                             kNotLogged},
         "leader_epoch", fields[0], replica.leader_epoch, replica.leader_epoch + 1);
}

void LoggedEvents::on_follower(const Fields& fields) {
    const Replica& replica =
        replicas_[fields[0]] = {"", std::atoi(fields[1].c_str()), std::atoi(fields[3].c_str()),
                                std::atoll(fields[2].c_str()), std::atoll(fields[4].c_str())};
    const model::BrokerId leader(std::atoi(fields[5].c_str()));
    emit(model::BecameFollower{model::BrokerId(node_), "", model::LeaderEpoch(replica.leader_epoch),
                               model::PartitionEpoch(replica.partition_epoch),
                               leader.value() < 0 ? std::nullopt : std::optional(leader),
                               model::Offset(replica.log_end)},
         "leader_epoch", fields[0], replica.leader_epoch, replica.leader_epoch + 1);
}

void LoggedEvents::on_isr(const Fields& fields) {
    Replica& replica = replicas_[fields[0]];
    // A leader learns of its own change twice: from the response, and from the metadata.
    const std::int32_t epoch = std::atoi(fields[2].c_str());
    if (epoch <= replica.partition_epoch) return;
    replica.partition_epoch = epoch;
    emit(model::IsrCommitted{model::BrokerId(node_), replica.topic_id,
                             model::LeaderEpoch(replica.leader_epoch), model::PartitionEpoch(epoch),
                             logged_brokers(fields[1]), model::IsrSource::kMetadata},
         "leader_epoch", fields[0], replica.leader_epoch, replica.leader_epoch + 1);
}

void LoggedEvents::on_truncation(const Fields& fields) {
    Replica& replica = replicas_[fields[0]];
    const std::int64_t from = replica.log_end, to = std::atoll(fields[1].c_str());
    if (from <= to) return;
    replica.log_end = to;
    emit(model::LogTruncated{node_, "", from, to, kNotLogged, std::min(replica.high_watermark, to),
                             kNotLogged},
         "records", fields[0], to, from);
}

void LoggedEvents::on_log_start(const Fields& fields) {
    replicas_[fields[0]].log_start = std::atoll(fields[1].c_str());
}

/// The event also covers the later segments that the broker deletes at the same time.
void LoggedEvents::on_undated_segment(const Fields& fields) {
    const std::int64_t base = std::atoll(fields[1].c_str()), end = replicas_[fields[0]].log_start;
    if (end <= base) return;
    emit(model::SegmentDeleted{node_, "", base, end, std::atoll(fields[2].c_str()), 0, kNotLogged,
                               model::RetentionReason::kTime},
         "records", fields[0], base, end);
}

void LoggedEvents::on_fencing(const Fields& fields) {
    const model::BrokerFencingChanged fenced{
        node_, kNotLogged,        kNotLogged,  std::atoi(fields[0].c_str()), kNotLogged, true,
        false, "session_expired", std::nullopt};
    emit(fenced);
}

void LoggedEvents::on_coordinator(const Fields& fields) {
    if (!fields[0].starts_with("__consumer_offsets-")) return;
    const model::CoordinatorLoaded loaded{fields[0], std::atoi(fields[1].c_str()), kNotLogged,
                                          kNotLogged, kNotLogged};
    // The first coordinator has no group to load.
    if (loaded.coordinator_epoch > 0) emit(loaded);
}

void LoggedEvents::on_member_timeout(const Fields& fields) {
    emit(model::GroupMemberRemoved{fields[0], fields[1], kNotLogged,
                                   model::MemberRemoval::kSessionExpired},
         "group", fields[0], kNotLogged, 0);
}

void LoggedEvents::on_transaction_timeout(const Fields& fields) {
    const model::TransactionStateChanged aborted{
        fields[0],  kNotLogged, kNotLogged,
        kNotLogged, "Ongoing",  "CompleteAbort",
        "",         kNotLogged, model::kTransactionTimeoutReason,
        kNotLogged};
    emit(aborted);
}

void LoggedEvents::on_registered(const Fields& fields) {
    emit(model::BrokerRegistered{node_, incarnation_, std::nullopt, std::atoll(fields[0].c_str())});
}

void LoggedEvents::on_registration_failed(const Fields& fields) {
    emit(model::BrokerRegistrationFailed{node_, incarnation_, fields[0]});
}

void LoggedEvents::on_registration_accepted(const Fields& fields) {
    emit(model::BrokerRegistrationAccepted{
        node_, kNotLogged, kNotLogged, std::atoi(fields[0].c_str()), std::atoll(fields[2].c_str()),
        fields[1], std::nullopt, true});
}

void LoggedEvents::on_failed_directory(const Fields& fields) {
    // The start of the path belongs to this machine, and must stay out of the trace.
    const std::string path = fields[0].substr(std::min(fields[0].rfind('/'), fields[0].size()));
    emit(model::LogDirectoryFailed{node_, path, "access", "io"});
}

/// The exception follows the message on a line of its own.
void LoggedEvents::note_fatal_error(std::string_view line) {
    if (follows_failed_start_) {
        has_duplicate_logs_ = line.find(": Duplicate log directories") != line.npos;
        has_corrupt_record_ = line.find(".CorruptRecordException: ") != line.npos;
    }
    follows_failed_start_ = line.find("fatal fault: Error starting LogManager") != line.npos;
}

model::NodeFailed LoggedEvents::failure_of_exit(int status) {
    model::NodeFailed failed{node_, fmt::format("exit status {}", status)};
    failed.has_duplicate_logs = std::exchange(has_duplicate_logs_, false);
    failed.has_corrupt_record = std::exchange(has_corrupt_record_, false);
    if (failed.has_duplicate_logs) failed.why = "one log in two directories";
    if (failed.has_corrupt_record) failed.why = "a corrupt record in a log at the start";
    return failed;
}

}  // namespace assize::scenarios::real
