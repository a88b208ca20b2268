#include "scenarios/tools/audit/live/command_config.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "model/config/key_facts.h"
#include "model/config/key_text.h"
#include "model/config/values.h"
#include "model/security/jaas.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/os/input_file.h"
#include "scenarios/os/key_store.h"

namespace assize::scenarios::audit {

namespace {

constexpr std::pair<std::string_view, const char*> kKeysOfJaasOptions[] = {
    {"username", "sasl.username"},
    {"password", "sasl.password"},
    {"keyTab", "sasl.kerberos.keytab"},
    {"principal", "sasl.kerberos.principal"},
    {"serviceName", "sasl.kerberos.service.name"},
};

// Java takes PEM whose lines are joined, as continuation lines leave it. OpenSSL does not.
std::string pem_with_line_feeds(std::string_view text) {
    constexpr std::string_view kDashes = "-----";
    std::string pem;
    bool is_label = false;
    for (std::size_t end; (end = text.find(kDashes)) != text.npos; is_label = !is_label) {
        std::string part(text.substr(0, end));
        if (!is_label) std::erase_if(part, [](char each) { return each <= ' '; });
        pem += fmt::format("{}{}{}", part, is_label ? "" : "\n", kDashes) + (is_label ? "\n" : "");
        text.remove_prefix(end + kDashes.size());
    }
    return pem;
}

class CommandConfig {
public:
    using Outcome = sim::Result<void, std::string>;

    CommandConfig(rd_kafka_conf_t& conf, const BrokerFile& file) : conf_(conf) {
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
            const auto bytes = TRY(read_whole_file(value));
            return key == "ssl.keystore.location" ? identify(bytes, value) : trust(bytes, value);
        }
        // Java has the names of IANA for ciphers, and librdkafka those of OpenSSL.
        if (key == "ssl.cipher.suites" && value.starts_with("TLS_")) return {};
        const bool is_for_login = key == "security.protocol" || key == "client.id" ||
                                  key.find("ssl.") != key.npos || key.find("sasl.") != key.npos;
        return is_for_login ? set(key, value) : Outcome();
    }

private:
    Outcome set(const std::string& key, const std::string& value) {
        const auto result = rd_kafka_conf_set(&conf_, key.c_str(), value.c_str(), nullptr, 0);
        const bool is_of_java = model::config::find_key(model::config::Scope::kAdmin, key);
        if (result == RD_KAFKA_CONF_OK || (result == RD_KAFKA_CONF_UNKNOWN && is_of_java))
            return {};
        // The message of librdkafka would quote the value.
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
        auto store = TRY(read_key_store(bytes, name, values_["ssl.truststore.password"]));
        store.key = nullptr;
        // `ssl.ca.pem` would take only the first certificate.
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
        const char* password = is_pem(bytes) ? "ssl.key.password" : "ssl.keystore.password";
        const auto store = TRY(read_key_store(bytes, name, values_[password]));
        if (!store.key) return sim::Failure(name + ": it has no private key");
        TRY(set("ssl.key.pem", store.pem()));
        return set("ssl.certificate.pem", store.pem());
    }

    rd_kafka_conf_t& conf_;
    model::config::Settings values_;
};

}  // namespace

sim::Result<void, FileError> apply_command_config(rd_kafka_conf_t& conf, const std::string& path) {
    const auto text = read_whole_file(path);
    if (!text) return sim::Failure(FileError{.path = "--command-config", .message = text.error()});
    const auto file = TRY(read_properties(*text, path));
    CommandConfig config(conf, file);
    for (const BrokerFile::Property& each : file.properties) {
        if (const auto done = config.apply(each.key); !done) {
            return sim::Failure(
                FileError{.path = path, .line = each.line, .message = done.error()});
        }
    }
    return {};
}

}  // namespace assize::scenarios::audit
