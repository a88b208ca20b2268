#include "checkers/app/reading_account.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/core/witness.h"
#include "model/events.h"

namespace assize::checkers::app {

namespace {

/// A reader no longer counts as looping if it has not returned to an earlier offset for this long.
constexpr sim::Duration kRepeatPause = sim::Duration::seconds(10);
/// Kafka Streams commits every 30 s, which is the longest default interval of the usual clients.
constexpr sim::Duration kOrdinaryCommitPause = sim::Duration::seconds(35);
/// Clients take turns among their partitions. A client that gets new records of one partition this
/// often is therefore not too busy to fetch from another partition.
constexpr std::size_t kTurnsOfNeglect = 10;

std::pair<std::int32_t, std::string> joiner_of(const RequestOrigin& origin) {
    return {origin.copy, origin.copy > 0 ? "" : origin.client};
}

}  // namespace

// --- Requests and responses.

void ReadingAccount::on_fetched(const RequestOrigin& origin, const FetchedRange& fetched,
                                Moment now) {
    Reader& reader = partitions_[fetched.partition].readers[{origin.copy, origin.client}];
    if (reader.origin.socket != origin.socket) reader.went_back.reset();
    reader.origin = origin;
    reader.reads_committed = fetched.reads_committed;
    reader.position = fetched.to;
    if (fetched.from == fetched.to) return;
    reader.counted.add(origin.socket, {fetched.from, fetched.to});
    reader.fetched.add({fetched.from, fetched.to});
    if (fetched.after_last_record > 0) reader.after_last_record = fetched.after_last_record;
    if (fetched.from < std::exchange(reader.last_end, fetched.to)) {
        if (reader.went_back == fetched.from) {
            reader.repeated = now;
        } else {
            reader.went_back = reader.reached = fetched.from;
        }
    }
    if (fetched.to > reader.reached) {
        reader.advanced = now;
        reader.advances.push_back(now.at);
        if (reader.advances.size() > kTurnsOfNeglect) reader.advances.pop_front();
    }
    if (fetched.to > reader.highest) progress_.on_progress(now.at, origin.copy);
    reader.reached = std::max(reader.reached, fetched.to);
    reader.highest = std::max(reader.highest, fetched.to);
}

void ReadingAccount::on_request(const RequestOrigin& origin, const std::string& group,
                                const std::string& member, sim::Instant now) {
    Group& known = groups_.try_emplace(group, Group{{group}, origin, {now}}).first->second;
    known.origin = origin;
    known.copies.insert(origin.copy);
    if (!member.empty()) known.members.insert_or_assign(member, origin);
    groups_of_[{origin.copy, origin.client}].insert(group);
}

void ReadingAccount::on_membership(const RequestOrigin& origin, const std::string& name,
                                   Wish wish) {
    Group* group = real_group(name);
    // A tool may remove other members from a group that it has never joined.
    if (!group || (wish == Wish::kLeave && !group->joiners.contains(joiner_of(origin)))) return;
    Joiner& joiner = group->joiners[joiner_of(origin)];
    joiner = {origin, wish, joiner.seen};
}

void ReadingAccount::on_copy_ended(std::int32_t copy) {
    for (auto& [name, group] : groups_) group.joiners.erase({copy, ""});
}

void ReadingAccount::on_transactional_write(std::int32_t copy, const std::string& partition,
                                            sim::Instant now) {
    Writes& writes = transactional_writes_[copy];
    writes.last = now;
    writes.partitions.insert(partition);
}

// --- Events of brokers.

ReadingAccount::Group* ReadingAccount::real_group(std::string_view name) {
    const auto found = groups_.find(name);
    return found == groups_.end() ? nullptr : &found->second;
}

void ReadingAccount::on_event(const sim::Event& event, const sim::Trace& trace) {
    const Moment now{event.at, event.id};
    Group* group = nullptr;
    const auto of_real = [&](const auto* payload) {
        return payload && (group = real_group(payload->group)) ? payload : nullptr;
    };
    if (const auto* changed = of_real(event.as<model::GroupStateChanged>())) {
        RealGroup& summary = group->summary;
        summary.members = changed->members;
        progress_.on_group_changed();
        summary.max_members = std::max(summary.max_members, summary.members);
        summary.rebalances += changed->to == "Stable" && changed->from != "Stable" ? 1 : 0;
    } else if (const auto* left = of_real(event.as<model::GroupMemberRemoved>())) {
        const auto member = group->members.extract(std::string(left->member));
        if (Joiner* joiner =
                member ? sim::lookup(group->joiners, joiner_of(member.mapped())) : nullptr)
            joiner->seen.event = event.id;
    } else if (const auto* commit = of_real(event.as<model::OffsetCommitted>())) {
        const std::string partition(commit->partition);
        // Decide whether the group's own consumers made the commit. A commit without a member id
        // normally comes from an admin tool. But if the group has never had a member, its consumers
        // use manual assignment, and their commits have no member id either.
        const bool is_own = commit->member.empty() ? group->summary.max_members == 0 &&
                                                         !readers_of(*group, partition).empty()
                                                   : group->members.contains(commit->member);
        on_commit(*group, partition, commit->offset,
                  is_own ? CommitBy::kConsumer : CommitBy::kOthers, now);
    } else if (const auto* pending = of_real(event.as<model::OffsetPending>())) {
        group->commits_in_transactions = true;
        group->pending[pending->producer_id][std::string(pending->partition)] = pending->offset;
    } else if (const auto* decided = of_real(event.as<model::PendingOffsetsDecided>())) {
        const auto offsets = group->pending.extract(decided->producer_id);
        if (!offsets || !decided->commit) return;
        for (const auto& [partition, offset] : offsets.mapped()) {
            on_commit(*group, partition, offset, CommitBy::kTransaction, now);
        }
    } else if (const auto* removed = of_real(event.as<model::CommittedOffsetRemoved>())) {
        group->summary.committed.erase(std::string(removed->partition));
        group->highest.erase(std::string(removed->partition));
    } else {
        on_log_event(event, trace);
    }
}

void ReadingAccount::on_log_event(const sim::Event& event, const sim::Trace& trace) {
    const auto has_no_records = [&](std::int64_t begin, std::int64_t end) {
        const auto name = partition_of(event);
        if (!name || trace.name(*name).starts_with("__")) return;
        partitions_[std::string(trace.name(*name))].no_records.add({begin, end});
    };
    if (const auto* batch = event.as<model::BatchAppended>()) {
        if (batch->control) has_no_records(batch->base, batch->end);
    } else if (const auto* cleaned = event.as<model::LogCleaned>()) {
        has_no_records(cleaned->base, cleaned->end);
    } else if (const auto* moved = event.as<model::LogStartMoved>()) {
        has_no_records(0, moved->to);
    } else if (const auto* created = event.as<model::TopicCreated>()) {
        // Forget the state of any deleted topic that had the same name.
        std::erase_if(partitions_,
                      [&](const auto& each) { return topic_of(each.first) == created->topic; });
    }
}

void ReadingAccount::on_polled(const ObservedCluster& cluster, sim::Instant now) {
    for (const TopicStatus& topic : cluster.topics) {
        for (const PartitionStatus& each : topic.partitions) {
            if (each.log_start <= model::Offset(0)) continue;
            partitions_[fmt::format("{}-{}", topic.name, each.index)].no_records.add(
                {0, each.log_start->value()});
        }
    }
    for (const auto& [copy, writes] : transactional_writes_) {
        for (const std::string& name : writes.partitions)
            partitions_[name].has_unknown_markers = true;
    }
    for (const GroupStatus& status : cluster.groups) {
        Group* group = real_group(status.name);
        if (!group) continue;
        for (const GroupOffset& each : status.offsets) {
            const std::int64_t offset = each.committed.value();
            const std::string partition = to_string(each.partition);
            if (std::exchange(group->summary.committed[partition], offset) < offset)
                group->advanced = group->moved[partition] = {now};
        }
    }
}

void ReadingAccount::on_commit(Group& group, const std::string& partition, std::int64_t offset,
                               CommitBy by, Moment now) {
    if (offset < 0) return;
    const auto [committed, is_first] = group.summary.committed.try_emplace(partition, offset);
    std::int64_t from = std::min(std::exchange(committed->second, offset), model::kLargestOffset);
    // A commit beyond all possible offsets still skips records, so limit it instead of ignoring it.
    offset = std::min(offset, model::kLargestOffset);
    if (from != offset) group.moved[partition] = now;
    if (by == CommitBy::kOthers) return;
    // In a group without members, an admin client may have made the commit.
    if (group.summary.max_members > 0) {
        PassedOffsets& passed = partitions_[partition].passed[group.summary.group];
        if (is_first) passed.first_commit = offset;
        passed.after_first.add({from, offset});
    }
    if (is_first) {
        for (const Reader* reader : readers_of(group, partition)) {
            const auto& ranges = reader->fetched.ends();
            if (!ranges.empty()) from = std::min(from, ranges.begin()->first);
        }
        sim::Ranges before;
        before.add({0, from});
        group.summary.before_start += before.without(partitions_[partition].no_records).count();
    }
    if (offset <= from) return;
    sim::Ranges offsets;
    offsets.add({from, offset});
    offsets = not_fetched(group, partition, offsets).without(partitions_[partition].no_records);
    for (const auto& [begin, end] : offsets.ends()) group.unfetched[partition].add({begin, end});

    // If an application instance writes in transactions, it should also commit its offsets in these
    // transactions. Count the commits that it makes outside of them. Do not count a consumer that
    // reads the transactions' output, or a Kafka Connect sink, because neither takes part in the
    // transactions.
    const Writes& writes = transactional_writes_[group.origin.copy];
    const bool is_beside = by == CommitBy::kConsumer && writes.last > group.advanced.at &&
                           !writes.partitions.contains(partition) &&
                           !group.summary.group.starts_with("connect-");
    group.commits_beside += is_beside ? 1 : 0;
    group.advanced = now;
    std::int64_t& highest = group.highest[partition];
    if (offset <= highest) return;
    highest = offset;
    progress_.on_progress(now.at, group.origin.copy);
}

/// Returns the readers of a partition that may belong to the group. A Fetch request names no group,
/// so this includes every client of the group's programs that is not known to be in another group.
/// If none of these reads the partition, other programs may fetch for the group, as in Spark.
std::vector<const ReadingAccount::Reader*> ReadingAccount::readers_of(
    const Group& group, const std::string& partition) const {
    std::vector<const Reader*> own, others;
    for (const auto& [client, reader] : sim::value_or_empty(partitions_, partition).readers) {
        const auto* named = sim::lookup(groups_of_, client);
        if (named && !named->contains(group.summary.group)) continue;
        (group.copies.contains(client.first) ? own : others).push_back(&reader);
    }
    const auto has_read = [](const Reader* each) { return each->highest > 0; };
    if (std::ranges::none_of(own, has_read)) own.insert(own.end(), others.begin(), others.end());
    return own;
}

sim::Ranges ReadingAccount::not_fetched(const Group& group, const std::string& partition,
                                        sim::Ranges offsets) const {
    for (const Reader* reader : readers_of(group, partition)) {
        offsets = offsets.without(reader->fetched);
    }
    return offsets;
}

// --- Unfinished work.

std::vector<UnfinishedWork> ReadingAccount::observe(const ObservedCluster& cluster,
                                                    sim::Instant now) {
    std::vector<UnfinishedWork> all;
    for (const auto& [name, partition] : partitions_) {
        for (const auto& [client, reader] : partition.readers) {
            if (!reader.repeated || !reader.went_back) continue;
            if (now - reader.repeated->at > kRepeatPause) continue;
            all.push_back(
                {.kind = "stuck_fetches",
                 .what = fmt::format("fetches {}@{} again and again", name, *reader.went_back),
                 .key = fmt::format("loop {} {}", reader.origin.socket, name),
                 .origin = reader.origin,
                 .advanced = reader.advanced,
                 .witness = {{reader.repeated->event, "the same records again"}}});
        }
    }
    for (const GroupStatus& status : cluster.groups) {
        Group* group = real_group(status.name);
        if (!group) continue;
        group->summary.members = std::ssize(status.members);
        group->summary.max_members = std::max(group->summary.max_members, group->summary.members);
        group->summary.lag = 0;
        for (const GroupOffset& each : status.offsets) {
            group->summary.lag += std::max<std::int64_t>(0, each.lag.value_or(0));
        }
        for (const MemberStatus& member : status.members) {
            if (auto work = work_of(*group, member, cluster)) all.push_back(std::move(*work));
        }
        for (UnfinishedWork& work : absent_members(*group, status, now))
            all.push_back(std::move(work));
        if (auto work = missing_owner(*group, status, cluster)) all.push_back(std::move(*work));
        measure_commit_pause(*group, status, now);
    }
    return all;
}

bool ReadingAccount::is_held(const GroupStatus& status) const {
    const Group* group = sim::lookup(groups_, status.name);
    const auto is_dead = [&](const MemberStatus& member) {
        const RequestOrigin* origin = sim::lookup(group->members, member.id);
        return origin && progress_.has_left(*origin);
    };
    return group &&
           (status.state == "PreparingRebalance" || std::ranges::any_of(status.members, is_dead));
}

/// A library fetches ahead, so only the commits show that the application itself is held up.
void ReadingAccount::measure_commit_pause(Group& group, const GroupStatus& status,
                                          sim::Instant now) const {
    const auto has_uncommitted = [&](const model::TopicPartition& partition) {
        const std::string name = to_string(partition);
        return std::ranges::any_of(readers_of(group, name), [&](const Reader* reader) {
            const auto& fetched = reader->fetched.ends();
            if (fetched.empty() || !group.joiners.contains(joiner_of(reader->origin))) return false;
            const auto from = sim::value_or(group.summary.committed, name, fetched.begin()->first);
            return from < reader->after_last_record;
        });
    };
    const auto is_behind = [&](const MemberStatus& member) {
        return std::ranges::any_of(member.assignment, has_uncommitted);
    };
    if (status.state != "Stable" || std::ranges::none_of(status.members, is_behind))
        return group.uncommitted_since.reset();
    group.uncommitted_since = std::max(group.uncommitted_since.value_or(now), group.advanced.at);
    group.longest_commit_pause =
        std::max(group.longest_commit_pause, now - *group.uncommitted_since);
}

bool ReadingAccount::has_records(const std::string& partition, std::int64_t from,
                                 std::int64_t end) const {
    sim::Ranges offsets;
    offsets.add({from, end});
    const auto known = partitions_.find(partition);
    return (known == partitions_.end() ? offsets : offsets.without(known->second.no_records))
               .count() > 0;
}

/// Returns work for each client that must join the group again. A client that the group has removed
/// must do so. A client that left by itself may have unsubscribed on purpose. It must return only
/// if it left records behind in an empty group, and it is in doubt if it left after a fault.
std::vector<UnfinishedWork> ReadingAccount::absent_members(Group& group, const GroupStatus& status,
                                                           sim::Instant now) const {
    for (const MemberStatus& member : status.members) {
        const auto known = group.members.find(member.id);
        if (known == group.members.end()) continue;
        const auto joiner = group.joiners.find(joiner_of(known->second));
        if (joiner != group.joiners.end()) joiner->second.seen = {now};
    }
    const bool is_abandoned =
        status.members.empty() && std::ranges::any_of(status.offsets, [&](const GroupOffset& each) {
            const std::int64_t from = each.committed.value();
            return has_records(to_string(each.partition), from, from + each.lag.value_or(0));
        });
    std::vector<UnfinishedWork> all;
    for (const auto& [client, joiner] : group.joiners) {
        const bool has_left = joiner.wish == Wish::kLeave;
        if (joiner.seen.at == now || (has_left && !is_abandoned && !progress_.has_seen_fault()))
            continue;
        all.push_back(
            {.kind = "absent_members",
             .what = fmt::format("{} group {}, and did not join it again",
                                 has_left ? "left" : "dropped out of", status.name),
             .key = fmt::format("absent {} {} {}", client.first, client.second, status.name),
             .origin = joiner.origin,
             .advanced = joiner.seen,
             .is_certain = !has_left || (is_abandoned && client.first > 0),
             .is_awaited = true});
    }
    return all;
}

/// Returns work for the first subscribed partition that has no owner in a stable group. If the
/// partition never had an owner, it may be new, and clients need minutes to notice a new partition.
std::optional<UnfinishedWork> ReadingAccount::missing_owner(Group& group, const GroupStatus& status,
                                                            const ObservedCluster& cluster) const {
    if (status.state != "Stable") return std::nullopt;
    std::set<std::string> owned, topics;
    for (const MemberStatus& member : status.members) {
        for (const model::TopicPartition& each : member.assignment) owned.insert(to_string(each));
        if (group.members.contains(member.id))
            topics.insert(member.topics.begin(), member.topics.end());
    }
    group.owned.insert(owned.begin(), owned.end());
    for (const std::string& topic : topics) {
        for (const PartitionStatus& each : partitions_in(cluster.topics, topic)) {
            const std::string name = fmt::format("{}-{}", topic, each.index);
            const bool was_owned = group.owned.contains(name);
            if (owned.contains(name) || (!was_owned && each.log_start == each.high_watermark))
                continue;
            UnfinishedWork work{
                .kind = "unowned_partitions",
                .what = fmt::format("is in the stable group {}, in which {} has no owner",
                                    status.name, name),
                .key = fmt::format("unowned {} {}", status.name, name),
                .origin = group.origin,
                .advanced = group.advanced,
                .is_certain = was_owned,
                .is_awaited = was_owned};
            if (status.protocol == "classic")
                work.responsible.evidence =
                    "a client computed the assignment, with an assignor of the library or of the "
                    "application";
            return work;
        }
    }
    return std::nullopt;
}

/// Returns the unfinished work of a group member. A partition is skipped if it has neither a fetch
/// nor a commit. The member's position in such a partition is unknown, and may be the end of the
/// log.
std::optional<UnfinishedWork> ReadingAccount::work_of(const Group& group,
                                                      const MemberStatus& member,
                                                      const ObservedCluster& cluster) const {
    const auto known = group.members.find(member.id);
    if (known == group.members.end()) return std::nullopt;
    const RequestOrigin& origin = known->second;
    const std::string& id = group.summary.group;
    UnfinishedWork work{.kind = "stuck_members",
                        .what = {},
                        .key = fmt::format("member {} {} {}", origin.copy, origin.client, id),
                        .origin = origin,
                        .advanced = group.advanced};
    for (const model::TopicPartition& assigned : member.assignment) {
        const std::string name = to_string(assigned);
        const auto committed = group.summary.committed.find(name);
        std::int64_t position = committed == group.summary.committed.end() ? -1 : committed->second;
        bool reads_committed = true;
        for (const Reader* reader : readers_of(group, name)) {
            if (reader->origin.client != origin.client) continue;
            position = std::max(position, reader->position);
            reads_committed = reader->reads_committed;
            if (reader->advanced.at > work.advanced.at) work.advanced = reader->advanced;
        }
        const auto all = partitions_in(cluster.topics, assigned.topic);
        const auto index = static_cast<std::size_t>(assigned.partition);
        if (position < 0 || index >= all.size()) continue;
        const auto end =
            reads_committed ? all[index].last_stable_offset : all[index].high_watermark;
        if (!end || !has_records(name, position, end->value())) continue;
        const std::optional<Moment> neglected = neglected_since(group, member, name);
        if (!work.what.empty() && !neglected) continue;
        work.what = fmt::format("owns {} in group {}, and does not fetch the records from {} to {}",
                                name, id, position, end->value() - 1);
        const Partition* partition = sim::lookup(partitions_, name);
        work.is_certain = !partition || !partition->has_unknown_markers;
        if (!neglected) continue;
        work.key += " " + name;
        work.advanced = *neglected;
        break;
    }
    return work.what.empty() ? std::nullopt : std::optional(std::move(work));
}

/// Returns the member's last step in a partition, if it has kept fetching from another one since.
std::optional<Moment> ReadingAccount::neglected_since(const Group& group,
                                                      const MemberStatus& member,
                                                      const std::string& partition) const {
    const RequestOrigin& origin = group.members.find(member.id)->second;
    const auto reader_of = [&](const std::string& name) {
        const Partition* known = sim::lookup(partitions_, name);
        return known ? sim::lookup(known->readers, Client(origin.copy, origin.client)) : nullptr;
    };
    Moment last = sim::value_or(group.moved, partition, {});
    if (const Reader* own = reader_of(partition); own && own->advanced.at > last.at)
        last = own->advanced;
    const auto has_had_turns = [&](const model::TopicPartition& other) {
        const Reader* reader = reader_of(to_string(other));
        return reader && reader->advances.size() == kTurnsOfNeglect &&
               reader->advances.front() > last.at;
    };
    return std::ranges::any_of(member.assignment, has_had_turns) ? std::optional(last)
                                                                 : std::nullopt;
}

// --- Results.

std::vector<RealGroup> ReadingAccount::groups() const {
    std::vector<RealGroup> all;
    for (const auto& [name, group] : groups_) {
        const RealGroup& summary = group.summary;
        if (summary.max_members > 0 || !summary.committed.empty()) all.push_back(summary);
    }
    return all;
}

std::vector<ClientWarning> ReadingAccount::warnings() const {
    std::vector<ClientWarning> all;
    for (const auto& [name, group] : groups_) {
        std::int64_t records = 0;
        std::string first;
        for (const auto& [partition, passed] : group.unfetched) {
            const sim::Ranges never = not_fetched(group, partition, passed);
            records += never.count();
            if (!first.empty() || records == 0) continue;
            first = fmt::format("{}@{}", partition, never.ends().begin()->first);
        }
        if (records > 0) {
            all.push_back({"commit_unfetched", name, records,
                           fmt::format("group {} committed offsets past {} record{} that it "
                                       "never fetched, from {} on",
                                       name, records, records == 1 ? "" : "s", first)});
        }
        // An application that never commits may store its offsets elsewhere.
        if (group.longest_commit_pause > kOrdinaryCommitPause && !group.summary.committed.empty()) {
            all.push_back(
                {"commit_pause", name, 0,
                 fmt::format("the committed offsets of group {} did not advance for {} "
                             "s, although it had fetched further records",
                             name, group.longest_commit_pause / sim::Duration::seconds(1)),
                 group.longest_commit_pause});
        }
        if (group.commits_beside == 0 || group.commits_in_transactions) continue;
        all.push_back({"commit_beside_transaction", name, 0,
                       fmt::format("group {} commits its offsets beside transactions, not in them "
                                   "(sendOffsetsToTransaction): a crash between the two repeats or "
                                   "skips records, unless the application keeps its own "
                                   "positions, as Flink does",
                                   name)});
    }
    add_skips_of_shared_ids(all);
    // Warn about records before the offset at which a group started. These records do not count as
    // skipped, because the user may want the group to start at the end of the log.
    for (const auto& [name, group] : groups_) {
        const std::int64_t records = group.summary.before_start;
        if (records == 0) continue;
        all.push_back({"commit_unfetched", name, 0,
                       fmt::format("group {} never fetched {} record{} from before it began: see "
                                   "auto.offset.reset",
                                   name, records, records == 1 ? "" : "s")});
    }
    return all;
}

void ReadingAccount::add_skips_of_shared_ids(std::vector<ClientWarning>& warnings) const {
    std::set<std::set<std::string>> shared;
    for (const auto& [client, names] : groups_of_) {
        if (names.size() > 1) shared.insert(names);
    }
    for (const auto& [name, partition] : partitions_) {
        for (const std::set<std::string>& all : shared) {
            std::vector<std::string> names;
            std::vector<const PassedOffsets*> passed;
            std::vector<const CountedFetches*> fetches;
            for (const auto& [group, offsets] : partition.passed) {
                if (!all.contains(group)) continue;
                names.push_back(group);
                passed.push_back(&offsets);
                for (const Reader* reader : readers_of(groups_.at(group), name)) {
                    if (!sim::contains(fetches, &reader->counted))
                        fetches.push_back(&reader->counted);
                }
            }
            const auto missed = fetched_too_rarely(passed, fetches).without(partition.no_records);
            const std::int64_t records = missed.count();
            if (records == 0) continue;
            const std::string who = fmt::format("{}", fmt::join(names, " or "));
            const std::string text = fmt::format(
                "group {} committed offsets past {} record{} that it never fetched, from {}@{} on. "
                "Give each group its own client.id to see which one",
                who, records, records == 1 ? "" : "s", name, missed.ends().begin()->first);
            if (!sim::find_by(warnings, text, &ClientWarning::text))
                warnings.push_back({"commit_unfetched", who, records, text});
        }
    }
}

}  // namespace assize::checkers::app
