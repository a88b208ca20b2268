#include "scenarios/audit/live/admin_client.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "model/config/key_definitions.h"
#include "model/config/key_text.h"
#include "model/security/jaas.h"
#include "reports/words/quoting.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/withheld_keys.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/key_store.h"
#include "sim/native/os/stopwatch.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios::audit {

namespace {

constexpr std::pair<std::string_view, const char*> kKeysOfJaasOptions[] = {
    {"username", "sasl.username"},
    {"password", "sasl.password"},
    {"keyTab", "sasl.kerberos.keytab"},
    {"principal", "sasl.kerberos.principal"},
    {"serviceName", "sasl.kerberos.service.name"},
};

// The keys of librdkafka that name neither a file nor code. Keys that are in none of these lists,
// such as sasl.kerberos.kinit.cmd and ssl.engine.location, need --allow-commands.
constexpr std::string_view kHarmlessLoginKeys =
    "client.id security.protocol sasl.mechanism sasl.mechanisms sasl.username *.password ssl.*.pem "
    "ssl.cipher.suites ssl.curves.list ssl.sigalgs.list ssl.endpoint.identification.algorithm "
    "enable.ssl.certificate.verification sasl.kerberos.min.time.before.relogin "
    "enable.sasl.oauthbearer.unsecure.jwt sasl.oauthbearer.config sasl.oauthbearer.method "
    "sasl.oauthbearer.client.id sasl.oauthbearer.client.secret sasl.oauthbearer.scope "
    "sasl.oauthbearer.extensions sasl.kerberos.service.name";
constexpr std::string_view kLoginKeysOfFiles =
    "ssl.ca.location ssl.certificate.location ssl.crl.location ssl.key.location "
    "sasl.kerberos.keytab";
// librdkafka inserts these values into a shell command, and does not escape them.
constexpr std::string_view kLoginKeysForShell = "sasl.kerberos.keytab sasl.kerberos.principal";

// Restores the line feeds of a PEM text. In a properties file, a PEM text is written with
// continuation lines, so the parsed value is one long line. Java accepts this form, but OpenSSL
// rejects it.
std::string pem_with_line_feeds(std::string_view text) {
    constexpr std::string_view kDashes = "-----";
    std::string pem;
    bool is_label = false;
    for (std::size_t end; (end = text.find(kDashes)) != text.npos; is_label = !is_label) {
        std::string part(text.substr(0, end));
        if (!is_label) std::erase_if(part, [](unsigned char each) { return each <= ' '; });
        pem += fmt::format("{}{}{}", part, is_label ? "" : "\n", kDashes) + (is_label ? "\n" : "");
        text.remove_prefix(end + kDashes.size());
    }
    return pem;
}

class CommandConfig {
public:
    using Outcome = sim::Result<void, std::string>;

    CommandConfig(rd_kafka_conf_t& conf, const BrokerFile& file)
        : conf_(conf), folder_(std::filesystem::path(file.path).parent_path()) {
        for (const auto& each : file.properties) {
            values_[each.key] = model::config::trimmed(each.value);
        }
    }

    Outcome apply(const std::string& key) {
        const std::string& value = values_[key];
        if (key == "ssl.endpoint.identification.algorithm" && value.empty())
            return set(key, "none");
        if (value.empty()) return {};
        if (key == "sasl.jaas.config") return set_login(value);
        if (key == "ssl.truststore.certificates") return trust(pem_with_line_feeds(value), key);
        if (key == "ssl.keystore.key") {
            const std::string pem = value + values_["ssl.keystore.certificate.chain"];
            return identify(pem_with_line_feeds(pem), key);
        }
        if (key == "ssl.truststore.location" || key == "ssl.keystore.location") {
            TRY(confine_path(value, {folder_}));
            const auto bytes = TRY(os::read_whole_file(value));
            return key == "ssl.keystore.location" ? identify(bytes, value) : trust(bytes, value);
        }
        // Skip a cipher list in Java's notation. Java uses IANA's names, which start with "TLS_",
        // but librdkafka expects OpenSSL's names.
        if (key == "ssl.cipher.suites" && value.starts_with("TLS_")) return {};
        const bool is_for_login = key == "security.protocol" || key == "client.id" ||
                                  key.find("ssl.") != key.npos || key.find("sasl.") != key.npos;
        return is_for_login ? set(key, value) : Outcome();
    }

private:
    Outcome confine(const std::string& key, const std::string& value) const {
        const bool is_file = matches_any_key(kLoginKeysOfFiles, key);
        const bool concerns_system = key == "ssl.ca.location" && value == "probe";
        if (is_file && !concerns_system) TRY(confine_path(value, {folder_}));
        bool is_harmless = is_file || matches_any_key(kHarmlessLoginKeys, key);
        if (matches_any_key(kLoginKeysForShell, key))
            is_harmless = reports::for_shell(value) == value && !value.starts_with('-');
        if (key == "sasl.oauthbearer.token.endpoint.url") is_harmless = value.starts_with("http");
        if (is_harmless || permissions().commands) return {};
        return sim::Failure(fmt::format(
            "'{}' may start a program or load a library; to use it, add --allow-commands", key));
    }

