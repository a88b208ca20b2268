#include "scenarios/serve/sockets/session_security.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "model/security/jaas.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::serve {

namespace {

using model::config::Settings;
using model::config::SslClientAuth;

std::string librdkafka_properties(const Settings& settings) {
    std::string text;
    for (const auto& [key, value] : settings) text += fmt::format("{}={}\n", key, value);
    return text;
}

/// Restores the line breaks of a PEM text. They are lost when a properties file uses continuation
/// lines.
std::string with_line_breaks(std::string_view pem) {
    constexpr std::string_view kDashes = "-----";
    std::string text;
    for (bool is_label = false; !pem.empty(); is_label = !is_label) {
        std::string part(pem.substr(0, pem.find(kDashes)));
        pem.remove_prefix(std::min(pem.size(), part.size() + kDashes.size()));
        if (!is_label) std::erase_if(part, [](unsigned char c) { return c <= ' '; });
        if (!part.empty()) text += fmt::format("{0}{1}{0}\n", is_label ? kDashes : "", part);
    }
    return text;
}

}  // namespace

sim::Result<SessionSecurity, std::string> SessionSecurity::make(
    const Plan& served, Secrets secrets, const std::string& host,
    std::vector<std::filesystem::path> store_folders) {
    SessionSecurity made;
    made.store_folders_ = std::move(store_folders);
    made.plan_ = completed(served.security, served.cluster);
    made.sockets_.secrets = std::move(secrets);
    made.authenticates_all_ = served.cluster.zookeepers == 0;
    if (made.is_secure()) made.authority_ = os::make_authority();
    const model::ClusterConfig cluster = secured_cluster(served);
    for (const model::NodeConfig& node : cluster.nodes) {
        if (!node.is_broker()) continue;
        const auto config = model::config_of(cluster, node);
        const model::broker::BrokerListener listener = *external_listener(*config);
        const model::security::ListenerSecurity& demands = listener.security;
        PortSecurity& port = made.sockets_.ports.emplace_back();
        if (uses_sasl(demands.protocol)) port.bytes_before_login = demands.login_bytes_max;
        for (const auto& user : demands.plain_passwords) made.sockets_.users.insert(user.first);
        made.authenticates_all_ &=
            uses_sasl(demands.protocol) || demands.client_auth == SslClientAuth::kRequired;
        if (demands.is_secure() && !made.is_secure()) {
            return sim::Failure(node.name() +
                                ": expected secure listeners in the settings of the whole cluster");
        }
        if (!uses_tls(demands.protocol)) continue;
        port.tls = TRY(made.tls_of(model::security::listener_settings(config->settings_of_file(),
                                                                      listener.advertised.name),
                                   demands, host));
    }
    if (!made.plan_.clients().has_sasl()) return made;
    for (const UserPlan& user : all_users(made.plan_)) {
        made.sockets_.users.insert(user.name);
        made.sockets_.secrets.assign_if_unknown(*user.password, os::random_password());
    }
    return made;
}

/// Loads the store that `settings` name, or returns an empty store if they name no store. `kind` is
/// "ssl.keystore" or "ssl.truststore". An error message starts with the key of the wrong setting.
sim::Result<os::KeyStore, std::string> SessionSecurity::store_of(const Settings& settings,
                                                                 const std::string& kind) const {
    std::string unknown;
    const auto secret = [&](const std::string& key) -> std::string {
        const auto found = settings.find(key);
        if (found == settings.end() || found->second.empty()) return "";
        const std::string* real = sockets_.secrets.password_of(found->second);
        if (!real) unknown = key;
        return real ? *real : "";
    };
    const bool has_key = kind == "ssl.keystore";
    sim::Result<std::string, std::string> bytes = with_line_breaks(
        has_key ? secret("ssl.keystore.key") + secret("ssl.keystore.certificate.chain")
                : secret("ssl.truststore.certificates"));
    std::string origin = has_key ? "ssl.keystore.key" : "ssl.truststore.certificates";
    std::string blamed = origin;
    if (const auto file = settings.find(kind + ".location");
        file != settings.end() && !file->second.empty()) {
        blamed = file->first;
        origin = file->second;
        bytes = confine_path(origin, store_folders_).and_then([&] {
            return os::read_whole_file(origin);
        });
    } else if (bytes->empty() && unknown.empty()) {
        return os::KeyStore();
    }
    if (!bytes) return sim::Failure(blamed + ": " + bytes.error());
    const std::string opener =
        os::is_pem(*bytes) && has_key ? "ssl.key.password" : kind + ".password";
    const std::string password = secret(opener);
    if (!unknown.empty()) {
        return sim::Failure(unknown + ": a plan has no secrets; set it again with --broker-config");
    }
    auto store = os::read_key_store(*bytes, origin, password);
    if (store && has_key && !store->key) store = sim::Failure(origin + ": it has no private key");
    if (!store) {
        const bool is_locked = store.error().find("password", origin.size()) != std::string::npos;
        if (is_locked && settings.contains(opener)) blamed = opener;
        return sim::Failure(blamed + ": " + store.error());
    }
    // OpenSSL has already decrypted the private key in the PKCS#12 file with the password of the
    // store. If ssl.key.password differs from that password, then ssl.key.password is wrong.
    if (const std::string own = secret("ssl.key.password");
        has_key && !own.empty() && own != password) {
        return sim::Failure("ssl.key.password: it does not open the key in " + origin +
                            "; expected the password of the store, or none");
    }
    return store;
}

