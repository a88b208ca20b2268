#include "scenarios/audit/live/scram_relay.h"

#include <fcntl.h>
#include <openssl/bio.h>

#include <cstring>

namespace assize::scenarios::audit {

namespace {

constexpr int kLibrdkafkaWithCorrectNonce = 0x02060100;

}  // namespace

bool ScramRelay::is_needed(const rd_kafka_conf_t& conf) {
    const std::string name = librdkafka_setting(conf, "sasl.mechanisms");
    return rd_kafka_version() < kLibrdkafkaWithCorrectNonce && name != "PLAIN" &&
           model::security::mechanism_named(name) &&
           librdkafka_setting(conf, "security.protocol").starts_with("sasl_");
}

sim::Result<AdminSettings, std::string> ScramRelay::take_over(AdminSettings conf) {
    TRY(login_.take_over(std::move(conf)));
    AdminSettings plain(rd_kafka_conf_new(), rd_kafka_conf_destroy);
    rd_kafka_conf_set(plain.get(), "client.id", login_.client_id().c_str(), nullptr, 0);
    return plain;
}

int ScramRelay::connect(int socket, const sockaddr* address, int size, const std::string& name) {
    const std::scoped_lock lock(mutex_);
    if (is_stopped_) return ECANCELED;
    Link link{.name = name, .address_size = static_cast<socklen_t>(size)};
    std::memcpy(&link.address, address, link.address_size);
    link.broker = os::OwnedDescriptor(::socket(address->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    int pair[2];
    if (link.broker.get() < 0 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0) {
        return errno;
    }
    link.client = os::OwnedDescriptor(pair[0]);
    const os::OwnedDescriptor other(pair[1]);
    if (fcntl(pair[1], F_SETFL, O_NONBLOCK) < 0 || dup3(pair[1], socket, O_CLOEXEC) < 0)
        return errno;
    // The thread inherits the signal mask of librdkafka's thread, which blocks SIGPIPE.
    Link& own = links_.emplace_back(std::move(link));
    own.thread = std::thread([this, &own] {
        const auto done = relay(own);
        const std::scoped_lock ended(mutex_);
        if (!done && !problem_.is_rejection) {
            problem_ = {own.name + ": " + done.error().reason, done.error().is_rejection};
        }
        own.client = {};
        own.broker = {};
    });
    return 0;
}

void ScramRelay::stop() {
    std::unique_lock lock(mutex_);
    if (std::exchange(is_stopped_, true)) return;
    for (const Link& link : links_) {
        for (const int each : {link.client.get(), link.broker.get()}) shutdown(each, SHUT_RDWR);
    }
    lock.unlock();
    for (Link& link : links_) link.thread.join();
}

ScramRelay::Problem ScramRelay::problem() {
    const std::scoped_lock lock(mutex_);
    return problem_;
}

void ScramRelay::forget_problem() {
    const std::scoped_lock lock(mutex_);
    problem_ = {};
}

sim::Result<void, ScramRelay::Problem> ScramRelay::relay(const Link& link) const {
    const auto* address = reinterpret_cast<const sockaddr*>(&link.address);
    const OwnedStream broker =
        TRY(login_.open(link.broker.get(), address, link.address_size, link.name));
    const OwnedStream client(BIO_new_socket(link.client.get(), BIO_NOCLOSE), BIO_free_all);
    // Each request of the audit has exactly one response.
    while (send_whole_frame(*broker, receive_frame(*client)) &&
           send_whole_frame(*client, receive_frame(*broker))) {
    }
    return {};
}

}  // namespace assize::scenarios::audit
