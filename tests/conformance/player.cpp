#include "tests/conformance/player.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "model/wire/frame.h"
#include "tests/conformance/message_json.h"
#include "tests/conformance/request_frame.h"
#include "tests/conformance/znode_step.h"

namespace assize::conformance {

using namespace sim::literals;

namespace {

constexpr sim::Duration kAsksAgainAfter = 100_ms;
constexpr sim::Duration kAsksAgainFor = 30_s;
constexpr std::int64_t kPatienceMs = 60'000;

/// A request whose answer is awaited.
struct Request {
    std::string connection;
    const wire::Api* api;
    std::int16_t answer_version;
    std::int32_t correlation_id;
};

/// The reason why a step could not be played.
struct Trouble {
    std::string message;
};

class Player {
public:
    Player(const Script& script, TestCluster& cluster, Bindings& bindings)
        : script_(script), cluster_(cluster), bindings_(bindings) {}

    sim::Result<std::vector<StepDifference>, ScriptError> play() {
        for (const Step& step : script_.steps) {
            if (const auto trouble = try_to_take(step)) {
                // After a difference a later step may fail for that reason; otherwise the script is
                // wrong.
                if (found_.empty()) return sim::Failure(ScriptError{step.line, trouble->message});
                add_difference(step, "", to_line(step.keys.value("answer", Json())),
                               trouble->message);
            }
        }
        return std::move(found_);
    }

private:
    using MaybeTrouble = std::optional<Trouble>;

    void add_difference(const Step& step, std::string path, std::string expected,
                        std::string actual) {
        found_.push_back({step.line, {std::move(path), std::move(expected), std::move(actual)}});
    }

    MaybeTrouble try_to_take(const Step& step) {
        try {
            return take(step);
        } catch (const Json::exception& error) {  // A value of a wrong type.
            return Trouble{error.what()};
        }
    }

    MaybeTrouble take(const Step& step) {
        if (step.has("znode")) return ask_zookeeper(step);
        if (step.has("wait_ms")) cluster_.pass(1_ms * step.number("wait_ms", 0));
        if (step.has("node") && !cluster_.command_node(step.text("node"))) {
            return Trouble{"node: there is no such node"};
        }
        if (step.has("close")) cluster_.close(step.text("close"));
        const std::string on = step.text("on", "c1");
        if (!cluster_.is_connection(on)) return Trouble{"on: there is no such node"};
        if (step.has("bytes")) {
            if (auto trouble = exchange_bytes(step, on)) return trouble;
        }
        if (step.has("ask")) {
            if (auto trouble = ask(step, on)) return trouble;
        }
        if (step.has("send")) {
            auto sent = send(step, step.text("send"), on);
            if (!sent) return sent.error();
            sent_.insert_or_assign(step.text("as"), std::move(*sent));
        }
        if (step.has("answer_to")) {
            const auto sent = sent_.find(step.text("answer_to"));
            if (sent == sent_.end()) return Trouble{"answer_to: nothing was sent by that name"};
            compare(step, answer(step, sent->second), sent->second.connection);
        }
        return std::nullopt;
    }

    MaybeTrouble exchange_bytes(const Step& step, const std::string& on) {
        auto bytes = from_hex(step.text("bytes"));
        if (!bytes) return Trouble{"bytes: expected an even number of hexadecimal digits"};
        cluster_.send(on, std::move(*bytes));
        const auto frame = cluster_.receive(on, patience(step));
        compare(step, frame ? Json(wire::to_hex(*frame)) : absence(frame.error()), on);
        return std::nullopt;
    }

    MaybeTrouble ask(const Step& step, const std::string& on) {
        const sim::Instant limit = cluster_.now() + kAsksAgainFor;
        for (std::int64_t left = step.number("times", 1);; --left) {
            const auto sent = send(step, step.text("ask"), on);
            if (!sent) return sent.error();
            const Json told = answer(step, *sent);
            if (left > 1) continue;
            if (is_awaited(step, told) || cluster_.now() >= limit) {
                compare(step, told, on);
                return std::nullopt;
            }
            if (told == "closed") cluster_.close(on);
            cluster_.pass(kAsksAgainAfter);
        }
    }

    MaybeTrouble ask_zookeeper(const Step& step) {
        const auto request = znode_request(step.text("znode"), step.keys.value("data", Json()));
        if (!request) return Trouble{"znode: expected a verb and a path"};
        if (!script_.cluster.has_zookeeper) return Trouble{"znode: the cluster has no ZooKeeper"};
        const sim::Instant limit = cluster_.now() + kAsksAgainFor;
        for (;; cluster_.pass(kAsksAgainAfter)) {
            const auto reply = cluster_.ask_zookeeper(*request);
            const Json told = reply ? znode_answer(*request, *reply) : Json("closed");
            if (!is_awaited(step, told) && cluster_.now() < limit) continue;
            compare(step, told, "");
            return std::nullopt;
        }
    }

