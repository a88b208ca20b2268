#include "tests/conformance/responses.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "model/types.h"
#include "sim/stable_sort.h"
#include "tests/conformance/record_batches.h"

namespace assize::conformance {

namespace {

constexpr std::array<std::string_view, 11> kDifferEachTime{"throttleTimeMs",
                                                           "clusterId",
                                                           "controllerId",
                                                           "host",
                                                           "port",
                                                           "errorMessage",
                                                           "batchIndexErrorMessage",
                                                           "topicId",
                                                           "logDir",
                                                           "totalBytes",
                                                           "usableBytes"};
constexpr std::string_view kSessionId = "sessionId";
constexpr std::array<std::string_view, 3> kIds{"producerId", "ongoingTxnProducerId", kSessionId};
constexpr std::array<std::string_view, 26> kWithoutOrder{"members",
                                                         "groups",
                                                         "brokers",
                                                         "configs",
                                                         "topics",
                                                         "responses",
                                                         "results",
                                                         "topicPartitions",
                                                         "partitions",
                                                         "partitionResponses",
                                                         "resultsByPartition",
                                                         "transactionStates",
                                                         "activeProducers",
                                                         "isrNodes",
                                                         "offlineReplicas",
                                                         "resultsByTopicV3AndBelow",
                                                         "resultsByTransaction",
                                                         "topicResults",
                                                         "entries",
                                                         "entity",
                                                         "configResources",
                                                         "markers",
                                                         "replicaElectionResults",
                                                         "subscribedTopicNames",
                                                         "values",
                                                         "credentialInfos"};
constexpr std::int64_t kTodayFrom = 1'000'000'000'000;  // In milliseconds since 1970.
constexpr std::int64_t kTodayTo = 10'000'000'000'000;
constexpr std::size_t kShortText = 8;  // Texts of at most this size are not replaced by a name.
constexpr std::string_view kAny = "*";

bool is_one_of(std::string_view field, const auto& names) {
    return std::ranges::find(names, field) != names.end();
}

/// Returns "<name>" if the value is bound to that name.
std::optional<std::string> bound_name(std::string_view field, const Json& value,
                                      const Bindings& bindings) {
    for (const auto& [name, bound_field, bound] : bindings.all()) {
        // A session and a producer may have the same id.
        const bool is_same_kind = (field == kSessionId) == (bound_field == kSessionId);
        const bool tells = bound.is_string()
                               ? bound.get_ref<const std::string&>().size() > kShortText
                               : is_one_of(field, kIds) && is_same_kind;
        if (tells && bound == value) return "<" + name + ">";
    }
    return std::nullopt;
}

bool differs_each_time(std::string_view field, const Json& value) {
    if (value.is_number_integer()) {
        const auto number = value.get<std::int64_t>();
        if (kTodayFrom < number && number < kTodayTo) return true;
    }
    // A coordinator ends the id of a classic member with a random UUID.
    if ((field == "memberId" || field == "leader") && value.is_string()) {
        return fnmatch(R"(*-????????-????-????-????-????????????)", as_text(value).c_str(), 0) == 0;
    }
    const bool is_no_topic = value == to_string(model::Uuid());
    return is_one_of(field, kDifferEachTime) && !is_no_topic;
}

class Comparable {
public:
    Comparable(const Bindings& bindings, const std::set<std::string>& left_out)
        : bindings_(bindings), left_out_(left_out) {}

    /// `field` is the name of the member with that value, or with the list that contains it.
    Json of(std::string_view field, const Json& value) const {
        if (auto name = bound_name(field, value, bindings_)) return *name;
        if (differs_each_time(field, value)) return kAny;
        if (value.is_binary()) return of_bytes(field, value.get_binary());
        if (value.is_array()) return of_list(field, value);
        return value.is_object() ? of_object(value) : value;
    }

private:
    Json of_bytes(std::string_view field, const Json::binary_t& bytes) const {
        if (field != "records") return to_base64(bytes);
        Json batches = describe_batches(bytes);
        for (Json& batch : batches) {
            const auto producer = batch.find("producerId");
            if (producer == batch.end()) continue;
            if (auto name = bound_name("producerId", *producer, bindings_)) *producer = *name;
        }
        return batches;
    }

