#include "scenarios/batch/observers/trace_features.h"

#include <algorithm>
#include <string_view>

#include "model/facts/rpc.h"

namespace assize::scenarios {

enum class FeatureRecorder::FactUse : std::uint8_t {
    kOrdinary,
    kIgnored,   // Frequent, and a consequence of other facts.
    kRole,      // Sets the role and the epoch of its process.
    kLogEnd,    // Moves the log end of its process.
    kDecision,  // A controller sets the leader, the ISR and the ELR.
    kStop,      // Its process stops in the middle of all its subjects.
    kFault,
};

enum class FeatureRecorder::FieldUse : std::uint8_t {
    kOther,   // Counts only as present or absent, true or false, or by the length of its list.
    kWord,    // One of a few texts.
    kState,   // A word that is a new role; as a number, a new log end.
    kOffset,  // Compared with the offset before it in the fact.
    kCount,   // 0, 1, 2 or more.
    kEpoch,
};

namespace {

constexpr std::uint64_t mixed(std::uint64_t hash, std::uint64_t value) {
    hash = (hash ^ value) * 0x9e3779b97f4a7c15U;
    return hash ^ hash >> 29U;
}

/// Returns the use whose names include this one, or the first enumerator. Names are separated by
/// spaces; one with a final underscore is a prefix.
template <class Use, std::size_t size>
Use use_by_name(std::string_view name, const std::pair<Use, std::string_view> (&table)[size]) {
    for (auto [use, names] : table) {
        while (!names.empty()) {
            const std::string_view one = names.substr(0, names.find(' '));
            if (one.ends_with('_') ? name.starts_with(one) : name == one) return use;
            names.remove_prefix(std::min(one.size() + 1, names.size()));
        }
    }
    return Use{};
}

}  // namespace

/// The abstraction of one fact.
class FeatureRecorder::Summary final : public sim::FieldReader {
public:
    Summary(const sim::Event& event, std::vector<FieldUse>& fields)
        : words(event.kind.name_hash), role(words), fields_(fields) {
        event.kind.read_fields(event.fact, *this);
    }

    void number(std::string_view field, std::int64_t value) override {
        const FieldUse use = next(field);
        if (use == FieldUse::kEpoch) epoch = value;
        if (use == FieldUse::kCount) add_detail(std::clamp<std::int64_t>(value, 0, 3));
        if (use != FieldUse::kOffset && use != FieldUse::kState) return;
        if (offset_) add_detail(value < *offset_ ? 0 : value == *offset_ ? 1 : 2);
        offset_ = value;
        if (use == FieldUse::kState) log_end = value;
    }
    void text(std::string_view field, std::string_view value) override {
        if (next(field) == FieldUse::kOther) return;
        std::uint64_t word = 1;
        for (const char each : value) {
            // A sentence goes on with ids, numbers or paths.
            if (each >= '-' && each <= '9') break;
            word = word * 131 + static_cast<unsigned char>(each);
        }
        words = mixed(words, word);
        if (fields_[field_ - 1] == FieldUse::kState) role = mixed(role, word);
    }
    void flag(std::string_view field, bool value) override {
        next(field);
        add_detail(value ? 1 : 0);
    }
    void numbers(std::string_view field, const std::vector<std::int64_t>& values) override {
        const std::int64_t size = std::min<std::int64_t>(std::ssize(values), 3);
        if (next(field) != FieldUse::kCount) return add_detail(size > 0 ? 1 : 0);
        add_detail(size);
        role = mixed(role, static_cast<std::uint64_t>(size));
    }
    void nothing(std::string_view field) override {
        next(field);
        add_detail(-1);
        lacks_field = true;
    }

    std::uint64_t words;        // The kind, and all fields that are words.
    std::uint64_t role;         // The kind, its new state, and the sizes of its ISR and ELR.
    std::uint64_t details = 0;  // The other fields.
    std::int64_t epoch = 0;
    std::int64_t log_end = 0;
    bool lacks_field = false;

private:
    FieldUse next(std::string_view field) {
        if (field_ == fields_.size()) [[unlikely]]
            fields_.push_back(use_of_field(field));
        return fields_[field_++];
    }
    [[gnu::noinline]] static FieldUse use_of_field(std::string_view field) {
        using enum FieldUse;
        static constexpr std::pair<FieldUse, std::string_view> kUses[]{
            {kWord,
             "error reason cause source kind op operation type role origin trigger outcome call "
             "protocol death action api side mechanism question resource_type pattern change "
             "point"},
            {kState, "to state phase end"},
            {kOffset,
             "from log_start log_end high_watermark recovery_point last_stable_offset joining_end "
             "leader_epoch_start position_ follower_zxid from_zxid last_zxid candidate_log_end "
             "own_log_end committed_end decided_end"},
            {kCount,
             "isr elr proposed maximal maximal_isr min_isr attempt members groups transactions "
             "segments_ bytes_cut pages_torn throttle_ns"},
            {kEpoch, "leader_epoch epoch generation"},
        };
        return use_by_name(field, kUses);
    }
    void add_detail(std::int64_t value) {
        details = mixed(details + field_, static_cast<std::uint64_t>(value));
    }

