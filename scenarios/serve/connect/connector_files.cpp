#include "scenarios/serve/connect/connector_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "sim/containers.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

namespace {

/// The settings become one record of Kafka, whose default limit is this size.
constexpr std::size_t kMaxConnectorBytes = std::size_t{1} << 20;

sim::Result<nlohmann::json, std::string> json_in_file(const std::string& file) {
    const std::string text = TRY(os::read_text_file(file, kMaxConnectorBytes));
    try {
        return nlohmann::json::parse(text);
    } catch (const nlohmann::json::parse_error& error) {
        // The library's message quotes the text, which may be a password.
        const std::string_view read = std::string_view(text).substr(0, error.byte - 1);
        return sim::Failure(
            fmt::format("{}:{}: this is not valid JSON", file, std::ranges::count(read, '\n') + 1));
    } catch (const nlohmann::json::out_of_range&) {
        return sim::Failure(file + ": a number is too large");
    }
}

sim::Result<Connector, std::string> read_connector(const std::filesystem::path& file) {
    const nlohmann::json whole = TRY(json_in_file(file));
    const nlohmann::json& config = whole.contains("config") ? whole.at("config") : whole;
    const auto reject = [&](const std::string& why) {
        return sim::Failure(file.string() + ": " + why);
    };
    if (!config.contains("connector.class"))
        return reject(R"(expected the settings of a connector, with "connector.class")");
    for (const auto& [key, value] : config.items()) {
        if (value.is_structured())
            return reject(nlohmann::json(key).dump() + " must be a string, such as \"a,b\"");
    }
    const nlohmann::json& named = whole.contains("name") ? whole : config;
    const nlohmann::json name = named.value("name", nlohmann::json(file.stem().string()));
    if (!name.is_string()) return reject(R"("name" must be a string)");
    const nlohmann::json request{{"name", name}, {"config", config}};
    return Connector{name, file, config.at("connector.class").dump(),
                     request.dump(-1, ' ', true, nlohmann::json::error_handler_t::replace)};
}

}  // namespace

sim::Result<std::vector<Connector>, LoadError> read_connectors(
    const std::filesystem::path& folder, const std::vector<std::string>& files) {
    std::vector<Connector> all;
    for (const std::string& file : files) {
        Connector next = TRY(read_connector(folder / file).map_error(bad_input));
        if (const Connector* twin = sim::find_by(all, next.name, &Connector::name)) {
            return sim::Failure(bad_input(
                fmt::format("{}: the connector in {} has the same name", next.file, twin->file)));
        }
        all.push_back(std::move(next));
    }
    return all;
}

}  // namespace assize::scenarios::serve
