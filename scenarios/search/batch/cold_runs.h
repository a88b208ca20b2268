#pragma once

// A warm JVM is not a fresh process. A failure on warm JVMs is therefore repeated on cold ones,
// before it counts as a bug of Kafka. Cold JVMs have another timing, so several seeds are tried.

#include <cstdint>
#include <optional>
#include <string>

namespace assize::scenarios {

struct ColdRuns {
    static constexpr std::int64_t kSeeds = 3;

    std::int64_t ended = 0;                            // The runs that had a verdict.
    std::optional<std::uint64_t> seed = std::nullopt;  // The seed that has the failure too.
};

/// Says whether the failure occurred on cold JVMs, in complete sentences.
std::string in_words(const ColdRuns& runs);

}  // namespace assize::scenarios
