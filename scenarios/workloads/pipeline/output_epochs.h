#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/types.h"

namespace assize::scenarios {

/// The checkpoint that a worker commits as the metadata of its input offsets: the highest leader
/// epoch that it knows of each output partition. A broker that knows fewer partitions, or leads in
/// a lower epoch, may lack outputs that the next owner needs for its state.
class OutputEpochs {
public:
    /// Both only add partitions and raise epochs.
    void raise(std::size_t partition, std::optional<model::LeaderEpoch> epoch);
    /// `text`: a result of to_text(). Ignores all from the first character that does not fit.
    void raise(std::string_view text);

    /// Returns true if this has all partitions of `other`, and in none a lower epoch.
    bool covers(const OutputEpochs& other) const;
    /// Returns "2,0,5" for three partitions. Cut at the default of offset.metadata.max.bytes.
    std::string to_text() const;

private:
    std::vector<std::int32_t> epochs_;
};

}  // namespace assize::scenarios
