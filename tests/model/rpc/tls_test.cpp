#include "model/rpc/tls.h"

#include <gtest/gtest.h>

#include "sim/network/listener.h"
#include "tests/model/rpc/world.h"

namespace assize::model::rpc {
namespace {

using config::SslClientAuth;

/// A handshake between the hosts a and b, with valid certificates unless a test changes them.
struct TlsWorld : World {
    security::Credentials of_client{{{"CN=alice,OU=payments", "ca"}}, {"ca"}};
    security::Credentials of_server{{{"CN=b", "ca", {"b"}}}, {"ca"}};
    TlsOptions client_options{.credentials = &of_client, .host_name = "b"};
    TlsOptions server_options{.credentials = &of_server};
    std::string client_saw;
    std::string server_saw;
    sim::Duration took = 0_s;

    static std::string reported(const TlsFailure& failure) {
        return (failure.by_peer ? "alert " : "") + std::string(to_string(failure.error));
    }
    void accept_one() {
        b.start("server", [this](sim::Fiber& fiber) {
            auto listener = sim.network().listen(fiber, kBrokerPort);
            auto connection = listener->accept(fiber);
            const auto done = tls_accept(fiber, *connection, server_options, fiber.after(1_s));
            server_saw = done ? done->text() : reported(done.error());
        });
    }
    void connect(std::function<void(sim::Fiber&, sim::Connection&)> body) {
        a.start("client", [this, body](sim::Fiber& fiber) {
            auto connection = sim.network().connect(fiber, server);
            body(fiber, *connection);
            fiber.sleep(2_s);
        });
        sim.run_for(3_s);
    }
    void connect_by_tls() {
        connect([this](sim::Fiber& fiber, sim::Connection& connection) {
            const auto began = fiber.now();
            const auto done = tls_connect(fiber, connection, client_options, fiber.after(1_s));
            took = fiber.now() - began;
            client_saw = done ? "ok" : reported(done.error());
        });
    }
    /// Returns the results of the client and of the server.
    std::string shake() {
        accept_one();
        connect_by_tls();
        return client_saw + "; " + server_saw;
    }
};

std::string shake(const std::function<void(TlsWorld&)>& change) {
    TlsWorld world;
    change(world);
    return world.shake();
}

TEST(Tls, version_1_3_takes_one_round_trip_and_1_2_two_besides_the_cpu_time) {
    const auto time_of = [](const char* version) {
        TlsWorld world;
        world.server_options.enabled_protocols = {version};
        EXPECT_EQ(world.shake(), "ok; User:ANONYMOUS");
        return world.took / 100_us;
    };
    EXPECT_EQ(time_of("TLSv1.3"), 47);
    EXPECT_EQ(time_of("TLSv1.2"), 67);
}

TEST(Tls, sides_without_a_common_version_fail) {
    EXPECT_EQ(shake([](TlsWorld& world) {
                  world.client_options.enabled_protocols = {"TLSv1.3"};
                  world.server_options.enabled_protocols = {"TLSv1.2"};
              }),
              "alert no_common_version; no_common_version");
}

TEST(Tls, a_client_rejects_a_certificate_that_is_untrusted_or_names_another_host) {
    EXPECT_EQ(shake([](TlsWorld& world) { world.of_server.certificate->issuer = "other"; }),
              "certificate_untrusted; alert certificate_untrusted");
    EXPECT_EQ(shake([](TlsWorld& world) { world.client_options.host_name = "c"; }),
              "wrong_host_name; alert wrong_host_name");
    EXPECT_EQ(shake([](TlsWorld& world) {
                  world.of_server.certificate->host_names.clear();
                  world.client_options.host_name.reset();
              }),
              "ok; User:ANONYMOUS");
}

TEST(Tls, a_wildcard_stands_for_one_label) {
    const auto with_name = [](const char* name) {
        return shake([name](TlsWorld& world) {
            world.of_server.certificate->host_names = {"*.Kafka"};
            world.client_options.host_name = name;
        });
    };
    EXPECT_EQ(with_name("b.kafka"), "ok; User:ANONYMOUS");
    EXPECT_EQ(with_name("a.b.kafka"), "wrong_host_name; alert wrong_host_name");
}

TEST(Tls, validity_is_judged_by_the_clock_of_the_host_that_verifies) {
    const auto with_clocks = [](sim::Duration client, sim::Duration server) {
        return shake([=](TlsWorld& world) {
            world.of_server.certificate->not_before = sim::kWallEpoch;
            world.of_server.certificate->not_after = sim::kWallEpoch + 60_s;
            world.a.jump_wall_clock(client);
            world.b.jump_wall_clock(server);
        });
    };
    EXPECT_EQ(with_clocks(0_s, 61_s), "ok; User:ANONYMOUS");
    EXPECT_EQ(with_clocks(61_s, 0_s), "certificate_expired; alert certificate_expired");
    EXPECT_EQ(with_clocks(0_s - 1_s, 0_s),
              "certificate_not_yet_valid; alert certificate_not_yet_valid");
}

TEST(Tls, ssl_client_auth_decides_whether_a_certificate_is_used_and_needed) {
    const auto with = [](SslClientAuth auth, const char* issuer) {
        return shake([=](TlsWorld& world) {
            world.server_options.client_auth = auth;
            world.of_client.certificate->issuer = issuer ? issuer : "";
            if (!issuer) world.of_client.certificate.reset();
        });
    };
    EXPECT_EQ(with(SslClientAuth::kNone, "other"), "ok; User:ANONYMOUS");
    EXPECT_EQ(with(SslClientAuth::kRequested, nullptr), "ok; User:ANONYMOUS");
    EXPECT_EQ(with(SslClientAuth::kRequested, "ca"), "ok; User:CN=alice,OU=payments");
    EXPECT_EQ(with(SslClientAuth::kRequested, "other"),
              "alert certificate_untrusted; certificate_untrusted");
    EXPECT_EQ(with(SslClientAuth::kRequired, nullptr),
              "alert certificate_missing; certificate_missing");
}

TEST(Tls, the_first_mapping_rule_that_matches_gives_the_principal) {
    const auto by = [](const char* rules) {
        return shake([rules](TlsWorld& world) {
            world.server_options.client_auth = SslClientAuth::kRequired;
            world.server_options.principal_mapping_rules = rules;
        });
    };
    EXPECT_EQ(by("RULE:^CN=(.*?),OU=x$/$1/, RULE:^CN=(.*?),OU=(.*)$/$1@$2/U,DEFAULT"),
              "ok; User:ALICE@PAYMENTS");
    EXPECT_EQ(by("RULE:CN=(.*),OU=.*/a\\/$1/"), "ok; User:a/alice");
    EXPECT_EQ(by("RULE:CN=bob/x/,DEFAULT"), "ok; User:CN=alice,OU=payments");
    EXPECT_EQ(by("RULE:CN=alice/x/"), "alert no_principal; no_principal");
    EXPECT_FALSE(security::are_mapping_rules("RULE:(/x/"));
    EXPECT_FALSE(security::are_mapping_rules("DEFAULTS"));
}

TEST(Tls, a_plain_client_on_a_tls_port_gets_no_response) {
    TlsWorld world;
    world.accept_one();
    world.use([&](sim::Fiber& fiber, Client& client) {
        world.client_saw = asked(fiber, client, "orders");
    });
    world.sim.run_for(1_s);
    EXPECT_EQ(world.server_saw, "not_tls");
    EXPECT_TRUE(world.client_saw == "<bad_response>" || world.client_saw == "<disconnected>");
}

TEST(Tls, a_plain_port_takes_a_handshake_for_a_frame_that_is_too_large) {
    TlsWorld world;
    world.serve(100u << 20);
    world.connect_by_tls();
    EXPECT_EQ(world.client_saw, "disconnected");
    EXPECT_EQ(world.events.count("request_refused"), 1u);
}

TEST(Tls, half_a_record_times_out_and_a_damaged_one_is_rejected) {
    const auto after = [](std::string_view bytes) {
        TlsWorld world;
        world.accept_one();
        world.connect([&](sim::Fiber& fiber, sim::Connection& connection) {
            const auto all = std::as_bytes(std::span(bytes));
            EXPECT_TRUE(connection.send(fiber, {all.begin(), all.end()}));
        });
        return world.server_saw;
    };
    using namespace std::string_view_literals;
    EXPECT_EQ(after("\x16\x03\x03\xff\xff half"sv), "timed_out");
    EXPECT_EQ(after("\x16\x03\x03\x00\x08\xff crc\x02\x00\x02"sv), "not_tls");
    EXPECT_EQ(after("\x16\x03\x03\x00\x01\xff"sv), "not_tls");
}

}  // namespace
}  // namespace assize::model::rpc
