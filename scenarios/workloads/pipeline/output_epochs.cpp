#include "scenarios/workloads/pipeline/output_epochs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <functional>

namespace assize::scenarios {

void OutputEpochs::raise(std::size_t partition, std::optional<model::LeaderEpoch> epoch) {
    if (epochs_.size() <= partition) epochs_.resize(partition + 1);
    if (epoch) epochs_[partition] = std::max(epochs_[partition], epoch->value());
}

void OutputEpochs::raise(std::string_view text) {
    const char* const end = text.data() + text.size();
    const char* at = text.data();
    for (std::size_t partition = 0;; ++partition) {
        std::int32_t epoch = 0;
        const auto read = std::from_chars(at, end, epoch);
        if (read.ec != std::errc()) return;
        raise(partition, model::LeaderEpoch(epoch));
        if (read.ptr == end || *read.ptr != ',') return;
        at = read.ptr + 1;
    }
}

bool OutputEpochs::covers(const OutputEpochs& other) const {
    return other.epochs_.size() <= epochs_.size() &&
           std::equal(other.epochs_.begin(), other.epochs_.end(), epochs_.begin(),
                      std::less_equal<>());
}

std::string OutputEpochs::to_text() const {
    constexpr std::size_t kMetadataBytesMost = 4096;
    return fmt::format("{}", fmt::join(epochs_, ",")).substr(0, kMetadataBytesMost);
}

}  // namespace assize::scenarios