    Outcome set(const std::string& key, const std::string& value) {
        const auto result = rd_kafka_conf_set(&conf_, key.c_str(), value.c_str(), nullptr, 0);
        const bool is_java = model::config::find_key(model::config::Scope::kAdmin, key);
        // The value has no effect before the client is created.
        if (result == RD_KAFKA_CONF_OK) return confine(key, value);
        if (result == RD_KAFKA_CONF_UNKNOWN && is_java) return {};
        // Do not use librdkafka's error message, because it quotes the value, which may be a
        // secret.
        return sim::Failure(
            fmt::format("librdkafka does not take {} '{}'",
                        result == RD_KAFKA_CONF_UNKNOWN ? "the key" : "this value of", key));
    }

    Outcome set_login(const std::string& text) {
        const auto jaas = model::security::Jaas::parse(text);
        if (!jaas) return sim::Failure("sasl.jaas.config: " + jaas.error());
        for (const auto& [option, key] : kKeysOfJaasOptions) {
            const auto found = jaas->options.find(option);
            if (found == jaas->options.end()) continue;
            TRY(set(key, found->second));
        }
        return {};
    }

    Outcome trust(const std::string& bytes, const std::string& name) {
        auto store = TRY(os::read_key_store(bytes, name, values_["ssl.truststore.password"]));
        store.key = nullptr;
        // Do not use `ssl.ca.pem`, because it would load only the first certificate.
        const std::string pem = store.pem();
        std::array<char, 512> error{};
        if (rd_kafka_conf_set_ssl_cert(&conf_, RD_KAFKA_CERT_CA, RD_KAFKA_CERT_ENC_PEM, pem.data(),
                                       pem.size(), error.data(),
                                       error.size()) == RD_KAFKA_CONF_OK) {
            return {};
        }
        return sim::Failure(name + ": " + error.data());
    }

    Outcome identify(const std::string& bytes, const std::string& name) {
        const char* password = os::is_pem(bytes) ? "ssl.key.password" : "ssl.keystore.password";
        const auto store = TRY(os::read_key_store(bytes, name, values_[password]));
        if (!store.key) return sim::Failure(name + ": it has no private key");
        TRY(set("ssl.key.pem", store.pem()));
        return set("ssl.certificate.pem", store.pem());
    }

