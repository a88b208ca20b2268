#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "sim/random.h"
#include "tests/conformance/json.h"
#include "tests/conformance/message_layout.h"

namespace assize::conformance {

/// Draws requests from the schema, by the rules of requests.json (README.md), and keeps the live
/// values that their answers tell. The rules and the random numbers must outlive it.
class RandomRequests {
public:
    RandomRequests(const Json& rules, sim::Random& random);

    /// Returns an element of a list that is not empty.
    const Json& pick(const Json& list) { return list.at(random_.below(list.size())); }

    /// Draws the topic, partition, group, member and producer of the next requests.
    void choose_actors();
    const Json& actors() const { return actors_; }

    /// Returns a step that asks this API. `number` makes the names unique that it binds.
    /// Requires: Kafka offers the API.
    Json draw(const std::string& api, std::int64_t number);
    /// Replaces each "{name}" in a value of the rules, and draws from each {"$one": [...]}.
    Json resolve(const Json& value);
    /// Takes the live values of these actors from a step and its answer.
    void learn(Json actors, const Json& step);

private:
    Json draw_struct(std::span<const FieldLayout> fields, const std::string& path);
    Json draw_list(const FieldLayout& field, const std::string& path);
    /// Returns none for the default of the field.
    std::optional<Json> draw_value(const FieldLayout& field, const std::string& path);
    /// Returns a usual or an odd value of the first rule that matches the path, if one does.
    std::optional<Json> by_rule(const std::string& path);
    bool is_odd_now() { return is_odd_ && random_.happens(sim::Chance::percent(15)); }
    /// Returns the current value of an actor or a live value, as in "epoch" or "epoch+1".
    Json value_of(const std::string& term);
    Json& live(const std::string& name);

    const Json& rules_;
    sim::Random& random_;
    Json actors_;
    std::map<std::string, Json> live_;  // By name and owner.
    std::int16_t version_ = 0;          // The version of the request that is being drawn.
    bool is_odd_ = false;               // True if that request may have odd values.
};

}  // namespace assize::conformance
