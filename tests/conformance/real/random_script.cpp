#include "tests/conformance/real/random_script.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/random.h"
#include "tests/conformance/player.h"
#include "tests/conformance/real/random_request.h"

namespace assize::conformance {

namespace {

constexpr std::int64_t kRequestsMin = 10;
constexpr std::int64_t kRequestsMax = 30;
constexpr std::int64_t kWaitingAfterMs = 100;  // A request without an answer by then is waiting.

class ScriptDrawer {
public:
    ScriptDrawer(const Json& rules, std::uint64_t seed, ScriptCluster& cluster)
        : rules_(rules), random_(seed), requests_(rules, random_), cluster_(cluster) {}

    sim::Result<Script, std::string> draw() {
        for (const Step& step : opening(rules_).steps) take(step.keys);
        for (const Json& keys : rules_.at("topics")) {
            requests_.learn(keys.at("actors"), add(requests_.resolve(keys.at("step"))));
        }
        const Json& theme = requests_.pick(rules_.at("themes"));
        const std::int64_t length = random_.between(kRequestsMin, kRequestsMax);
        for (Json phrase = theme.at("first"); count_ < length && error_.empty();
             phrase = requests_.pick(theme.at("phrases"))) {
            requests_.choose_actors();
            for (const Json& api : phrase) {
                if (count_ < length) add_request(as_text(api));
            }
        }
        if (!error_.empty()) return sim::Failure(error_);
        for (const Waiting& each : waiting_) script_.steps.push_back({0, each.response_to});
        return std::move(script_);
    }

private:
    /// A request without an answer so far.
    struct Waiting {
        Json actors;
        Json request;
        Json response_to;  // The step that takes its answer.
    };

    Json take(const Json& keys) {
        auto reported = player_.take({0, keys});
        if (reported) return std::move(*reported);
        error_ = fmt::format("{} in {}", reported.error().message, to_line(keys));
        return nullptr;
    }

    /// Plays a step and adds it to the script. Returns it with its answer.
    Json add(Json keys) {
        script_.steps.push_back({0, keys});
        Json reported = take(keys);
        keys["answer"] = std::move(reported);
        return keys;
    }

    void add_request(const std::string& api) {
        using namespace sim::literals;
        cluster_.pass(1_ms * kWaitingAfterMs);
        const std::string name = fmt::format("request {}", ++count_);
        Json request = requests_.draw(api, count_);
        if (connection_ > 1) request["on"] = fmt::format("c{}", connection_);
        Json sent{{"send", api}, {"as", name}};
        sent.update(request);
        sent.erase("ask");
        Json response_to{{"answer_to", name}, {"within_ms", kWaitingAfterMs}};
        if (request.contains("bind")) response_to["bind"] = request["bind"];
        sent.update(response_to);

        const Json reported = take(sent);
        script_.steps.push_back({0, reported == "none" ? sent : request});
        if (reported.is_string()) ++connection_;  // It is closed, or busy with this request.
        request["answer"] = reported;
        requests_.learn(requests_.actors(), request);
        add_late_responses();
        if (reported == "none") waiting_.push_back({requests_.actors(), request, response_to});
    }

    void add_late_responses() {
        std::erase_if(waiting_, [&](const Waiting& each) {
            Json request = each.request;
            request["answer"] = take(each.response_to);
            if (request["answer"] == "none") return false;
            script_.steps.push_back({0, each.response_to});
            requests_.learn(each.actors, request);
            return true;
        });
    }

    const Json& rules_;
    sim::Random random_;
    RandomRequests requests_;
    ScriptCluster& cluster_;
    Bindings bindings_;
    Player player_{cluster_, {}, bindings_};
    Script script_;
    std::int64_t count_ = 0;  // The requests drawn so far.
    std::int64_t connection_ = 1;
    std::vector<Waiting> waiting_;
    std::string error_;
};

}  // namespace

Script opening(const Json& rules) {
    Script script;
    for (const auto& [key, value] : rules.at("settings").items()) {
        script.cluster.settings.push_back({key, as_text(value)});
    }
    for (const Json& keys : rules.at("opening")) script.steps.push_back({0, keys});
    return script;
}

sim::Result<Script, std::string> draw_script(const Json& rules, std::uint64_t seed) {
    const auto cluster = TestCluster::make(opening(rules).cluster);
    if (!cluster) return sim::Failure(cluster.error());
    return ScriptDrawer(rules, seed, **cluster).draw();
}

}  // namespace assize::conformance