    rd_kafka_conf_t& conf_;
    std::filesystem::path folder_;
    model::config::Settings values_;
};

// read_cluster() must fail within ten seconds, so the connection timeout and the timeout for one
// response add up to less than ten seconds.
constexpr std::int64_t kConnectTimeoutMs = 5000;
constexpr int kResponseTimeoutMs = 4000;
constexpr int kProbeTimeoutMs = 500;
// How long to keep waiting after librdkafka reports that all brokers are down. At that point,
// librdkafka has tried only one address of each broker, and another address may still work.
constexpr std::int64_t kOtherAddressesMs = 1500;
constexpr std::size_t kTopicsPerRequest = 100;

template <class T>
using OwnedByLibrdkafka = std::unique_ptr<T, void (*)(T*)>;

void send_describe_configs(rd_kafka_t* handle, rd_kafka_ResourceType_t type,
                           std::span<const std::string> names, rd_kafka_queue_t* responses) {
    std::vector<rd_kafka_ConfigResource_t*> resources;
    for (const auto& name : names) {
        resources.push_back(rd_kafka_ConfigResource_new(type, name.c_str()));
    }
    const OwnedByLibrdkafka<rd_kafka_AdminOptions_t> options(
        rd_kafka_AdminOptions_new(handle, RD_KAFKA_ADMIN_OP_DESCRIBECONFIGS),
        rd_kafka_AdminOptions_destroy);
    rd_kafka_AdminOptions_set_request_timeout(options.get(), kResponseTimeoutMs, nullptr, 0);
    rd_kafka_DescribeConfigs(handle, resources.data(), resources.size(), options.get(), responses);
    rd_kafka_ConfigResource_destroy_array(resources.data(), resources.size());
}

DescribedConfig described_config_of(const rd_kafka_ConfigResource_t* resource) {
    DescribedConfig config{.name = rd_kafka_ConfigResource_name(resource)};
    const bool is_topic = rd_kafka_ConfigResource_type(resource) == RD_KAFKA_RESOURCE_TOPIC;
    std::size_t count = 0;
    const auto* entries = rd_kafka_ConfigResource_configs(resource, &count);
    for (const rd_kafka_ConfigEntry_t* entry : std::span(entries, count)) {
        const char* key = rd_kafka_ConfigEntry_name(entry);
        const char* value = rd_kafka_ConfigEntry_value(entry);
        if (!value || rd_kafka_ConfigEntry_is_sensitive(entry) == 1) continue;
        const auto source = rd_kafka_ConfigEntry_source(entry);
        const bool is_own = is_topic ? source == RD_KAFKA_CONFIG_SOURCE_DYNAMIC_TOPIC_CONFIG
                                     : source != RD_KAFKA_CONFIG_SOURCE_DEFAULT_CONFIG;
        if (is_own) config.own[key] = value;
        config.all[key] = value;
    }
    return config;
}

/// Applies the TLS and SASL settings of a properties file to `conf`, and skips all other keys. The
/// file can use librdkafka's or Java's key names. Stores must be in PEM or PKCS#12 format.
/// Departs: librdkafka 2.0 sends the certificate of a keystore without the rest of its chain.
/// Fails: a file cannot be read, a store is in JKS format, or librdkafka rejects a key. Errors
/// never contain secrets.
sim::Result<void, FileError> apply_command_config(rd_kafka_conf_t& conf, const std::string& path) {
    const auto file = TRY(read_properties_file(path));
    CommandConfig config(conf, file);
    for (const BrokerFile::Property& each : file.properties) {
        if (const auto done = config.apply(each.key); !done) {
            return sim::Failure(
                FileError{.path = path, .line = each.line, .message = done.error()});
        }
    }
    return {};
}

}  // namespace

sim::Result<AdminSettings, FileError> admin_settings(
    const std::optional<std::string>& command_config) {
    AdminSettings conf(rd_kafka_conf_new(), rd_kafka_conf_destroy);
    rd_kafka_conf_set_log_cb(conf.get(), nullptr);
    rd_kafka_conf_set(conf.get(), "client.id", "assize-audit", nullptr, 0);
    if (command_config) TRY(apply_command_config(*conf, *command_config));
    return conf;
}

sim::Result<void, FileError> AdminClient::connect(
    const std::string& bootstrap_servers, const std::optional<std::string>& command_config) {
    const auto fail = [&](const std::string& message) {
        return sim::Failure(FileError{"--bootstrap-server " + bootstrap_servers, 0, 0, message});
    };
    AdminSettings conf = TRY(admin_settings(command_config));
    if (const auto done = create_handle(bootstrap_servers, std::move(conf)); !done) {
        return fail(done.error());
    }

    const os::Stopwatch stopwatch;
    const auto now_ms = [&] { return stopwatch.elapsed_ns() / 1'000'000; };
    for (std::int64_t end = kConnectTimeoutMs; now_ms() < end;) {
        const rd_kafka_metadata_t* brokers = nullptr;
        if (!rd_kafka_metadata(handle_.get(), 0, nullptr, &brokers, kProbeTimeoutMs)) {
            rd_kafka_metadata_destroy(brokers);
            rd_kafka_poll(handle_.get(), 0);
            connections_->problem = {};
            if (connections_->relay) connections_->relay->forget_problem();
            return {};
        }
        if (poll_problem().is_rejection) return fail(with_reason("the login failed"));
        if (connections_->are_all_down) end = std::min(end, now_ms() + kOtherAddressesMs);
    }
    const std::string message = with_reason("no broker has answered") +
                                "; check the address, and the settings in --command-config";
    // Leak the handle. One of its threads may be waiting for a DNS server, and destroying the
    // handle would block until that thread ends.
    if (!connections_->are_all_down) {
        if (connections_->relay) connections_->relay->stop();
        static_cast<void>(handle_.release());
        static_cast<void>(connections_.release());
    }
    return fail(message);
}