    Json of_list(std::string_view field, const Json& value) const {
        std::vector<std::pair<std::string, Json>> elements;
        for (const Json& each : value) {
            Json element = of(field, each);
            elements.emplace_back(to_line(element), std::move(element));
        }
        if (is_one_of(field, kWithoutOrder)) {
            sim::stable_sort(elements, {}, &std::pair<std::string, Json>::first);
        }
        Json all = Json::array();
        for (auto& [text, element] : elements) all.push_back(std::move(element));
        return all;
    }

    Json of_object(const Json& value) const {
        Json all = Json::object();
        for (const auto& [name, member] : value.items()) {
            if (!left_out_.contains(name)) all[name] = of(name, member);
        }
        return all;
    }

    const Bindings& bindings_;
    const std::set<std::string>& left_out_;
};

class Comparison {
public:
    std::vector<Difference> take() { return std::move(found_); }

    void compare(const std::string& path, std::string_view field, const Json& expected,
                 const Json& actual) {
        if (expected.is_object() && actual.is_object()) {
            compare_objects(path, expected, actual);
        } else if (expected.is_array() && actual.is_array()) {
            compare_lists(path, field, expected, actual);
        } else if (expected != actual) {
            found_.push_back({path, to_line(expected), to_line(actual)});
        }
    }

private:
    static constexpr const char* kNothing = "nothing";

    void compare_objects(const std::string& path, const Json& expected, const Json& actual) {
        for (const auto& [name, value] : expected.items()) {
            const std::string at = path + "/" + name;
            const auto found = actual.find(name);
            if (found == actual.end()) {
                found_.push_back({at, to_line(value), kNothing});
            } else {
                compare(at, name, value, *found);
            }
        }
        for (const auto& [name, value] : actual.items()) {
            if (!expected.contains(name)) {
                found_.push_back({path + "/" + name, kNothing, to_line(value)});
            }
        }
    }

    void compare_lists(const std::string& path, std::string_view field, const Json& expected,
                       const Json& actual) {
        std::vector<const Json*> left;
        for (const Json& each : actual) left.push_back(&each);
        const bool has_order = !is_one_of(field, kWithoutOrder);
        std::vector<std::size_t> without_equal;
        for (std::size_t i = 0; i < expected.size(); ++i) {
            const auto equal =
                std::ranges::find_if(left, [&](const Json* each) { return *each == expected[i]; });
            if (has_order || equal == left.end()) {
                without_equal.push_back(i);
            } else {
                left.erase(equal);
            }
        }
        for (const std::size_t i : without_equal) {
            const std::string at = path + "/" + std::to_string(i);
            if (left.empty()) {
                found_.push_back({at, to_line(expected[i]), kNothing});
                continue;
            }
            const auto partner = has_order ? left.begin() : most_alike(expected[i], left);
            compare(at, field, expected[i], **partner);
            left.erase(partner);
        }
        for (const Json* each : left) found_.push_back({path, kNothing, to_line(*each)});
    }

    static std::vector<const Json*>::iterator most_alike(const Json& expected,
                                                         std::vector<const Json*>& candidates) {
        return std::ranges::min_element(candidates, {}, [&](const Json* candidate) {
            Comparison comparison;
            comparison.compare("", "", expected, *candidate);
            return comparison.found_.size();
        });
    }

    std::vector<Difference> found_;
};

}  // namespace

Json comparable(const Json& response, const Bindings& bindings,
                const std::set<std::string>& left_out) {
    return Comparable(bindings, left_out).of("", response);
}

std::vector<Difference> differences(const Json& expected, const Json& actual) {
    Comparison comparison;
    comparison.compare("", "", expected, actual);
    return comparison.take();
}

}  // namespace assize::conformance
