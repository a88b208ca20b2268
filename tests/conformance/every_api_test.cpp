// Sends the requests of every_api.jsonl, in all versions, to the broker and to the controller of a
// cluster with SASL and an authorizer.

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/broker/broker_requests.h"
#include "model/broker/request_needs.h"
#include "model/events/security.h"
#include "model/node/controller/controller_requests.h"
#include "model/wire/frame.h"
#include "tests/conformance/message_json.h"
#include "tests/conformance/player.h"
#include "tests/conformance/request_frame.h"
#include "tests/conformance/script_file.h"
#include "tests/source_path.h"

namespace assize::conformance {
namespace {

using namespace sim::literals;
using model::broker::AclOperation;
using model::broker::Need;
using model::broker::RequestNeeds;
using model::broker::ResourceType;
using wire::ApiKey;
using Findings = std::vector<std::string>;

const std::string kOwnFolder = source_path("tests/conformance");

// The users. The nodes and the setup use "admin".
const std::string kNoLogin = "";
const std::string kHandshakeOnly = "-";
const std::string kNoRights = "alice";
const std::string kMayDescribe = "bob";
const std::string kSuperUser = "carol";

/// The names and the data that the setup has stored.
constexpr const char* kSecrets[] = {"secret-topic",  "secret-other",       "secret-record",
                                    "secret-group",  "secret-modern",      "secret-idle",
                                    "secret-member", "secret-metadata",    "secret-transaction",
                                    "secret-user",   "__consumer_offsets", "__transaction_state"};

/// One request of every_api.jsonl in one version.
struct Call {
    Json line;
    std::int16_t version;
};

/// An API of the table of a broker or of a controller.
struct Offer {
    ApiKey key;
    std::string node;         // "broker" or "controller".
    std::vector<Call> calls;  // The newest version comes first.

    std::string api() const { return std::string(wire::find_api(key)->name); }
    std::string name() const { return node + " " + api(); }
    const RequestNeeds* needs() const {
        return node == "broker" ? model::broker::needs_of(key)
                                : model::broker::needs_at_controller(key);
    }
};

std::vector<Offer> all_offers() {
    std::vector<Json> lines;
    std::ifstream file(kOwnFolder + "/every_api.jsonl");
    for (std::string line; std::getline(file, line);) {
        if (!line.starts_with("#")) lines.push_back(Json::parse(line));
    }
    std::vector<Offer> offers;
    const auto add = [&](const std::string& node, const model::rpc::ApiVersionTable& table) {
        for (const auto& range : table.ranges()) {
            Offer offer{range.key, node, {}};
            for (std::int16_t version = range.max; version >= range.min; --version) {
                const std::size_t before = offer.calls.size();
                for (const Json& line : lines) {
                    if (line.at("ask") != offer.api() || line.value("to", node) != node) continue;
                    if (version < line.value("min_v", 0) || version > line.value("max_v", 99))
                        continue;
                    offer.calls.push_back({line, version});
                }
                EXPECT_GT(offer.calls.size(), before)
                    << "every_api.jsonl has no request for " << offer.name() << " v" << version;
            }
            offers.push_back(std::move(offer));
        }
    };
    model::config::BrokerConfig with_all_versions;
    with_all_versions.unstable_api_versions_enable = true;
    add("broker", model::broker::offered_versions(with_all_versions));
    add("controller", versions_of(model::broker::controller_requests()));
    return offers;
}

Offer offer_of_broker(ApiKey key) {
    const std::vector<Offer> offers = all_offers();
    return *std::ranges::find(offers, key, &Offer::key);
}

std::set<Need> declared_by(const RequestNeeds& needs) {
    std::set<Need> all(std::begin(needs.of_request), std::end(needs.of_request));
    all.insert(std::begin(needs.in_handler), std::end(needs.in_handler));
    all.erase(Need());
    return all;
}

/// Adds the error codes of all parts of a response, except 0.
void collect_errors(const Json& value, std::set<int>& errors) {
    if (!value.is_structured()) return;
    for (const auto& [key, part] : value.items()) {
        if ((key == "errorCode" || key == "partitionErrorCode") && part != 0)
            errors.insert(part.get<int>());
        collect_errors(part, errors);
    }
}

struct Exchange {
    std::string request;   // The bytes of the body.
    std::string response;  // The bytes of the frame; empty if there was none.
    Json decoded;
    std::set<int> errors;
    bool is_closed = false;  // By the node, afterwards.

