#include "scenarios/run/history_file.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

#include "scenarios/run/final_read.h"
#include "sim/trace_line.h"

namespace assize::scenarios {

namespace {

std::string list(const std::vector<std::string>& items) {
    return fmt::format("[{}]", fmt::join(items, ","));
}

}  // namespace

HistoryRecorder::HistoryRecorder(sim::Trace& trace) : trace_(trace) {
    trace_.subscribe(*this);
}

HistoryRecorder::~HistoryRecorder() {
    trace_.unsubscribe(*this);
}

void HistoryRecorder::on_event(const sim::Event& event) {
    if (const auto* invoked = event.as<model::SendInvoked>()) return on(event, *invoked);
    if (const auto* ended = event.as<model::SendEnded>()) return on(event, *ended);
    if (const auto* began = event.as<model::TransactionBegan>()) return on(event, *began);
    if (const auto* ended = event.as<model::TransactionEnded>()) return on(event, *ended);
    if (const auto* assigned = event.as<model::ReaderAssigned>()) return on(event, *assigned);
    if (const auto* delivered = event.as<model::RecordDelivered>()) return on(event, *delivered);
    if (const auto* assigned = event.as<model::PartitionAssigned>()) return on(event, *assigned);
    if (const auto* revoked = event.as<model::PartitionRevoked>()) return on(event, *revoked);
    if (const auto* set = event.as<model::ConsumerPositionSet>()) return on(event, *set);
    if (const auto* began = event.as<model::OffsetCommitBegan>()) return on(event, *began);
    if (const auto* ended = event.as<model::OffsetCommitEnded>()) return on(event, *ended);
    if (const auto* began = event.as<model::FaultBegan>()) {
        return on_fault(event, began->action, began->what);
    }
    if (const auto* ended = event.as<model::FaultEnded>()) {
        return on_fault(event, ended->action + "-end", ended->targets);
    }
}

// --- Recording.

void HistoryRecorder::on(const sim::Event& event, const model::SendInvoked& fact) {
    const std::string producer = name_of(event);
    const std::size_t send = sends_.size();
    const std::int64_t process = take_process(producer);
    sends_.push_back(
        {.producer = producer,
         .topic = std::string(fact.topic),
         .key = fact.partition ? fmt::format("{}-{}", fact.topic, *fact.partition) : "",
         .value = std::string(fact.value),
         .process = process,
         .transaction = fact.transaction});
    open_sends_[{producer, fact.send}] = send;
    sends_by_value_.emplace(fact.value, send);
    operations_.push_back({event.at, process, Type::kInvoke, Kind::kSend, send});
}

void HistoryRecorder::on(const sim::Event& event, const model::SendEnded& fact) {
    const auto found = open_sends_.find({name_of(event), fact.send});
    if (found == open_sends_.end()) return;
    const std::size_t number = found->second;
    open_sends_.erase(found);
    Send& send = sends_[number];
    if (!fact.partition.empty()) send.key = fact.partition;
    send.offset = fact.offset;
    if (fact.outcome == model::SendOutcome::kOk && send.transaction) {
        undecided_sends_[{send.producer, *send.transaction}].push_back(number);
        return;
    }
    Type type = Type::kOk;
    if (fact.outcome == model::SendOutcome::kFail) type = Type::kFail;
    if (fact.outcome == model::SendOutcome::kInfo) type = Type::kInfo;
    end_send(event, number, type);
}

/// A new producer of the same process counts its transactions from 1 again. The outcome of those
/// with the same number remains unknown.
void HistoryRecorder::on(const sim::Event& event, const model::TransactionBegan& fact) {
    undecided_sends_.erase({name_of(event), fact.transaction});
}

void HistoryRecorder::on(const sim::Event& event, const model::TransactionEnded& fact) {
    if (fact.outcome == model::TransactionOutcome::kUnknown) return;
    const bool committed = fact.commit && fact.outcome == model::TransactionOutcome::kDone;
    const auto sends = undecided_sends_.extract({name_of(event), fact.transaction});
    if (!sends) return;
    for (const std::size_t send : sends.mapped()) {
        end_send(event, send, committed ? Type::kOk : Type::kFail);
    }
}

void HistoryRecorder::end_send(const sim::Event& event, std::size_t number, Type type) {
    const Send& send = sends_[number];
    operations_.push_back({event.at, send.process, type, Kind::kSend, number});
    // A Jepsen process with an unknown outcome is never used again.
    if (type != Type::kInfo) free_processes_[send.producer].push_back(send.process);
}

void HistoryRecorder::on(const sim::Event& event, const model::ReaderAssigned& fact) {
    Reader& reader = reader_of(event);
    if (reader.assign && reader.at == event.at) {
        assigns_[*reader.assign].keys.emplace_back(fact.partition);
        return;
    }
    reader.assign = assigns_.size();
    reader.at = event.at;
    assigns_.push_back({.keys = {std::string(fact.partition)}});
    operations_.push_back({event.at, reader.process, Type::kInvoke, Kind::kAssign, *reader.assign});
    operations_.push_back({event.at, reader.process, Type::kOk, Kind::kAssign, *reader.assign});
    begin_poll(event, reader);
}

void HistoryRecorder::on(const sim::Event& event, const model::RecordDelivered& fact) {
    Reader& reader = reader_of(event);
    if (!reader.poll) begin_poll(event, reader);
    const bool goes_on = polls_[*reader.poll].ended && reader.at == event.at;
    if (!goes_on) {
        if (polls_[*reader.poll].ended) begin_poll(event, reader);
        polls_[*reader.poll].ended = true;
        reader.at = event.at;
        operations_.push_back({event.at, reader.process, Type::kOk, Kind::kPoll, *reader.poll});
    }
    polls_[*reader.poll].messages[std::string(fact.partition)].push_back(
        {fact.offset, std::string(fact.value)});
    // If the partition of a send is not known, the delivery of its record shows it.
    const auto send = sends_by_value_.find(fact.value);
    if (send != sends_by_value_.end() && sends_[send->second].key.empty()) {
        sends_[send->second].key = fact.partition;
    }
}

void HistoryRecorder::on(const sim::Event& event, const model::PartitionAssigned& fact) {
    Reader& reader = reader_of(event);
    reader.owned.emplace(fact.partition);
    assign_owned(event, reader, {std::string(fact.group), fact.generation});
}

/// Jepsen has no seek. A member that reads its records again continues as a new process.
void HistoryRecorder::on(const sim::Event& event, const model::ConsumerPositionSet& fact) {
    if (fact.reason != model::PositionReason::kSeek || !fact.position_before) return;
    Reader& reader = reader_of(event);
    if (reader.owned.empty() || fact.position_after >= *fact.position_before) return;
    Membership membership = assigns_[*reader.assign].membership;
    reader = {.process = next_process_++, .owned = std::move(reader.owned)};
    assign_owned(event, reader, std::move(membership));
}

void HistoryRecorder::on(const sim::Event& event, const model::PartitionRevoked& fact) {
    Reader& reader = reader_of(event);
    reader.owned.erase(std::string(fact.partition));
    assign_owned(event, reader, {std::string(fact.group), fact.generation});
}

/// Merges several changes at the same time into one operation, unless records came in between.
void HistoryRecorder::assign_owned(const sim::Event& event, Reader& reader, Membership membership) {
    const std::vector<std::string> keys(reader.owned.begin(), reader.owned.end());
    const bool is_polling = reader.poll && !polls_[*reader.poll].ended;
    if (reader.assign && is_polling && reader.at == event.at) {
        assigns_[*reader.assign] = {keys, std::move(membership)};
        return;
    }
    reader.assign = assigns_.size();
    reader.at = event.at;
    assigns_.push_back({keys, std::move(membership)});
    operations_.push_back({event.at, reader.process, Type::kInvoke, Kind::kAssign, *reader.assign});
    operations_.push_back({event.at, reader.process, Type::kOk, Kind::kAssign, *reader.assign});
    begin_poll(event, reader);
}

void HistoryRecorder::on(const sim::Event& event, const model::OffsetCommitBegan& fact) {
    const std::string consumer = name_of(event);
    const std::int64_t process = take_process(consumer);
    open_commits_[{consumer, fact.commit, std::string(fact.partition)}] = commits_.size();
    operations_.push_back({event.at, process, Type::kInvoke, Kind::kCommit, commits_.size()});
    commits_.push_back({.key = std::string(fact.partition),
                        .offset = fact.offset,
                        .membership = {std::string(fact.group), fact.generation},
                        .consumer = consumer,
                        .process = process});
}

void HistoryRecorder::on(const sim::Event& event, const model::OffsetCommitEnded& fact) {
    const auto found =
        open_commits_.find({name_of(event), fact.commit, std::string(fact.partition)});
    if (found == open_commits_.end()) return;
    const Commit& commit = commits_[found->second];
    const Type type = fact.outcome == model::CommitOutcome::kOk     ? Type::kOk
                      : fact.outcome == model::CommitOutcome::kFail ? Type::kFail
                                                                    : Type::kInfo;
    operations_.push_back({event.at, commit.process, type, Kind::kCommit, found->second});
    if (type != Type::kInfo) free_processes_[commit.consumer].push_back(commit.process);
    open_commits_.erase(found);
}

void HistoryRecorder::on_fault(const sim::Event& event, std::string f, std::string value) {
    operations_.push_back({event.at, 0, Type::kInfo, Kind::kNemesis, nemeses_.size()});
    nemeses_.push_back({std::move(f), std::move(value)});
}

std::string HistoryRecorder::name_of(const sim::Event& event) const {
    return event.emitter ? std::string(trace_.name(event.emitter->process)) : std::string();
}

HistoryRecorder::Reader& HistoryRecorder::reader_of(const sim::Event& event) {
    const Incarnation incarnation{name_of(event),
                                  event.emitter ? event.emitter->incarnation.value() : 0};
    const auto found = readers_.find(incarnation);
    if (found != readers_.end()) return found->second;
    return readers_.emplace(incarnation, Reader{.process = next_process_++}).first->second;
}

void HistoryRecorder::begin_poll(const sim::Event& event, Reader& reader) {
    reader.poll = polls_.size();
    polls_.emplace_back();
    operations_.push_back({event.at, reader.process, Type::kInvoke, Kind::kPoll, *reader.poll});
}

std::int64_t HistoryRecorder::take_process(const std::string& producer) {
    std::vector<std::int64_t>& free = free_processes_[producer];
    if (free.empty()) return next_process_++;
    const std::int64_t process = free.back();
    free.pop_back();
    return process;
}

// --- Writing.

std::string HistoryRecorder::to_json_lines() const {
    constexpr std::string_view kTypes[] = {"invoke", "ok", "fail", "info"};
    constexpr std::string_view kKinds[] = {"send", "poll", "assign", "commit"};
    fmt::memory_buffer out;
    std::size_t index = 0;
    // Jepsen's checks expect read_committed: with transactions only that final read counts.
    const auto hidden = process_of(kCommittedReader) ? process_of(kFinalReader) : std::nullopt;
    for (const Operation& operation : operations_) {
        if (operation.kind != Kind::kNemesis && operation.process == hidden) continue;
        if (operation.kind == Kind::kPoll && !polls_[operation.what].ended) continue;
        const bool is_nemesis = operation.kind == Kind::kNemesis;
        fmt::format_to(
            std::back_inserter(out),
            R"({{"index":{},"time":{},"process":{},"type":"{}","f":{},"value":{}{}}})"
            "\n",
            index++, operation.at.since_origin().nanoseconds(),
            is_nemesis ? "\"nemesis\"" : std::to_string(operation.process),
            kTypes[static_cast<std::size_t>(operation.type)],
            is_nemesis ? sim::json_quoted(nemeses_[operation.what].f)
                       : fmt::format("\"{}\"", kKinds[static_cast<std::size_t>(operation.kind)]),
            value_of(operation), membership_of(operation));
    }
    return fmt::to_string(out);
}

std::optional<std::int64_t> HistoryRecorder::process_of(std::string_view consumer) const {
    for (const auto& [incarnation, reader] : readers_) {
        if (incarnation.first == consumer) return reader.process;
    }
    return std::nullopt;
}

std::string HistoryRecorder::membership_of(const Operation& operation) const {
    const Membership* membership = nullptr;
    if (operation.kind == Kind::kAssign) membership = &assigns_[operation.what].membership;
    if (operation.kind == Kind::kCommit) membership = &commits_[operation.what].membership;
    if (!membership || membership->group.empty()) return "";
    return fmt::format(R"(,"group":{},"generation":{})", sim::json_quoted(membership->group),
                       membership->generation);
}

std::string HistoryRecorder::value_of(const Operation& operation) const {
    const bool invoked = operation.type == Type::kInvoke;
    switch (operation.kind) {
        case Kind::kSend: return value_of(sends_[operation.what], operation.type == Type::kOk);
        case Kind::kPoll: return value_of(polls_[operation.what], !invoked);
        case Kind::kNemesis: return sim::json_quoted(nemeses_[operation.what].value);
        case Kind::kCommit: {
            const Commit& commit = commits_[operation.what];
            return fmt::format("{{{}:{}}}", sim::json_quoted(commit.key), commit.offset);
        }
        case Kind::kAssign: break;
    }
    std::vector<std::string> keys;
    for (const std::string& key : assigns_[operation.what].keys)
        keys.push_back(sim::json_quoted(key));
    return list(keys);
}

std::string HistoryRecorder::value_of(const Send& send, bool with_offset) const {
    const std::string key = sim::json_quoted(send.key.empty() ? send.topic + "-?" : send.key);
    const std::string value = sim::json_quoted(send.value);
    if (!with_offset || !send.offset) return fmt::format(R"([["send",{},{}]])", key, value);
    return fmt::format(R"([["send",{},[{},{}]]])", key, *send.offset, value);
}

std::string HistoryRecorder::value_of(const Poll& poll, bool ended) const {
    if (!ended) return R"([["poll"]])";
    std::vector<std::string> keys;
    for (const auto& [key, messages] : poll.messages) {
        std::vector<std::string> pairs;
        for (const Message& message : messages) {
            pairs.push_back(
                fmt::format("[{},{}]", message.offset, sim::json_quoted(message.value)));
        }
        keys.push_back(fmt::format("{}:{}", sim::json_quoted(key), list(pairs)));
    }
    return fmt::format(R"([["poll",{{{}}}]])", fmt::join(keys, ","));
}

}  // namespace assize::scenarios