    std::vector<FieldUse>& fields_;
    std::size_t field_ = 0;
    std::optional<std::int64_t> offset_;
};

FeatureRecorder::FeatureRecorder(sim::Trace& trace) : trace_(trace) {
    trace_.subscribe(*this);
}

FeatureRecorder::~FeatureRecorder() {
    trace_.unsubscribe(*this);
}

FeatureRecorder::KindUse& FeatureRecorder::use_of(const sim::FactKind& kind) {
    using enum FactUse;
    static constexpr std::pair<FactUse, std::string_view> kUses[]{
        {kIgnored,
         "message_received connection_ channel_ frame_ rule_ listener_ file_created file_synced "
         "path_ directory_created directory_synced record_ send_invoked index_entries_added "
         "follower_state_updated offsets_checkpointed zk_session_touched request_admitted"},
        {kRole,
         "became_ replica_stopped kraft_state_changed zab_state_changed group_state_changed "
         "transaction_state_changed"},
        {kLogEnd, "batch_appended log_truncated"},
        {kDecision, "partition_changed"},
        {kStop, "process_died process_paused"},
        {kFault, "fault_began"},
    };
    std::vector<KindUse>& slot = kinds_[kind.name_hash % kinds_.size()];
    const auto found = std::ranges::find(slot, &kind, &KindUse::kind);
    if (found != slot.end()) return *found;
    return slot.emplace_back(KindUse{.kind = &kind, .use = use_by_name(kind.name, kUses)});
}

void FeatureRecorder::on_event(const sim::Event& event) {
    // A quarter of all events.
    if (const auto* sent = event.as<model::MessageSent>(); sent && !sent->error) return;
    KindUse& kind = use_of(event.kind);
    if (kind.use == FactUse::kIgnored) return;
    const Summary summary(event, kind.fields);
    add(FeatureFamily::kFact, mixed(summary.words, summary.details));
    if (kind.use == FactUse::kStop) return add_stop(event, summary.words);
    if (kind.use != FactUse::kFault) return add_to_subject(event, kind.use, summary);
    for (const SubjectState& each : subjects_) {
        if (each.decided == 0) continue;
        add(FeatureFamily::kState, mixed(summary.words, each.decided));
    }
}

void FeatureRecorder::add_to_subject(const sim::Event& event, FactUse use, const Summary& summary) {
    const auto& about = event.about.subjects;
    const std::size_t index = about.empty() ? 0 : std::size_t{about.front().name.value()} + 1;
    if (subjects_.size() <= index) subjects_.resize(index + 1);
    SubjectState& subject = subjects_[index];
    Participant& own =
        subject.participant(event.emitter ? std::optional(event.emitter->process) : std::nullopt);
    const std::uint64_t before = std::exchange(own.last_fact, summary.words);
    add(FeatureFamily::kSequence, mixed(mixed(0, before), summary.words));
    if (use == FactUse::kLogEnd) own.log_end = summary.log_end;
    if (use != FactUse::kRole && use != FactUse::kDecision) return;
    subject.decided = mixed(summary.role, summary.lacks_field ? 1 : 0);
    subject.epoch = std::max(subject.epoch, summary.epoch);
    if (use == FactUse::kRole) {
        own.role = summary.role;
        own.epoch = summary.epoch;
    }
    add(FeatureFamily::kState, subject.hash());
}

void FeatureRecorder::add_stop(const sim::Event& event, std::uint64_t fact) {
    for (SubjectState& subject : subjects_) {
        for (Participant& each : subject.participants) {
            if (!event.emitter || each.process != event.emitter->process) continue;
            const std::uint64_t before = std::exchange(each.last_fact, fact);
            add(FeatureFamily::kSequence, mixed(mixed(0, before), fact));
            if (each.role == 0) continue;
            add(FeatureFamily::kState, mixed(mixed(fact, each.role), subject.decided));
            each.role = 0;
        }
    }
}

void FeatureRecorder::add(FeatureFamily family, std::uint64_t hash) {
    const std::uint32_t id = static_cast<std::uint32_t>(family) * kFeatureIdsOfFamily +
                             static_cast<std::uint32_t>(hash % kFeatureIdsOfFamily);
    if (std::exchange(recent_[id % recent_.size()], id + 1) == id + 1 || is_reached_[id]) return;
    is_reached_[id] = true;
    features_.push_back(id);
}

FeatureRecorder::Participant& FeatureRecorder::SubjectState::participant(
    std::optional<sim::ProcessId> process) {
    const auto found = std::ranges::find(participants, process, &Participant::process);
    return found != participants.end() ? *found : participants.emplace_back(Participant{process});
}

std::uint64_t FeatureRecorder::SubjectState::hash() const {
    std::int64_t log_end = 0;
    for (const Participant& each : participants) log_end = std::max(log_end, each.log_end);
    // A set of the roles, so that neither the order nor the number of equal processes counts.
    std::uint64_t roles = 0;
    for (const Participant& each : participants) {
        if (each.role == 0) continue;
        const auto epochs_behind = std::min<std::int64_t>(epoch - each.epoch, 2);
        // A follower in sync is often one batch behind.
        const bool lacks_records = log_end - each.log_end > 2;
        const auto place = static_cast<std::uint64_t>(2 * epochs_behind + (lacks_records ? 1 : 0));
        roles |= std::uint64_t{1} << mixed(each.role, place) % 64;
    }
    return mixed(decided, roles);
}

}  // namespace assize::scenarios