    static bool is_awaited(const Step& step, const Json& told) {
        const Json until = step.keys.value("until", Json::object());
        for (const auto& [pointer, expected] : until.items()) {
            const Json* found = find_at(told, pointer);
            if ((found ? as_text(*found) : "") != as_text(expected)) return false;
        }
        return true;
    }

    sim::Result<Request, Trouble> send(const Step& step, const std::string& name,
                                       const std::string& on) {
        const auto api =
            std::ranges::find(wire::all_apis(), std::string_view(name), &wire::Api::name);
        const auto version = static_cast<std::int16_t>(step.number("v", 0));
        BodyValues values(bindings_, cluster_.now_ms());
        const Json body = values.resolve(step.keys.value("body", Json::object()));
        if (values.error()) return sim::Failure(Trouble{*values.error()});
        const auto encoded = encode_json(*find_layout(name + "Request"), body, version);
        if (!encoded) return sim::Failure(Trouble{encoded.error()});

        const auto claimed = static_cast<std::int16_t>(step.number("claim_v", version));
        cluster_.send(on, request_frame(api->key, {version, claimed, ++correlation_id_}, *encoded));
        return Request{on, &*api, static_cast<std::int16_t>(step.number("answer_v", version)),
                       correlation_id_};
    }

    static sim::Duration patience(const Step& step) {
        return 1_ms * step.number("within_ms", kPatienceMs);
    }

    static Json absence(NoFrame why) { return why == NoFrame::kNone ? "none" : "closed"; }

    /// Waits for the answer, binds the values that the step names, and makes the answer comparable.
    Json answer(const Step& step, const Request& sent) {
        while (true) {
            auto frame = cluster_.receive(sent.connection, patience(step));
            if (!frame) return absence(frame.error());
            wire::Reader reader{wire::Bytes(std::move(*frame))};
            const auto header =
                wire::decode_response_header(reader, sent.api->key, sent.answer_version);
            // The late answer to a request of an earlier step.
            if (header && header->correlation_id < sent.correlation_id) continue;
            if (!header || header->correlation_id != sent.correlation_id) {
                return "an answer to something else";
            }
            // Kafka's JSON contains the records of Fetch answers only.
            const RecordsForm records =
                sent.api->key == wire::ApiKey::kFetch ? RecordsForm::kWhole : RecordsForm::kEmpty;
            const auto message = decode_json(*find_layout(std::string(sent.api->name) + "Response"),
                                             reader, sent.answer_version, records);
            if (!message) return "an answer that is " + to_string(message.error());
            bind(step, *message);
            std::set<std::string> left_out;
            for (const Json& field : step.keys.value("without", Json::array())) {
                left_out.insert(as_text(field));
            }
            Json told = comparable(*message, bindings_, left_out);
            // With ZooKeeper it is the real controller; in KRaft it is any broker.
            if (script_.cluster.has_zookeeper && told.contains("controllerId")) {
                told["controllerId"] = message->at("controllerId");
            }
            return told;
        }
    }

    void bind(const Step& step, const Json& message) {
        const Json wanted = step.keys.value("bind", Json::object());
        for (const auto& [name, pointer] : wanted.items()) {
            const std::string place = as_text(pointer);
            const Json* value = find_at(message, place);
            if (value) bindings_.bind(name, place.substr(place.rfind('/') + 1), *value);
        }
    }

    void compare(const Step& step, const Json& told, const std::string& connection) {
        const Json& expected = step.keys.at("answer");
        // Kafka kept the connection open, so later steps need a new one.
        if (told == "closed" && expected != "closed") cluster_.close(connection);
        for (Difference& each : differences(expected, told)) {
            found_.push_back({step.line, std::move(each)});
        }
    }

    const Script& script_;
    TestCluster& cluster_;
    Bindings& bindings_;
    std::map<std::string, Request> sent_;  // By their names in the script.
    std::int32_t correlation_id_ = 0;
    std::vector<StepDifference> found_;
};

}  // namespace

sim::Result<std::vector<StepDifference>, ScriptError> play(const Script& script,
                                                           TestCluster& cluster,
                                                           Bindings& bindings) {
    return Player(script, cluster, bindings).play();
}

sim::Result<Played, ScriptError> play(const Script& script) {
    const auto cluster = TestCluster::make(script.cluster);
    if (!cluster) return sim::Failure(ScriptError{1, cluster.error()});
    Bindings bindings;
    auto found = play(script, **cluster, bindings);
    if (!found) return sim::Failure(std::move(found.error()));
    return Played{std::move(*found), (*cluster)->notes()};
}

}  // namespace assize::conformance
