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
constexpr std::int64_t kAsksAgainForMs = 30'000;
constexpr std::int64_t kPatienceMs = 60'000;

auto trouble(const Step& step, std::string reason) {
    return sim::Failure(ScriptError{step.line, std::move(reason)});
}

bool is_awaited(const Step& step, const Json& reported) {
    const Json until = step.keys.value("until", Json::object());
    for (const auto& [pointer, expected] : until.items()) {
        const Json* found = find_at(reported, pointer);
        if ((found ? as_text(*found) : "") != as_text(expected)) return false;
    }
    return true;
}

sim::Duration patience(const Step& step) {
    return 1_ms * step.number("within_ms", kPatienceMs);
}

Json absence(NoFrame why) {
    return why == NoFrame::kNone ? "none" : "closed";
}

}  // namespace

Player::Reported Player::take(const Step& step) {
    try {
        Reported reported = execute(step);
        // Kafka kept the connection open, so later steps need a new one.
        if (reported && *reported == "closed" && step.text("answer", "closed") != "closed") {
            const auto sent = sent_.find(step.text("answer_to"));
            cluster_.close(sent == sent_.end() ? step.text("on", "c1") : sent->second.connection);
        }
        return reported;
    } catch (const Json::exception& error) {  // A value of a wrong type.
        return trouble(step, error.what());
    }
}

Player::Reported Player::execute(const Step& step) {
    if (step.has("znode")) return ask_zookeeper(step);
    if (step.has("wait_ms")) cluster_.pass(1_ms * step.number("wait_ms", 0));
    if (step.has("node") && !cluster_.command_node(step.text("node"))) {
        return trouble(step, "node: there is no such node");
    }
    if (step.has("close")) cluster_.close(step.text("close"));
    const std::string on = step.text("on", "c1");
    if (!cluster_.is_connection(on)) return trouble(step, "on: there is no such node");
    if (step.has("bytes")) return exchange_bytes(step, on);
    if (step.has("ask")) return ask(step, on);
    if (step.has("send")) {
        auto sent = send(step, step.text("send"), on);
        if (!sent) return sim::Failure(sent.error());
        sent_.insert_or_assign(step.text("as"), std::move(*sent));
    }
    if (!step.has("answer_to")) return Json();
    const auto sent = sent_.find(step.text("answer_to"));
    if (sent == sent_.end()) return trouble(step, "answer_to: nothing was sent by that name");
    return respond(step, sent->second);
}

Player::Reported Player::exchange_bytes(const Step& step, const std::string& on) {
    auto bytes = from_hex(step.text("bytes"));
    if (!bytes) return trouble(step, "bytes: expected an even number of hexadecimal digits");
    cluster_.send(on, std::move(*bytes));
    const auto frame = cluster_.receive(on, patience(step));
    return frame ? Json(wire::to_hex(*frame)) : absence(frame.error());
}

Player::Reported Player::ask(const Step& step, const std::string& on) {
    const std::int64_t limit_ms = cluster_.now_ms() + kAsksAgainForMs;
    for (std::int64_t left = step.number("times", 1);; --left) {
        const auto sent = send(step, step.text("ask"), on);
        if (!sent) return sim::Failure(sent.error());
        Json reported = respond(step, *sent);
        if (left > 1) continue;
        if (is_awaited(step, reported) || cluster_.now_ms() >= limit_ms) return reported;
        if (reported == "closed") cluster_.close(on);
        cluster_.pass(kAsksAgainAfter);
    }
}

Player::Reported Player::ask_zookeeper(const Step& step) {
    const auto request = znode_request(step.text("znode"), step.keys.value("data", Json()));
    if (!request) return trouble(step, "znode: expected a verb and a path");
    if (!has_zookeeper_) return trouble(step, "znode: the cluster has no ZooKeeper");
    const std::int64_t limit_ms = cluster_.now_ms() + kAsksAgainForMs;
    for (;; cluster_.pass(kAsksAgainAfter)) {
        const auto reply = cluster_.ask_zookeeper(*request);
        Json reported = reply ? znode_response(*request, *reply) : Json("closed");
        if (is_awaited(step, reported) || cluster_.now_ms() >= limit_ms) return reported;
    }
}

