#pragma once

#include <string>
#include <utility>

#include "checkers/state/packed_vector.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Sets the sizes of the PackedVectors that are made while it exists.
class ScopedPacking {
public:
    /// Packs after two entries.
    static constexpr state::Packing kAtOnce{.block_bits = 1, .plain_blocks = 1};
    /// Keeps all entries in one std::vector.
    static constexpr state::Packing kNever{.block_bits = 40, .plain_blocks = 1};

    explicit ScopedPacking(state::Packing packing)
        : before_(std::exchange(state::packing_of_new_vectors, packing)) {}
    ~ScopedPacking() { state::packing_of_new_vectors = before_; }
    ScopedPacking(const ScopedPacking&) = delete;
    ScopedPacking& operator=(const ScopedPacking&) = delete;

private:
    state::Packing before_;
};

/// Returns the texts, counts and witnesses of all properties.
inline std::string properties_in_full(const Verdict& verdict) {
    std::string text;
    for (const PropertyVerdict& each : verdict.properties) {
        text += "\n" + each.name + " " + std::string(to_string(each.status)) + " " +
                std::to_string(each.cases) + each.summary + each.expected + each.observed;
        for (const auto& [what, count] : each.exposure) text += what + std::to_string(count);
        for (const WitnessStep& step : each.witness)
            text += step.role + std::to_string(step.event.value());
    }
    return text;
}

}  // namespace assize::checkers