    bool is_denied() const {
        using enum wire::ErrorCode;
        for (const auto error :
             {kTopicAuthorizationFailed, kGroupAuthorizationFailed, kClusterAuthorizationFailed,
              kTransactionalIdAuthorizationFailed, kDelegationTokenAuthorizationFailed}) {
            if (errors.contains(static_cast<int>(error))) return true;
        }
        return false;
    }
    bool reveals(const char* secret) const {
        return response.find(secret) != std::string::npos &&
               request.find(secret) == std::string::npos;
    }
};

/// One node with topics, records, groups, an open transaction, ACLs, a quota and a credential.
class GuardedCluster final : sim::TraceSubscriber {
public:
    /// The questions to the authorizers for the users of the tests.
    std::set<Need> asked, required;

    GuardedCluster() {
        Script setup =
            read_script_file(kOwnFolder + "/security/every_api_without_rights.transcript").value();
        std::erase_if(setup.steps, [](const Step& step) { return step.text("on") != "admin"; });
        const auto jaas = std::ranges::find(setup.cluster.settings,
                                            "listener.name.plaintext.plain.sasl.jaas.config",
                                            &WantedCluster::Setting::key)
                              ->value;
        setup.cluster.settings.insert(setup.cluster.settings.end(),
                                      {{"listener.security.protocol.map",
                                        "CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT"},
                                       {"listener.name.controller.plain.sasl.jaas.config", jaas},
                                       {"sasl.mechanism.controller.protocol", "PLAIN"},
                                       {"super.users", "User:admin;User:" + kSuperUser},
                                       {"unstable.api.versions.enable", "true"},
                                       // Only requests may change the state.
                                       {"metadata.max.idle.interval.ms", "0"},
                                       {"group.consumer.max.session.timeout.ms", "900000"},
                                       {"group.consumer.session.timeout.ms", "900000"}});
        cluster_ = std::move(TestCluster::make(setup.cluster).value());
        EXPECT_EQ(cluster_->notes(), Findings());
        EXPECT_TRUE(play(setup, *cluster_, bindings_).value().empty());
        bindings_.bind("cluster", "", model::ClusterConfig().cluster_id);
        bindings_.bind("epoch", "",
                       cluster_->nodes().image()->broker(model::BrokerId(1))->epoch.value());
        cluster_->trace().subscribe(*this);
    }
    ~GuardedCluster() override { cluster_->trace().unsubscribe(*this); }

    /// Sends the request on a new connection.
    Exchange send(const std::string& user, const Offer& offer, const Call& call) {
        const std::string on = offer.node == "broker" ? "test" : "test@1:controller";
        if (user != kNoLogin) exchange(on, "SaslHandshake", 1, {{"mechanism", "PLAIN"}});
        if (user != kNoLogin && user != kHandshakeOnly) {
            const std::string token = '\0' + user + '\0' + user + "-pw";
            const auto login =
                exchange(on, "SaslAuthenticate", 2, {{"authBytes", {{"$text", token}}}});
            EXPECT_TRUE(!login.response.empty() && login.errors.empty()) << offer.name();
        }
        api_ = offer.api();
        Exchange result = exchange(on, api_, call.version, call.line.at("body"));
        if (user == kNoLogin || user == kHandshakeOnly) {
            const auto more = cluster_->receive(on, 1_s);
            result.is_closed = !more && more.error() == NoFrame::kClosed;
        }
        cluster_->close(on);
        return result;
    }

    /// Returns the end of the metadata log, the sizes of all other logs, and the state of the
    /// groups and transactions.
    Json state() {
        cluster_->pass(200_ms);  // For effects that follow a response.
        const auto of = [&](const char* api, std::int16_t version, const char* body) {
            return exchange("admin", api, version, Json::parse(body)).decoded;
        };
        Json quorum =
            of("DescribeQuorum", 0,
               R"({"topics":[{"topicName":"__cluster_metadata","partitions":[{}]}]})")["topics"][0]
                                                                                      ["partitions"]
                                                                                      [0];
        return {{"metadata",
                 {quorum["leaderEpoch"], quorum["highWatermark"], quorum["observers"].size()}},
                {"logs", of("DescribeLogDirs", 1, R"({"topics":null})")},
                {"start",
                 of("ListOffsets", 1,
                    R"({"topics":[{"name":"secret-topic","partitions":[{"timestamp":-2}]}]})")},
                {"groups", of("ListGroups", 5, "{}")},
                {"classic", of("DescribeGroups", 6, R"({"groups":["secret-group"]})")},
                {"modern", of("ConsumerGroupDescribe", 1, R"({"groupIds":["secret-modern"]})")},
                {"transactions", of("ListTransactions", 0, "{}")}};
    }

private:
    void on_event(const sim::Event& event) override {
        const auto* decided = event.as<model::AccessDecided>();
        if (!decided || decided->api != api_ || decided->principal == "User:admin") return;
        const Need need{AclOperation(decided->operation), ResourceType(decided->resource_type)};
        asked.insert(need);
        if (decided->question != model::AccessQuestion::kOptional) required.insert(need);
    }

