#include "model/broker/listeners.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "model/config/key_text.h"
#include "model/config/words.h"
#include "model/rpc/resolve.h"
#include "sim/numbers.h"

namespace assize::model::broker {

namespace {

/// Reads the listener keys of one file.
class ListenerKeys {
public:
    using Endpoints = std::vector<metadata::Endpoint>;

    explicit ListenerKeys(const config::Settings& file) : file_(file) {}

    std::string_view value_of(const std::string& key) const {
        return sim::value_or_empty(file_, key);
    }

    auto invalid(const std::string& key, std::string_view why) const {
        return sim::Failure(config::ConfigError{
            key,
            fmt::format("Invalid value {} for configuration {}: {}", value_of(key), key, why)});
    }

    /// Returns the entries of a list, except that of the controller.
    sim::Result<Endpoints, config::ConfigError> endpoints(const std::string& key) const {
        Endpoints all;
        for (const std::string_view entry : config::Words(value_of(key), ',')) {
            const auto one = parse_entry(config::trimmed(entry));
            if (!one) return invalid(key, "each entry must be NAME://HOST:PORT");
            if (named(all, one->name)) return invalid(key, "each listener needs its own name");
            if (one->name != kControllerListener) all.push_back(*one);
        }
        return all;
    }

    std::string controller_listener() const {
        const std::string_view names = value_of("controller.listener.names");
        const std::string_view first = config::trimmed(names.substr(0, names.find(',')));
        return in_capitals(first.empty() ? kControllerListener : first);
    }

    /// Returns null if no endpoint has that name.
    static const metadata::Endpoint* named(const Endpoints& all, const std::string& name) {
        return sim::find_by(all, name, &metadata::Endpoint::name);
    }

    static std::string in_capitals(std::string_view text) {
        std::string capitals(text);
        for (char& c : capitals) {
            if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
        }
        return capitals;
    }

private:
    static std::optional<metadata::Endpoint> parse_entry(std::string_view text) {
        const std::size_t name_end = text.find("://");
        const std::size_t colon = text.rfind(':');
        if (name_end == 0 || name_end >= colon) return std::nullopt;
        const auto port = sim::parse_number<std::uint16_t>(text.substr(colon + 1));
        if (!port || *port == 0) return std::nullopt;
        std::string_view host = text.substr(name_end + 3, colon - name_end - 3);
        if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
        return metadata::Endpoint{.name = in_capitals(text.substr(0, name_end)),
                                  .host = std::string(host),
                                  .port = *port};
    }

    const config::Settings& file_;
};

}  // namespace

sim::Result<std::vector<BrokerListener>, config::ConfigError> listeners_of(
    const config::Settings& file, const std::string& host) {
    const ListenerKeys keys(file);
    const auto bound = TRY(keys.endpoints("listeners"));
    const auto advertised = TRY(keys.endpoints("advertised.listeners"));
    for (const metadata::Endpoint& each : advertised) {
        if (ListenerKeys::named(bound, each.name)) continue;
        return keys.invalid("advertised.listeners", each.name + " is not in listeners");
    }
    const std::string inner =
        ListenerKeys::in_capitals(keys.value_of("inter.broker.listener.name"));
    if (!ListenerKeys::named(bound, inner)) {
        return keys.invalid("inter.broker.listener.name", "it must be a name in listeners");
    }

    std::set<sim::Port> ports;
    if (keys.value_of("process.roles").ends_with("controller")) ports.insert(rpc::kControllerPort);
    std::vector<BrokerListener> all;
    for (const metadata::Endpoint& each : bound) {
        const metadata::Endpoint* other = ListenerKeys::named(advertised, each.name);
        BrokerListener one{sim::Port(each.port), other ? *other : each};
        if (!ports.insert(one.port).second) {
            return keys.invalid("listeners", fmt::format("port {} is used twice", each.port));
        }
        if (!security::protocol_of(file, each.name)) {
            return keys.invalid(
                "listener.security.protocol.map",
                fmt::format("it needs {} with one of PLAINTEXT, SSL, SASL_PLAINTEXT and SASL_SSL",
                            each.name));
        }
        auto security = TRY(security::listener_security(file, each.name));
        one.advertised.security_protocol = static_cast<std::int16_t>(security.protocol);
        one.security = std::move(security);
        if (one.advertised.host == "0.0.0.0") {
            return keys.invalid("advertised.listeners", "clients cannot connect to 0.0.0.0");
        }
        if (one.advertised.host.empty()) one.advertised.host = host;
        all.insert(each.name == inner ? all.begin() : all.end(), std::move(one));
    }
    return all;
}

std::vector<std::string> secure_listener_names(const config::Settings& settings) {
    const ListenerKeys keys(settings);
    std::vector<std::string> names;
    const auto add = [&](std::string_view entry) {
        std::string name =
            ListenerKeys::in_capitals(config::trimmed(entry.substr(0, entry.find(':'))));
        if (name.empty() || name == keys.controller_listener()) return;
        if (!sim::contains(names, name)) names.push_back(std::move(name));
    };
    add(keys.value_of("inter.broker.listener.name"));
    if (names.empty()) add(keys.value_of("security.inter.broker.protocol"));
    for (const std::string_view entry : config::Words(keys.value_of("listeners"), ',')) add(entry);
    if (names.empty()) add("PLAINTEXT");
    const auto is_secure = [&](const std::string& name) {
        return security::protocol_of(settings, name) > config::SecurityProtocol::kPlaintext;
    };
    if (!is_secure(keys.controller_listener()) && std::ranges::none_of(names, is_secure)) return {};
    return names;
}

void rename_controller_listener(config::Settings& file) {
    const std::string name = ListenerKeys(file).controller_listener();
    const auto protocol = security::protocol_of(file, name);
    if (name == kControllerListener || !protocol) return;
    file["listener.security.protocol.map"] += fmt::format(",CONTROLLER:{}", to_string(*protocol));
    const std::string prefix = config::lowered("listener.name." + name + ".");
    for (const auto& [key, value] : config::Settings(file)) {
        if (!key.starts_with(prefix)) continue;
        file["listener.name.controller." + key.substr(prefix.size())] = value;
    }
}

}  // namespace assize::model::broker
