#include "scenarios/run/history_file.h"

#include <fmt/compile.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>
#include <iterator>

#include "scenarios/run/final_read.h"
#include "sim/trace_line.h"

namespace assize::scenarios {

HistoryRecorder::HistoryRecorder(sim::Trace& trace, std::size_t sends_max)
    : trace_(trace), sends_max_(sends_max) {
    trace_.subscribe(*this);
}

HistoryRecorder::~HistoryRecorder() {
    trace_.unsubscribe(*this);
}

void HistoryRecorder::on_event(const sim::Event& event) {
    if (!is_whole()) return;
    if (!recent_.empty() && recent_.back().first.at != event.at) spool_recent();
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

/// The trace can deliver a series of similar events (a "run") in one call. Returns true if the
/// recorder accepts this series in that form. It accepts a series that starts new sends with a
/// known partition. It also accepts a series that ends all sends of such an earlier series.
bool HistoryRecorder::takes_run(const sim::Event& run) {
    if (!is_whole()) return true;
    const auto& open = client_of(run).sends;
    if (const auto* invoked = run.as<model::SendInvoked>()) {
        const auto last = open.rbegin();
        return invoked->partition &&
               (open.empty() ||
                std::cmp_less_equal(last->second.count, invoked->send - last->first));
    }
    const auto* ended = run.as<model::SendEnded>();
    const auto sends = ended ? open.find(ended->send) : open.end();
    return sends != open.end() && std::cmp_equal(sends->second.count, run.count);
}

// --- Recording.

void HistoryRecorder::on(const sim::Event& event, const model::SendInvoked& payload) {
    Client& client = client_of(event);
    split_run(client, payload.send);
    const Send send{keys_of_sends_.size(), std::string(payload.value),
                    static_cast<std::size_t>(event.count), payload.transaction};
    for (std::size_t i = 0; i < send.count; ++i) {
        processes_of_sends_.push_back(static_cast<std::uint32_t>(take_process(client)));
    }
    const std::string partition = payload.partition ? std::to_string(*payload.partition) : "?";
    keys_of_sends_.resize(send.index + send.count,
                          index_of_key(std::string(payload.topic).append("-").append(partition)));
    if (!payload.partition) sends_without_key_.emplace(send.value, send.index);
    add({event.at, 0, Type::kInvoke, Kind::kSend, send.index, std::nullopt, send.count},
        send.value);
    client.sends.insert_or_assign(client.sends.end(), payload.send, send);
}

void HistoryRecorder::on(const sim::Event& event, const model::SendEnded& payload) {
    Client& client = client_of(event);
    if (event.count == 1) split_run(client, payload.send);
    const auto open = client.sends.extract(payload.send);
    if (!open) return;
    Send& send = open.mapped();
    if (!payload.partition.empty()) {
        std::fill_n(&keys_of_sends_[send.index], send.count, index_of_key(payload.partition));
        const auto waiting = sends_without_key_.find(send.value);
        if (waiting != sends_without_key_.end() && waiting->second == send.index) {
            sends_without_key_.erase(waiting);
        }
    }
    send.offset = payload.offset;
    if (payload.outcome == model::SendOutcome::kOk && send.transaction) {
        return client.undecided[*send.transaction].push_back(send);
    }
    Type type = Type::kOk;
    if (payload.outcome == model::SendOutcome::kFail) type = Type::kFail;
    if (payload.outcome == model::SendOutcome::kInfo) type = Type::kInfo;
    end_send(event, client, send, type);
}

/// Forgets the sends of an earlier transaction with the same number, so their outcome remains
/// unknown. Numbers can repeat, because a new producer in the same process starts from 1 again.
void HistoryRecorder::on(const sim::Event& event, const model::TransactionBegan& payload) {
    client_of(event).undecided.erase(payload.transaction);
}

void HistoryRecorder::on(const sim::Event& event, const model::TransactionEnded& payload) {
    if (payload.outcome == model::TransactionOutcome::kUnknown) return;
    const bool committed = payload.commit && payload.outcome == model::TransactionOutcome::kDone;
    Client& client = client_of(event);
    const auto sends = client.undecided.extract(payload.transaction);
    if (!sends) return;
    for (const Send& send : sends.mapped()) {
        end_send(event, client, send, committed ? Type::kOk : Type::kFail);
    }
}

void HistoryRecorder::split_run(Client& client, std::int64_t send) {
    const auto next = client.sends.upper_bound(send);
    if (next == client.sends.begin() || std::prev(next)->second.count == 1) return;
    auto [number, single] = std::pair<std::int64_t, Send>(*std::prev(next));
    const std::int64_t end = number + static_cast<std::int64_t>(std::exchange(single.count, 1));
    if (send >= end) return;
    for (; number < end; ++number, ++single.index) {
        client.sends.insert_or_assign(next, number, single);
        sim::count_up(single.value);
    }
}

void HistoryRecorder::end_send(const sim::Event& event, Client& client, const Send& send,
                               Type type) {
    const auto offset = type == Type::kOk ? send.offset : std::nullopt;
    add({event.at, 0, type, Kind::kSend, send.index, offset, send.count}, send.value);
    // A Jepsen process is never reused after an operation with an unknown outcome.
    if (type == Type::kInfo) return;
    const std::uint32_t* processes = &processes_of_sends_[send.index];
    client.free_processes.insert(client.free_processes.end(), processes, processes + send.count);
}

void HistoryRecorder::on(const sim::Event& event, const model::ReaderAssigned& payload) {
    Reader& reader = reader_of(event);
    if (reader.assign && reader.at == event.at) {
        assigns_[*reader.assign].keys.emplace_back(payload.partition);
        return;
    }
    add_assign(event, reader, {.keys = {std::string(payload.partition)}});
}

void HistoryRecorder::on(const sim::Event& event, const model::RecordDelivered& payload) {
    Reader& reader = reader_of(event);
    if (!reader.poll) begin_poll(event, reader);
    const bool goes_on = polls_ended_[*reader.poll] && reader.at == event.at;
    if (!goes_on) {
        if (polls_ended_[*reader.poll]) begin_poll(event, reader);
        polls_ended_[*reader.poll] = true;
        reader.at = event.at;
        add({event.at, reader.process, Type::kOk, Kind::kPoll, *reader.poll});
    }
    std::string& records = records_of_polls_[*reader.poll][std::string(payload.partition)];
    records += fmt::format(FMT_COMPILE("{}[{},{}]"), records.empty() ? "" : ",", payload.offset,
                           sim::json_quoted(payload.value));
    // If the partition of the send was unknown, this delivery reveals it.
    const auto waiting = sends_without_key_.find(payload.value);
    if (waiting == sends_without_key_.end()) return;
    keys_of_sends_[waiting->second] = index_of_key(payload.partition);
    sends_without_key_.erase(waiting);
}

void HistoryRecorder::on(const sim::Event& event, const model::PartitionAssigned& payload) {
    Reader& reader = reader_of(event);
    assign_owned(event, reader, {std::string(payload.group), payload.generation})
        .emplace(payload.partition);
}

/// Jepsen has no seek operation, so a member that seeks backwards continues as a new process.
void HistoryRecorder::on(const sim::Event& event, const model::ConsumerPositionSet& payload) {
    if (payload.reason != model::PositionReason::kSeek || !payload.position_before) return;
    Reader& reader = reader_of(event);
    if (!reader.assign || payload.position_after >= *payload.position_before) return;
    Assign assign = assigns_[*reader.assign];
    if (assign.owned.empty()) return;
    reader = {.process = next_process_++};
    add_assign(event, reader, std::move(assign));
}

void HistoryRecorder::on(const sim::Event& event, const model::PartitionRevoked& payload) {
    Reader& reader = reader_of(event);
    assign_owned(event, reader, {std::string(payload.group), payload.generation})
        .erase(std::string(payload.partition));
}

/// Merges assignment changes at the same instant into one operation, unless records were delivered
/// between the changes. Returns the partitions of that operation, which the caller changes.
std::set<std::string>& HistoryRecorder::assign_owned(const sim::Event& event, Reader& reader,
                                                     Membership membership) {
    const bool is_polling = reader.poll && !polls_ended_[*reader.poll];
    if (!reader.assign || !is_polling || reader.at != event.at)
        add_assign(event, reader, reader.assign ? assigns_[*reader.assign] : Assign());
    Assign& assign = assigns_[*reader.assign];
    assign.keys.clear();
    assign.membership = std::move(membership);
    return assign.owned;
}

void HistoryRecorder::add_assign(const sim::Event& event, Reader& reader, Assign assign) {
    reader.assign = assigns_.size();
    reader.at = event.at;
    assigns_.push_back(std::move(assign));
    add({event.at, reader.process, Type::kInvoke, Kind::kAssign, *reader.assign});
    add({event.at, reader.process, Type::kOk, Kind::kAssign, *reader.assign});
    begin_poll(event, reader);
}

void HistoryRecorder::on(const sim::Event& event, const model::OffsetCommitBegan& payload) {
    Client& client = client_of(event);
    const Commit commit{
        fmt::format("{{{}:{}}}{}", sim::json_quoted(payload.partition), payload.offset,
                    fields_of({std::string(payload.group), payload.generation})),
        take_process(client)};
    add({event.at, commit.process, Type::kInvoke, Kind::kCommit}, commit.text);
    client.commits.insert_or_assign({payload.commit, std::string(payload.partition)}, commit);
}

void HistoryRecorder::on(const sim::Event& event, const model::OffsetCommitEnded& payload) {
    Client& client = client_of(event);
    const auto open = client.commits.extract({payload.commit, std::string(payload.partition)});
    if (!open) return;
    const Commit& commit = open.mapped();
    const Type type = payload.outcome == model::CommitOutcome::kOk     ? Type::kOk
                      : payload.outcome == model::CommitOutcome::kFail ? Type::kFail
                                                                       : Type::kInfo;
    add({event.at, commit.process, type, Kind::kCommit}, commit.text);
    if (type != Type::kInfo) client.free_processes.push_back(commit.process);
}

void HistoryRecorder::on_fault(const sim::Event& event, std::string f, std::string value) {
    add({event.at, 0, Type::kInfo, Kind::kNemesis, nemeses_.size()});
    nemeses_.push_back({std::move(f), std::move(value)});
}

std::uint32_t HistoryRecorder::index_of_key(std::string_view key) {
    if (const auto* found = sim::lookup(indexes_of_keys_, key)) return *found;
    keys_.push_back(sim::json_quoted(key));
    return indexes_of_keys_[std::string(key)] = static_cast<std::uint32_t>(keys_.size() - 1);
}

std::string_view HistoryRecorder::name_of(const sim::Event& event) const {
    return event.emitter ? trace_.name(event.emitter->process) : "";
}

HistoryRecorder::Client& HistoryRecorder::client_of(const sim::Event& event) {
    return sim::entry_named(clients_, name_of(event));
}

HistoryRecorder::Reader& HistoryRecorder::reader_of(const sim::Event& event) {
    const Incarnation incarnation{name_of(event),
                                  event.emitter ? event.emitter->incarnation.value() : 0};
    if (auto* found = sim::lookup(readers_, incarnation)) return *found;
    return readers_.emplace(incarnation, Reader{.process = next_process_++}).first->second;
}

void HistoryRecorder::begin_poll(const sim::Event& event, Reader& reader) {
    reader.poll = polls_ended_.size();
    polls_ended_.push_back(false);
    add({event.at, reader.process, Type::kInvoke, Kind::kPoll, *reader.poll});
}

std::int64_t HistoryRecorder::take_process(Client& client) {
    std::vector<std::int64_t>& free = client.free_processes;
    if (free.empty()) return next_process_++;
    const std::int64_t process = free.back();
    free.pop_back();
    return process;
}

void HistoryRecorder::add(const Operation& operation, std::string text) {
    recent_.emplace_back(operation, std::move(text));
}

void HistoryRecorder::spool_recent() {
    for (auto& [operation, text] : recent_) {
        if (operation.kind == Kind::kPoll && operation.type == Type::kOk) {
            for (const auto& [key, records] : records_of_polls_[operation.what]) {
                text += fmt::format("{}{}:[{}]", text.empty() ? "" : ",", sim::json_quoted(key),
                                    records);
            }
        }
        operation.text_bytes = text.size();
        spool_.append(&operation, sizeof operation);
        spool_.append(text.data(), text.size());
    }
    recent_.clear();
    records_of_polls_.clear();
}

// --- Writing.

void HistoryRecorder::write_lines(const std::function<void(std::string_view)>& write) {
    constexpr std::string_view kTypes[] = {"invoke", "ok", "fail", "info"};
    spool_recent();
    std::size_t index = 0;
    // A run can have two final reads, one for each isolation level. Jepsen's checks expect
    // read_committed, so in that case the read_uncommitted read is left out.
    const auto hidden = process_of(kCommittedReader) ? process_of(kFinalReader) : std::nullopt;
    Operation operation{sim::Instant::origin(), 0, Type::kInfo, Kind::kNemesis};
    for (std::uint64_t at = 0; at < spool_.size(); at += sizeof operation + operation.text_bytes) {
        std::memcpy(&operation, spool_.read(at, sizeof operation).data(), sizeof operation);
        const bool is_nemesis = operation.kind == Kind::kNemesis;
        const bool is_send = operation.kind == Kind::kSend;
        if (!is_nemesis && !is_send && operation.process == hidden) continue;
        if (operation.kind == Kind::kPoll && !polls_ended_[operation.what]) continue;
        std::string text(spool_.read(at + sizeof operation, operation.text_bytes));
        for (; operation.count > 0; --operation.count, ++operation.what) {
            if (is_send) operation.process = processes_of_sends_[operation.what];
            write(fmt::format(
                FMT_COMPILE("{{\"index\":{},\"time\":{},\"process\":{},\"type\":\"{}\",{}}}\n"),
                index++, operation.at.since_origin().nanoseconds(),
                is_nemesis ? "\"nemesis\"" : std::to_string(operation.process),
                kTypes[static_cast<std::size_t>(operation.type)], fields_of(operation, text)));
            if (is_send) sim::count_up(text);
            if (operation.offset) *operation.offset += 1;
        }
    }
}

std::optional<std::int64_t> HistoryRecorder::process_of(std::string_view consumer) const {
    for (const auto& [incarnation, reader] : readers_) {
        if (incarnation.first == consumer) return reader.process;
    }
    return std::nullopt;
}

std::string HistoryRecorder::fields_of(const Operation& operation, std::string_view text) const {
    switch (operation.kind) {
        case Kind::kSend: {
            std::string value = sim::json_quoted(text);
            if (operation.offset)
                value = fmt::format(FMT_COMPILE("[{},{}]"), *operation.offset, value);
            return fmt::format(FMT_COMPILE(R"("f":"send","value":[["send",{},{}]])"),
                               keys_[keys_of_sends_[operation.what]], value);
        }
        case Kind::kPoll:
            if (operation.type == Type::kInvoke) return R"("f":"poll","value":[["poll"]])";
            return fmt::format(R"("f":"poll","value":[["poll",{{{}}}]])", text);
        case Kind::kCommit: return fmt::format(R"("f":"commit","value":{})", text);
        case Kind::kNemesis:
            return fmt::format(R"("f":{},"value":{})", sim::json_quoted(nemeses_[operation.what].f),
                               sim::json_quoted(nemeses_[operation.what].value));
        case Kind::kAssign: break;
    }
    const Assign& assign = assigns_[operation.what];
    std::vector<std::string> keys;
    for (const std::string& key : assign.owned) keys.push_back(sim::json_quoted(key));
    for (const std::string& key : assign.keys) keys.push_back(sim::json_quoted(key));
    return fmt::format(R"("f":"assign","value":[{}]{})", fmt::join(keys, ","),
                       fields_of(assign.membership));
}

std::string HistoryRecorder::fields_of(const Membership& membership) {
    if (membership.group.empty()) return "";
    return fmt::format(R"(,"group":{},"generation":{})", sim::json_quoted(membership.group),
                       membership.generation);
}

}  // namespace assize::scenarios
