#include "checkers/jepsen/check_options.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <functional>
#include <map>
#include <span>
#include <string_view>

#include "sim/containers.h"
#include "sim/numbers.h"
#include "sim/spelling.h"

namespace assize::checkers {

namespace {

constexpr std::array<std::string_view, 7> kKeys{
    "acks",
    "enable.idempotence",
    "isolation.level",
    "max.in.flight.requests.per.connection",
    "retries",
    "transactional.id",
    "unclean.leader.election.enable",
};

using Given = ContractSetting;
using GivenByKey = std::map<std::string, Given, std::less<>>;
using Rejection = std::optional<ReadError>;

/// Converts the values in the file to typed options, and stores the first error.
class OptionReader {
public:
    explicit OptionReader(const GivenByKey& given) : given_(given) {}

    bool has(std::string_view key) const { return given_.contains(key); }

    /// Returns the index of the key's value in `words`. Returns `otherwise` if the key is missing.
    std::size_t word(std::string_view key, std::span<const std::string_view> words,
                     std::size_t otherwise) {
        const auto found = given_.find(key);
        if (found == given_.end()) return otherwise;
        const auto word = std::ranges::find(words, found->second.value);
        if (word != words.end()) return static_cast<std::size_t>(word - words.begin());
        reject(found->second, key, fmt::format("one of {}", fmt::join(words, ", ")));
        return otherwise;
    }
    bool flag(std::string_view key, bool otherwise) {
        constexpr std::array<std::string_view, 2> kWords{"false", "true"};
        return word(key, kWords, otherwise ? 1 : 0) == 1;
    }
    std::int64_t number(std::string_view key, std::int64_t least, std::int64_t otherwise) {
        const auto* found = sim::lookup(given_, key);
        if (!found) return otherwise;
        const std::int64_t number = sim::parse_number<std::int64_t>(found->value).value_or(-1);
        if (number >= least) return number;
        reject(*found, key, fmt::format("a number from {} on", least));
        return otherwise;
    }

    const Rejection& rejection() const { return rejection_; }

private:
    void reject(const Given& given, std::string_view key, std::string_view expected) {
        if (rejection_) return;
        rejection_ = ReadError{given.place,
                               fmt::format("{} is '{}', expected {}", key, given.value, expected)};
    }

    const GivenByKey& given_;
    Rejection rejection_;
};

tl::expected<KafkaContract, ReadError> contract_from(const GivenByKey& given) {
    constexpr std::array<std::string_view, 4> kAcks{"0", "1", "all", "-1"};
    constexpr std::array<std::string_view, 2> kIsolation{"read_uncommitted", "read_committed"};
    OptionReader taking(given);
    const std::size_t acks = std::min<std::size_t>(2, taking.word("acks", kAcks, 2));
    const std::int64_t in_flight = taking.number("max.in.flight.requests.per.connection", 1, 5);
    KafkaContract contract{
        .acks = static_cast<KafkaContract::Acks>(acks),
        .enable_idempotence = true,
        .retries = taking.number("retries", 0, 1) > 0,
        .several_in_flight = in_flight > 1,
        .read_committed = taking.word("isolation.level", kIsolation, 0) == 1,
        .unclean_leader_election_enable = taking.flag("unclean.leader.election.enable", false),
    };
    // Kafka's producer enables idempotence by default unless another setting conflicts
    // with it.
    const bool possible =
        contract.acks == KafkaContract::Acks::kAll && contract.retries && in_flight <= 5;
    const bool asked = taking.flag("enable.idempotence", taking.has("transactional.id"));
    if (asked && !possible) {
        const std::string_view key =
            given.contains("enable.idempotence") ? "enable.idempotence" : "transactional.id";
        return tl::unexpected(ReadError{
            given.find(key)->second.place,
            fmt::format("{} needs acks=all, retries, and at most 5 requests in flight", key)});
    }
    contract.enable_idempotence = taking.flag("enable.idempotence", possible);
    if (taking.rejection()) return tl::unexpected(*taking.rejection());
    return contract;
}

}  // namespace

tl::expected<KafkaContract, ReadError> contract_of(const std::vector<ContractSetting>& settings) {
    GivenByKey given;
    for (const ContractSetting& each : settings) {
        std::string key = each.key;
        std::ranges::transform(key, key.begin(), [](unsigned char c) { return std::tolower(c); });
        auto meant = sim::contains(kKeys, key) ? std::optional<std::string_view>(key)
                                               : sim::one_edit_from(key, kKeys);
        if (meant == each.key) meant.reset();
        if (meant) {
            return tl::unexpected(ReadError{
                each.place, fmt::format("unknown key '{}' (did you mean {}?)", each.key, *meant)});
        }
        given.insert_or_assign(each.key, each);
    }
    return contract_from(given);
}

}  // namespace assize::checkers