sim::Result<void, std::string> AdminClient::create_handle(const std::string& bootstrap_servers,
                                                          AdminSettings conf) {
    if (ScramRelay::is_needed(*conf)) {
        conf = TRY(connections_->relay.emplace().take_over(std::move(conf)));
        rd_kafka_conf_set_log_cb(conf.get(), nullptr);
        rd_kafka_conf_set_connect_cb(conf.get(), [](int socket, const sockaddr* address, int size,
                                                    const char* name, void* own) {
            return static_cast<Connections*>(own)->relay->connect(socket, address, size, name);
        });
    }
    rd_kafka_conf_set(conf.get(), "bootstrap.servers", bootstrap_servers.c_str(), nullptr, 0);
    rd_kafka_conf_set(conf.get(), "allow.auto.create.topics", "false", nullptr, 0);
    rd_kafka_conf_set_error_cb(conf.get(), on_error);
    rd_kafka_conf_set_opaque(conf.get(), connections_.get());
    // Use a producer handle without idempotence, because it sends no requests by itself and joins
    // no group.
    std::array<char, 512> error{};
    handle_.reset(rd_kafka_new(RD_KAFKA_PRODUCER, conf.get(), error.data(), error.size()));
    if (!handle_) return sim::Failure<std::string>(error.data());
    static_cast<void>(conf.release());  // The handle now owns the configuration.
    return {};
}

sim::Result<AdminClient::Metadata, std::string> AdminClient::metadata() {
    const rd_kafka_metadata_t* all = nullptr;
    const auto code = rd_kafka_metadata(handle_.get(), 1, nullptr, &all, kResponseTimeoutMs);
    if (!code) return Metadata(all, rd_kafka_metadata_destroy);
    return sim::Failure(with_reason(fmt::format("Metadata failed ({})", rd_kafka_err2str(code))));
}

sim::Result<std::vector<DescribedConfig>, std::string> AdminClient::describe(
    rd_kafka_ResourceType_t type, const std::vector<std::string>& names) {
    const bool of_topics = type == RD_KAFKA_RESOURCE_TOPIC;
    const OwnedByLibrdkafka<rd_kafka_queue_t> responses(rd_kafka_queue_new(handle_.get()),
                                                        rd_kafka_queue_destroy);
    std::vector<DescribedConfig> configs;
    for (std::span<const std::string> left = names; !left.empty();) {
        // Request one broker at a time, because a broker describes only itself.
        const auto batch = left.first(of_topics ? std::min(left.size(), kTopicsPerRequest) : 1);
        left = left.subspan(batch.size());
        send_describe_configs(handle_.get(), type, batch, responses.get());
        const OwnedByLibrdkafka<rd_kafka_event_t> conclusion(
            rd_kafka_queue_poll(responses.get(), -1), rd_kafka_event_destroy);
        const auto failure = [&](std::string_view name, rd_kafka_resp_err_t code) {
            return fmt::format("DescribeConfigs of {} {} failed ({})",
                               of_topics ? "topic" : "broker", name, rd_kafka_err2str(code));
        };
        if (const auto code = rd_kafka_event_error(conclusion.get())) {
            return sim::Failure(with_reason(failure(batch.front(), code)));
        }
        std::size_t count = 0;
        const auto* resources = rd_kafka_DescribeConfigs_result_resources(
            rd_kafka_event_DescribeConfigs_result(conclusion.get()), &count);
        for (const rd_kafka_ConfigResource_t* resource : std::span(resources, count)) {
            const auto code = rd_kafka_ConfigResource_error(resource);
            if (!code) configs.push_back(described_config_of(resource));
            if (!code || code == RD_KAFKA_RESP_ERR_UNKNOWN_TOPIC_OR_PART) continue;
            const bool is_denied = code == RD_KAFKA_RESP_ERR_TOPIC_AUTHORIZATION_FAILED ||
                                   code == RD_KAFKA_RESP_ERR_CLUSTER_AUTHORIZATION_FAILED;
            return sim::Failure(
                failure(rd_kafka_ConfigResource_name(resource), code) +
                (is_denied
                     ? ": the user needs the ACL DescribeConfigs on the cluster and its topics"
                     : ""));
        }
    }
    return configs;
}

void AdminClient::on_error(rd_kafka_t*, int code, const char* reason, void* connections) {
    Connections& own = *static_cast<Connections*>(connections);
    if (code == RD_KAFKA_RESP_ERR__ALL_BROKERS_DOWN) {
        own.are_all_down = true;
    } else if (!own.problem.is_rejection) {
        own.problem = {reason, code == RD_KAFKA_RESP_ERR__AUTHENTICATION};
    }
}

// Prefers the relay's problem, because librdkafka sees only that the relay has closed a connection.
ScramRelay::Problem AdminClient::poll_problem() {
    rd_kafka_poll(handle_.get(), 0);
    auto relayed = connections_->relay ? connections_->relay->problem() : ScramRelay::Problem();
    return relayed.reason.empty() ? connections_->problem : relayed;
}

std::string AdminClient::with_reason(const std::string& failure) {
    const std::string reason = poll_problem().reason;
    return reason.empty() ? failure : fmt::format("{}: {}", failure, reason);
}

}  // namespace assize::scenarios::audit
