#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/trace.h"

namespace assize::scenarios {

/// A feature is a hash of something that happened in a run, without its names, numbers and times.
/// Its id, divided by kFeatureIdsOfFamily, is its family.
enum class FeatureFamily : std::uint8_t {
    kFact,      // A fact with its states, reasons and errors, and how its numbers compare.
    kSequence,  // Two facts in a row, of one process about one subject.
    kState,     // The state of a partition, group, transaction or quorum; a fault in it.
};
inline constexpr std::uint32_t kFeatureIdsOfFamily = 1 << 20;
inline constexpr std::uint32_t kFeatureIds = 3 * kFeatureIdsOfFamily;

/// Collects the features of a run. It reads facts by the names of their fields, so a new kind of
/// fact gives features without a change here. They depend only on the trace, not on the compiler.
///
/// Source: pairs of events as in Mallory (Meng et al. 2023), abstract states as in ModelFuzz
/// (Gulcan et al. 2025).
class FeatureRecorder final : public sim::TraceSubscriber {
public:
    /// Subscribes. Requires: the trace outlives this.
    explicit FeatureRecorder(sim::Trace& trace);
    ~FeatureRecorder() override;
    FeatureRecorder(const FeatureRecorder&) = delete;
    FeatureRecorder& operator=(const FeatureRecorder&) = delete;

    void on_event(const sim::Event& event) override;

    /// Returns the id of each feature once, in the order of time.
    const std::vector<std::uint32_t>& features() const { return features_; }

private:
    enum class FactUse : std::uint8_t;
    enum class FieldUse : std::uint8_t;
    class Summary;
    struct KindUse {
        const sim::FactKind* kind;
        FactUse use;
        std::vector<FieldUse> fields = {};  // In their order; filled by the first fact.
    };
    /// The part that one process has in a subject. Facts and roles are hashes; 0: none.
    struct Participant {
        std::optional<sim::ProcessId> process;
        std::uint64_t last_fact = 0;
        std::uint64_t role = 0;
        std::int64_t epoch = 0;
        std::int64_t log_end = 0;
    };
    struct SubjectState {
        std::vector<Participant> participants = {};
        std::uint64_t decided = 0;  // The leader, ISR and ELR, or the last change of a role.
        std::int64_t epoch = 0;     // The highest of the participants.

        Participant& participant(std::optional<sim::ProcessId> process);
        std::uint64_t hash() const;
    };

    KindUse& use_of(const sim::FactKind& kind);
    void add_to_subject(const sim::Event& event, FactUse use, const Summary& summary);
    void add_stop(const sim::Event& event, std::uint64_t fact);
    void add(FeatureFamily family, std::uint64_t hash);

    sim::Trace& trace_;
    std::array<std::vector<KindUse>, 256> kinds_;  // By the hash of their names.
    /// By NameId, from 1. The first one is for facts without a subject.
    std::vector<SubjectState> subjects_;
    std::vector<bool> is_reached_ = std::vector<bool>(kFeatureIds);
    /// Ids plus one, by their lowest bits. Unlike `is_reached_`, this fits into the CPU's cache.
    std::array<std::uint32_t, 512> recent_ = {};
    std::vector<std::uint32_t> features_;
};

}  // namespace assize::scenarios