sim::Result<TlsContext, std::string> SessionSecurity::tls_of(
    const Settings& settings, const model::security::ListenerSecurity& listener,
    const std::string& host) {
    os::KeyStore own = TRY(store_of(settings, "ssl.keystore"));
    os::KeyStore trusted = TRY(store_of(settings, "ssl.truststore"));
    // Make clients trust the certificates of both the keystore and the truststore. The root
    // certificate may be missing from the keystore, but the truststore usually contains it.
    for (const os::KeyStore* store : {&own, &trusted}) {
        if (!own.key) break;
        auto& all = for_clients_.certificates;
        all.insert(all.end(), store->certificates.begin(), store->certificates.end());
    }
    if (!own.key)
        own = os::issue_certificate(authority_, "broker", {host, "localhost", "127.0.0.1", "::1"});
    if (trusted.certificates.empty()) {
        trusted = authority_;
        issues_certificates_ |= listener.client_auth != SslClientAuth::kNone;
    }
    const std::string blamed =
        settings.contains("ssl.keystore.key") ? "ssl.keystore.key: " : "ssl.keystore.location: ";
    return make_tls_context(own, trusted, listener.client_auth, listener.tls_versions)
        .map_error([&](const std::string& why) { return blamed + why; });
}

sim::Result<os::PrivateFolder, std::string> SessionSecurity::write_client_config(
    const std::string& bootstrap_servers) const {
    if (!is_secure()) return os::PrivateFolder();
    auto made = os::make_private_folder();
    if (!made) return made;
    const std::filesystem::path& folder = **made;
    const std::string trusted =
        os::KeyStore{.certificates = authority_.certificates}.pem() + for_clients_.pem();
    std::map<std::filesystem::path, std::string> files{{folder / "ca.pem", trusted}};
    for (const UserPlan& user : all_users(plan_)) {
        if (user.name.starts_with('.') || user.name.find('/') != std::string::npos) continue;
        const auto home = folder / "users" / user.name;
        // An audit reads only the files that lie beside the settings.
        const std::string ca = (home / "ca.pem").string();
        files[ca] = trusted;
        Settings java = login_settings(plan_, user.name);
        java["bootstrap.servers"] = bootstrap_servers;
        Settings native = java;
        if (const std::string* password = sockets_.secrets.password_of(*user.password);
            password && native.erase("sasl.jaas.config") > 0) {
            auto line = *model::security::Jaas::parse(java["sasl.jaas.config"]);
            line.options["password"] = *password;
            java["sasl.jaas.config"] = line.text();
            native.insert({{"sasl.username", user.name}, {"sasl.password", *password}});
        }
        if (plan_.clients().has_tls()) {
            java.insert({{"ssl.truststore.type", "PEM"}, {"ssl.truststore.location", ca}});
            native["ssl.ca.location"] = ca;
        }
        if (issues_certificates_) {
            const std::string own = (home / "client.pem").string();
            files[own] = os::issue_certificate(authority_, user.name).pem();
            java.insert({{"ssl.keystore.type", "PEM"}, {"ssl.keystore.location", own}});
            native.insert({{"ssl.certificate.location", own}, {"ssl.key.location", own}});
        }
        files[home / "java.properties"] = properties_text(java);
        files[home / "librdkafka.properties"] = librdkafka_properties(native);
        // The default login is no super user, so that a test of ACLs cannot pass by accident.
        for (const char* name : {"java.properties", "librdkafka.properties", "client.pem"}) {
            if (user.name == kDefaultUser && files.contains(home / name))
                files[folder / name] = files.at(home / name);
        }
    }
    for (const auto& [path, content] : files) {
        TRY(os::write_whole_file(path, content));
    }
    return made;
}

}  // namespace assize::scenarios::serve
