#include "scenarios/plan/records/record_template.h"

#include <algorithm>

namespace assize::scenarios {

std::vector<std::string_view> placeholders_in(std::string_view text) {
    constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";
    std::vector<std::string_view> found;
    for (std::size_t open = text.find('{'); open != text.npos; open = text.find('{', open + 1)) {
        const std::size_t close = text.find_first_not_of(kLetters, open + 1);
        if (close == text.npos || text[close] != '}' || close == open + 1) continue;
        found.push_back(text.substr(open, close + 1 - open));
    }
    return found;
}

std::string TemplatedRecord::expand(std::string_view text) const {
    std::string expanded;
    const char* rest = text.data();
    for (const std::string_view each : placeholders_in(text)) {
        expanded.append(rest, each.data());
        if (each == "{n}") expanded += std::to_string(index);
        if (each == "{producer}") expanded += producer;
        if (each == "{line}") expanded += content.lines[index % content.lines.size()];
        rest = each.data() + each.size();
    }
    return expanded.append(rest, text.data() + text.size());
}

const BinaryRecord* TemplatedRecord::binary() const {
    const std::vector<BinaryRecord>& records = content.binary_records;
    return records.empty() ? nullptr : &records[index % records.size()];
}

std::size_t largest_value_of(const RecordTemplate& content) {
    if (!content.binary_records.empty()) {
        const auto size = [](const BinaryRecord& each) {
            return each.value ? each.value->size() : 0;
        };
        return size(*std::ranges::max_element(content.binary_records, {}, size));
    }
    const auto longest = std::ranges::max_element(content.lines, {}, &std::string::size);
    const auto index = static_cast<std::size_t>(longest - content.lines.begin());
    return TemplatedRecord{content, "producer-1", index}.expand(*content.value).size();
}

}  // namespace assize::scenarios