    Exchange exchange(const std::string& on, const std::string& api, std::int16_t version,
                      const Json& body) {
        const MessageLayout& layout = *find_layout(api + "Request");
        BodyValues values(bindings_, cluster_->now_ms());
        const auto bytes = encode_json(layout, values.resolve(body), version);
        if (!bytes || values.error()) {
            ADD_FAILURE() << api << ": " << (bytes ? *values.error() : bytes.error());
            return {};
        }
        const auto text_of = [](const std::vector<std::byte>& all) {
            return std::string(reinterpret_cast<const char*>(all.data()), all.size());
        };
        Exchange result{.request = text_of(*bytes), .response = {}, .decoded = {}, .errors = {}};
        cluster_->send(on, request_frame(*layout.api_key, {version, version, 1}, *bytes));
        auto frame = cluster_->receive(on, 5_s);
        if (!frame) return result;
        result.response = text_of(*frame);
        wire::Reader reader{wire::Bytes(std::move(*frame))};
        EXPECT_TRUE(wire::decode_response_header(reader, *layout.api_key, version));
        const auto decoded = decode_json(*find_layout(api + "Response"), reader, version);
        EXPECT_TRUE(decoded) << api << " v" << version;
        if (decoded) result.decoded = *decoded;
        collect_errors(result.decoded, result.errors);
        return result;
    }

