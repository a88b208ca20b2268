#include "scenarios/serve/recorder/client_processes.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "scenarios/serve/recorder/library_names.h"

namespace assize::scenarios::serve {

namespace {

/// The maximum number of distinct client names. All further client ids share one name.
constexpr std::size_t kClientNamesMax = 2'000;
constexpr std::size_t kClientProcessesMax = 10'000;
constexpr std::size_t kClientNameBytesMax = 24;
/// When a long client id is shortened, this many bytes at its end are kept. That is enough for
/// "Thread-1-producer" at the end of a Kafka Streams client id.
constexpr std::size_t kClientNameEndBytes = 17;

/// Converts a client id to a name that is safe to print. The name never looks like the name of a
/// node or a helper process, because that would confuse the reports.
std::string process_name_of(std::string_view client_id) {
    std::string name(client_id);
    for (char& c : name) {
        if (!std::isalnum(static_cast<unsigned char>(c)) && c != '-') c = '_';
    }
    for (const char* taken : {"app-", "service-", "broker", "controller", "zookeeper", "reader",
                              "operator", "outside"}) {
        if (name.starts_with(taken)) return "client-" + name;
    }
    return name.empty() ? "client" : name;
}

/// Shortens a name by removing its middle. `number` distinguishes ids that would otherwise get the
/// same name.
std::string short_client_name(const std::string& name, int number) {
    const std::string count = number == 1 ? "" : fmt::format("~{}", number);
    if (name.size() + count.size() <= kClientNameBytesMax) return name + count;
    const std::string middle = count + "~";
    return name.substr(0, kClientNameBytesMax - kClientNameEndBytes - middle.size()) + middle +
           name.substr(name.size() - kClientNameEndBytes);
}

}  // namespace

void ClientProcesses::on_software(std::string_view client_id,
                                  const model::wire::ApiVersionsRequest& request) {
    constexpr std::size_t kBytesMax = 100;
    // The library franz-go sends the name of its package.
    const std::string& name = request.client_software_name;
    const std::string library =
        (name == "kgo" ? "franz-go" : name) + " " + request.client_software_version;
    const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
    if (name.empty() || library.size() > kBytesMax || !std::ranges::all_of(library, is_printable))
        return;
    // Two names are enough to know that the library is ambiguous.
    if (auto& all = client(client_id).libraries; all.size() < 2) all.insert(library);
}

std::string ClientProcesses::library_of(const std::string& process,
                                        const std::string& imported) const {
    std::set<std::string> all;
    for (const auto& [name, each] : clients_) {
        if (!process.empty() && name != process.substr(0, process.find('.'))) continue;
        all.insert(each.libraries.begin(), each.libraries.end());
        const std::string by_id = library_by_id(each.id);
        if (each.libraries.empty()) all.insert(by_id.empty() ? imported : by_id);
    }
    return all.size() == 1 ? *all.begin() : "";
}

sim::Incarnation ClientProcesses::add_producer(std::string_view client_id) {
    Client& known = client(client_id);
    return nth(known, known.producers++);
}

sim::Incarnation ClientProcesses::add_consumer(std::string_view client_id) {
    Client& known = client(client_id);
    return nth(known, known.consumers++);
}

bool ClientProcesses::is_full() const {
    return host_.processes().size() >= kClientProcessesMax;
}

void ClientProcesses::end() {
    ended_ = true;
    ending_.notify_all();
}

ClientProcesses::Client& ClientProcesses::client(std::string_view client_id) {
    if (const auto known = by_id_.find(client_id); known != by_id_.end()) return *known->second;
    if (clients_.size() >= kClientNamesMax) {
        return clients_.try_emplace("client", Client{"client", std::string(client_id)})
            .first->second;
    }
    std::string whole = process_name_of(client_id);
    while (reserved_.contains(whole)) whole.insert(0, "client-");
    for (int number = 1;; ++number) {
        const std::string name = short_client_name(whole, number);
        if (clients_.contains(name)) continue;
        Client& added = clients_[name] = {name, std::string(client_id)};
        by_id_.emplace(client_id, &added);
        return added;
    }
}

std::map<std::string, std::string> ClientProcesses::changed_ids() const {
    std::map<std::string, std::string> ids;
    for (const auto& [name, client] : clients_) {
        if (name != client.id) ids.emplace(name, client.id);
    }
    return ids;
}

sim::Incarnation ClientProcesses::nth(Client& client, std::size_t index) {
    if (index < client.incarnations.size()) return client.incarnations[index];
    const auto name = index == 0 ? client.name : fmt::format("{}.{}", client.name, index + 1);
    sim::Process& process = host_.start(name, [this](sim::Fiber& fiber) {
        ending_.wait_until(fiber, sim::Deadline::never(), [this] { return ended_; });
    });
    return client.incarnations.emplace_back(process.incarnation());
}

}  // namespace assize::scenarios::serve
