#include "scenarios/run/workloads/pipeline/folded_keys.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "sim/numbers.h"

namespace assize::scenarios {

namespace {

std::uint64_t fnv1a(std::uint64_t hash, std::string_view text) {
    constexpr std::uint64_t kPrime = 0x100000001b3;
    for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * kPrime;
    return hash;
}

std::string digest_of(std::string_view before, std::string_view identity) {
    constexpr std::uint64_t kOffsetBasis = 0xcbf29ce484222325;
    return fmt::format("{:016x}", fnv1a(fnv1a(kOffsetBasis, before), identity));
}

/// The parts of a pipeline's output record, parsed from the text that FoldedKeys::fold() returns.
struct OutputText {
    std::string_view partition;
    std::int64_t count;
    std::string_view digest;
};

std::optional<OutputText> parse_output(std::string_view text) {
    const std::size_t at = text.find('@');
    const std::size_t first = text.find('/', at == std::string_view::npos ? 0 : at);
    const std::size_t second = text.rfind('/');
    if (at == std::string_view::npos || first == std::string_view::npos || first == second) {
        return std::nullopt;
    }
    const auto count = sim::parse_number<std::int64_t>(text.substr(first + 1, second - first - 1));
    if (!count) return std::nullopt;
    return OutputText{text.substr(0, at), *count, text.substr(second + 1)};
}

}  // namespace

std::string FoldedKeys::fold(const Input& input) {
    const std::string partition = to_string(input.partition);
    const Key key{partition, input.key};
    if (!open_.contains(key)) open_[key] = committed_[key];
    State& state = open_[key];
    state.count += 1;
    state.digest = digest_of(state.digest, input.identity);
    return fmt::format("{}@{}/{}/{}", partition, input.offset.value(), state.count, state.digest);
}

void FoldedKeys::commit() {
    for (auto& [key, state] : open_) committed_[key] = std::move(state);
    open_.clear();
}

void FoldedKeys::restore(const std::vector<model::TopicPartition>& partitions, std::string_view key,
                         std::string_view output) {
    const auto parsed = parse_output(output);
    if (!parsed) return;
    const auto is_it = [&](const model::TopicPartition& each) {
        return to_string(each) == parsed->partition;
    };
    if (std::ranges::none_of(partitions, is_it)) return;
    State& state = committed_[{std::string(parsed->partition), std::string(key)}];
    if (state.count >= parsed->count) return;
    state = {.count = parsed->count, .digest = std::string(parsed->digest)};
}

void FoldedKeys::forget(const std::vector<model::TopicPartition>& partitions) {
    for (const model::TopicPartition& each : partitions) {
        const std::string name = to_string(each);
        std::erase_if(committed_, [&](const auto& entry) { return entry.first.first == name; });
    }
}

}  // namespace assize::scenarios
