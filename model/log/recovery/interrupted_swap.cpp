#include "model/log/recovery/interrupted_swap.h"

#include <algorithm>
#include <optional>
#include <string_view>

namespace assize::model::log {
namespace {

constexpr std::size_t kOffsetDigits = 20;

/// Returns the base offset in the name of a segment's file.
std::optional<Offset> base_of_file(std::string_view name) {
    return offset_of_file_name(name.substr(0, kOffsetDigits), "");
}

bool is_of_segment(std::string_view name) {
    return std::ranges::any_of(LogSegment::kSuffixes, [&](std::string_view suffix) {
        return offset_of_file_name(name, suffix).has_value();
    });
}

class SwapSettlement {
public:
    SwapSettlement(LogFolder& folder, const std::vector<std::string>& names)
        : folder_(folder), names_(names) {}

    DiskResult<void> settle(sim::Fiber& fiber) {
        TRY(undo_incomplete(fiber));
        for (const std::string& name : swaps_) {
            if (!name.ends_with(".log.swap")) continue;
            TRY(delete_replaced(fiber, *base_of_file(name)));
        }
        // The .log file is renamed first. While it is a .swap file, a restart deletes the segments
        // that it replaces, and would take its indexes for theirs.
        std::stable_partition(swaps_.begin(), swaps_.end(),
                              [](const std::string& name) { return name.ends_with(".log.swap"); });
        for (const std::string& name : swaps_) {
            const std::string kept = name.substr(0, name.size() - LogSegment::kSwapSuffix.size());
            TRY(folder_.disk().rename(fiber, folder_.file(name), folder_.file(kept)));
        }
        return folder_.sync(fiber);
    }

private:
    /// Deletes all `.cleaned` files, and the `.swap` files of a segment that still had some.
    DiskResult<void> undo_incomplete(sim::Fiber& fiber) {
        std::optional<Offset> first_cleaned;
        for (const std::string& name : names_) {
            const auto base = base_of_file(name);
            if (!base || !name.ends_with(LogSegment::kCleanedSuffix)) continue;
            first_cleaned = std::min(first_cleaned.value_or(*base), *base);
        }
        for (const std::string& name : names_) {
            const auto base = base_of_file(name);
            const bool is_swap = base && name.ends_with(LogSegment::kSwapSuffix);
            const bool is_complete = is_swap && (!first_cleaned || *base < *first_cleaned);
            if (is_complete) swaps_.push_back(name);
            if (is_complete || (!is_swap && !name.ends_with(LogSegment::kCleanedSuffix))) continue;
            auto gone = folder_.disk().unlink(fiber, folder_.file(name));
            if (!gone) return gone;
        }
        return {};
    }

    /// Deletes the segments that begin within a cleaned one, which replaced them. Replaced segments
    /// of which no record was left may stay: they are cleaned again.
    DiskResult<void> delete_replaced(sim::Fiber& fiber, Offset base) {
        auto cleaned = TRY(LogSegment::open(fiber, folder_.disk(), folder_.path(), base,
                                            std::string(LogSegment::kSwapSuffix)));
        const auto end = TRY(cleaned->read_end(fiber));
        const Offset replaced_end = std::max(end.value_or(base), next(base));
        for (const std::string& name : names_) {
            if (!is_of_segment(name)) continue;
            const Offset at = *base_of_file(name);
            if (at < base || at >= replaced_end) continue;
            TRY(folder_.disk().unlink(fiber, folder_.file(name)));
        }
        return {};
    }

    LogFolder& folder_;
    const std::vector<std::string>& names_;
    std::vector<std::string> swaps_;
};

}  // namespace

DiskResult<std::vector<std::string>> settle_swaps(sim::Fiber& fiber, LogFolder& folder) {
    auto names = folder.disk().list(fiber, folder.path());
    if (!names) return names;
    const bool any = std::ranges::any_of(*names, [](const std::string& name) {
        return name.ends_with(LogSegment::kCleanedSuffix) ||
               name.ends_with(LogSegment::kSwapSuffix);
    });
    if (!any) return names;
    TRY(SwapSettlement(folder, *names).settle(fiber));
    return folder.disk().list(fiber, folder.path());
}

}  // namespace assize::model::log
