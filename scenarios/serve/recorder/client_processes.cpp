#include "scenarios/serve/recorder/client_processes.h"

#include <fmt/format.h>

#include <cctype>

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kClientNamesMax = 2'000;  // Further ids share one name.
constexpr std::size_t kClientProcessesMax = 10'000;
constexpr std::size_t kClientNameBytesMax = 48;

/// Returns a name that reports can print, and do not take for that of a node or a helper.
std::string process_name_of(std::string_view client_id) {
    std::string name(client_id.substr(0, kClientNameBytesMax));
    for (char& c : name) {
        if (!std::isalnum(static_cast<unsigned char>(c)) && c != '-') c = '_';
    }
    for (const char* taken : {"broker", "controller", "reader", "operator", "outside"}) {
        if (name.starts_with(taken)) return "client-" + name;
    }
    return name.empty() ? "client" : name;
}

}  // namespace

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
    std::string name = process_name_of(client_id);
    while (reserved_.contains(name)) name.insert(0, "client-");
    if (clients_.size() >= kClientNamesMax && !clients_.contains(name)) name = "client";
    const auto [entry, is_new] = clients_.try_emplace(name, Client{name, {}});
    if (is_new) entry->second.id = client_id;
    return entry->second;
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