sim::Result<Player::Request, ScriptError> Player::send(const Step& step, const std::string& name,
                                                       const std::string& on) {
    const auto api = std::ranges::find(wire::all_apis(), std::string_view(name), &wire::Api::name);
    const auto version = static_cast<std::int16_t>(step.number("v", 0));
    BodyValues values(bindings_, cluster_.now_ms());
    const Json body = values.resolve(step.keys.value("body", Json::object()));
    if (values.error()) return trouble(step, *values.error());
    const auto encoded = encode_json(*find_layout(name + "Request"), body, version);
    if (!encoded) return trouble(step, encoded.error());

    const auto claimed = static_cast<std::int16_t>(step.number("claim_v", version));
    cluster_.send(on, request_frame(api->key, {version, claimed, ++correlation_id_}, *encoded));
    return Request{on, &*api, static_cast<std::int16_t>(step.number("answer_v", version)),
                   correlation_id_};
}

Json Player::respond(const Step& step, const Request& sent) {
    while (true) {
        auto frame = cluster_.receive(sent.connection, patience(step));
        if (!frame) return absence(frame.error());
        wire::Reader reader{wire::Bytes(std::move(*frame))};
        const auto header =
            wire::decode_response_header(reader, sent.api->key, sent.response_version);
        // The late answer to a request of an earlier step.
        if (header && header->correlation_id < sent.correlation_id) continue;
        if (!header || header->correlation_id != sent.correlation_id) {
            return "an answer to something else";
        }
        // Kafka's JSON contains the records of Fetch answers only.
        const RecordsForm records =
            sent.api->key == wire::ApiKey::kFetch ? RecordsForm::kWhole : RecordsForm::kEmpty;
        const auto message = decode_json(*find_layout(std::string(sent.api->name) + "Response"),
                                         reader, sent.response_version, records);
        if (!message) return "an answer that is " + to_string(message.error());
        bind(step, *message);
        std::set<std::string> left_out;
        for (const Json& field : step.keys.value("without", Json::array())) {
            left_out.insert(as_text(field));
        }
        Json reported = comparable(*message, bindings_, left_out);
        // With ZooKeeper it is the real controller; in KRaft it is any broker.
        if (has_zookeeper_ && reported.contains("controllerId")) {
            reported["controllerId"] = message->at("controllerId");
        }
        return reported;
    }
}

void Player::bind(const Step& step, const Json& message) {
    const Json wanted = step.keys.value("bind", Json::object());
    for (const auto& [name, pointer] : wanted.items()) {
        const std::string place = as_text(pointer);
        const Json* value = find_at(message, place);
        if (value) bindings_.bind(name, place.substr(place.rfind('/') + 1), *value);
    }
}

sim::Result<std::vector<StepDifference>, ScriptError> play(const Script& script,
                                                           ScriptCluster& cluster,
                                                           Bindings& bindings) {
    Player player(cluster, script.cluster, bindings);
    std::vector<StepDifference> found;
    for (const Step& step : script.steps) {
        const auto reported = player.take(step);
        const Json expected = step.keys.value("answer", Json());
        if (!reported) {
            // After a difference a later step may fail for that reason; otherwise the script is
            // wrong.
            if (found.empty()) return sim::Failure(reported.error());
            found.push_back({step.line, {"", to_line(expected), reported.error().message}});
        } else if (!reported->is_null()) {
            for (Difference& each : differences(expected, *reported)) {
                found.push_back({step.line, std::move(each)});
            }
        }
    }
    return found;
}

sim::Result<Script, ScriptError> record(Script script, ScriptCluster& cluster) {
    Bindings bindings;
    Player player(cluster, script.cluster, bindings);
    for (Step& step : script.steps) {
        step.keys.erase("answer");
        auto reported = player.take(step);
        if (!reported) return sim::Failure(reported.error());
        if (!reported->is_null()) step.keys["answer"] = std::move(*reported);
    }
    return script;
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
