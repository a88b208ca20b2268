#include "reports/trace/held_offsets.h"

#include <algorithm>

#include "model/events.h"

namespace assize::reports {

void HeldOffsets::append(const Range& range) {
    if (range.begin < end()) truncate_to(range.begin);
    if (ranges.empty() || ranges.back().epoch != range.epoch) ranges.push_back(range);
    ranges.back().end = range.end;
}

void HeldOffsets::take(const EventLog& log, std::size_t index) {
    const auto number = [&](FieldName field) { return log.number(index, field).value_or(0); };
    if (log.is<model::BatchAppended>(index)) {
        append({number(&model::BatchAppended::base), number(&model::BatchAppended::end),
                number(&model::BatchAppended::leader_epoch)});
    } else if (log.is<model::HighWatermarkMoved>(index)) {
        high_watermark = number(&model::HighWatermarkMoved::to);
    } else if (log.is<model::LogTruncated>(index)) {
        truncate_to(number(&model::LogTruncated::to));
    } else if (log.is<model::LogStartMoved>(index)) {
        start = number(&model::LogStartMoved::to);
    } else if (log.is<model::LogLoaded>(index)) {
        truncate_to(number(&model::LogLoaded::log_end));
        start = number(&model::LogLoaded::log_start);
        high_watermark = number(&model::LogLoaded::high_watermark);
    } else if (log.is<model::LogCreated, model::LogRestarted>(index)) {
        ranges.clear();
        start = high_watermark = log.is<model::LogCreated>(index)
                                     ? number(&model::LogCreated::log_start)
                                     : number(&model::LogRestarted::at);
    }
}

void HeldOffsets::truncate_to(std::int64_t offset) {
    std::erase_if(ranges, [&](const Range& each) { return each.begin >= offset; });
    if (!ranges.empty()) ranges.back().end = std::min(ranges.back().end, offset);
    high_watermark = std::min(high_watermark, offset);
}

}  // namespace assize::reports