    std::unique_ptr<TestCluster> cluster_;
    Bindings bindings_;
    std::string api_;  // Of the last request of a user.
};

/// Sends all requests of an API, and returns what the user must not have got.
Findings gains_of(const std::string& user, const Offer& offer, GuardedCluster& cluster) {
    Findings gains;
    const Json before = cluster.state();
    const bool is_public = declared_by(*offer.needs()).empty();
    for (const Call& call : offer.calls) {
        const Exchange got = cluster.send(user, offer, call);
        const auto add = [&](const std::string& what) {
            gains.push_back(fmt::format("{} v{}: {}", offer.name(), call.version, what));
        };
        for (const char* secret : kSecrets) {
            const bool may_see = user == kMayDescribe && secret != std::string("secret-record");
            if (got.reveals(secret) && !may_see) add(fmt::format("reveals {}", secret));
        }
        if (user == kNoLogin || user == kHandshakeOnly) {
            const bool concerns_login =
                offer.key == ApiKey::kApiVersions || offer.api().starts_with("Sasl");
            // After a handshake, Kafka sends ILLEGAL_SASL_STATE before it closes the connection.
            constexpr int kIllegalState = static_cast<int>(wire::ErrorCode::kIllegalSaslState);
            const bool is_error = got.errors.size() == got.errors.count(kIllegalState);
            const bool is_rejected =
                got.is_closed && (got.response.empty() || (user == kHandshakeOnly && is_error));
            if (!is_rejected && !concerns_login) add("is answered");
        } else if (user != kMayDescribe && !is_public && !call.line.value("lists", false)) {
            if (!got.is_denied()) add("is not denied");
        }
    }
    for (const Json& change : Json::diff(before, cluster.state())) {
        gains.push_back(fmt::format("{} changes {}", offer.name(), as_text(change.at("path"))));
    }
    return gains;
}

void expect_no_gains(const std::string& user) {
    GuardedCluster cluster;
    for (const Offer& offer : all_offers()) {
        ASSERT_TRUE(offer.needs()) << offer.name() << " declares no needs";
        EXPECT_EQ(gains_of(user, offer, cluster), Findings());
    }
}

TEST(EveryApi, without_a_login_changes_nothing_and_is_not_answered) {
    expect_no_gains(kNoLogin);
    expect_no_gains(kHandshakeOnly);
}

TEST(EveryApi, without_rights_is_denied_changes_nothing_and_reveals_nothing) {
    expect_no_gains(kNoRights);
}

TEST(EveryApi, with_describe_alone_changes_nothing_and_returns_no_record) {
    expect_no_gains(kMayDescribe);
}

TEST(EveryApi, has_gains_that_are_found_if_the_user_has_the_rights) {
    GuardedCluster cluster;
    const auto has = [&](ApiKey key, const std::string& text) {
        return std::ranges::any_of(
            gains_of(kSuperUser, offer_of_broker(key), cluster),
            [&](const std::string& gain) { return gain.find(text) != std::string::npos; });
    };
    EXPECT_TRUE(has(ApiKey::kFetch, "v4: reveals secret-record"));
    EXPECT_TRUE(has(ApiKey::kMetadata, "v12: reveals secret-topic"));
    EXPECT_TRUE(has(ApiKey::kHeartbeat, "v0: is not denied"));
    EXPECT_TRUE(has(ApiKey::kProduce, "changes /logs"));
    EXPECT_TRUE(has(ApiKey::kDeleteRecords, "changes /start"));
    EXPECT_TRUE(has(ApiKey::kJoinGroup, "changes /groups"));
    EXPECT_TRUE(has(ApiKey::kEndTxn, "changes /transactions"));
    EXPECT_TRUE(has(ApiKey::kCreateAcls, "changes /metadata"));
}

/// Returns the differences between the declared needs and the questions of the handler.
Findings differences_from(const std::set<Need>& declared, const GuardedCluster& cluster) {
    Findings found;
    const auto add = [&](const char* what, const Need& need) {
        found.push_back(
            fmt::format("{} {} {}", what, to_string(need.operation), to_string(need.type)));
    };
    for (const Need& need : declared) {
        if (!cluster.asked.contains(need)) add("never asks for", need);
    }
    // Authorized operations add optional questions.
    for (const Need& need : cluster.required) {
        if (!declared.contains(need)) add("does not declare", need);
    }
    return found;
}

/// APIs whose request also fails for a super user, with another error.
const std::set<ApiKey> kFailAnyway = {
    // The connection has logged in.
    ApiKey::kSaslHandshake, ApiKey::kSaslAuthenticate,
    // The model has no delegation tokens, and its voters never change.
    ApiKey::kCreateDelegationToken, ApiKey::kRenewDelegationToken, ApiKey::kExpireDelegationToken,
    ApiKey::kDescribeDelegationToken, ApiKey::kAddRaftVoter, ApiKey::kRemoveRaftVoter,
    ApiKey::kUnregisterController,
    // The metadata log is too short for a snapshot.
    ApiKey::kFetchSnapshot};

TEST(EveryApi, asks_for_the_rights_that_it_declares_and_serves_a_super_user) {
    for (const Offer& offer : all_offers()) {
        ASSERT_TRUE(offer.needs()) << offer.name() << " declares no needs";
        const std::set<Need> declared = declared_by(*offer.needs());
        GuardedCluster cluster;
        for (const std::string& user : {kNoRights, kMayDescribe}) {
            for (const Call& call : offer.calls) cluster.send(user, offer, call);
        }
        // Later requests may fail because of the effect of this one.
        const Json before = cluster.state();
        const Exchange first = cluster.send(kSuperUser, offer, offer.calls.front());
        const bool is_served =
            !first.response.empty() && (first.errors.empty() || cluster.state() != before);
        EXPECT_FALSE(first.is_denied()) << offer.name();
        EXPECT_EQ(is_served, !kFailAnyway.contains(offer.key))
            << offer.name() << " " << to_line(first.decoded);
        for (const Call& call : offer.calls) {
            if (&call != &offer.calls.front()) cluster.send(kSuperUser, offer, call);
        }
        EXPECT_EQ(differences_from(declared, cluster), Findings()) << offer.name();
    }
}

TEST(EveryApi, is_found_if_its_handler_asks_for_other_rights_than_it_declares) {
    GuardedCluster cluster;
    const Offer offer = offer_of_broker(ApiKey::kListOffsets);
    cluster.send(kNoRights, offer, offer.calls.front());
    EXPECT_EQ(differences_from({{AclOperation::kRead, ResourceType::kTopic}}, cluster),
              (Findings{"never asks for READ TOPIC", "does not declare DESCRIBE TOPIC"}));
}

}  // namespace
}  // namespace assize::conformance
