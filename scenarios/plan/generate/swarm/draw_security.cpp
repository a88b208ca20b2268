#include <string>
#include <utility>
#include <vector>

#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

const std::string kWriter = "writer";
const std::string kReader = "reader";
const std::string kGuest = "guest";  // No client of the workload logs in as this user.

ListenerPlan draw_listener(const Features& features, Draws& draws) {
    using enum SecurityProtocol;
    ListenerPlan listener{.protocol = draws.one_of({kSsl, kSaslPlaintext, kSaslSsl, kSaslSsl})};
    if (listener.has_sasl() && !features.has_zookeeper()) {
        listener.mechanism =
            draws.one_of({Mechanism::kPlain, Mechanism::kScramSha256, Mechanism::kScramSha512});
    }
    return listener;
}

void draw_logins(const Features& features, Draws draws, Scenario& scenario) {
    SecurityPlan& security = scenario.security;
    const ListenerPlan clients = draw_listener(features, draws);
    security.protocol = clients.protocol;
    security.mechanism = clients.mechanism;
    if (draws.percent(50)) {
        security.between_brokers =
            draws.percent(30) ? ListenerPlan{} : draw_listener(features, draws);
    }
    if (clients.has_sasl() && draws.percent(60)) {
        security.reauthenticate = draws.duration(2_s, 8_s);
    }
    security.users = {{.name = kWriter}, {.name = kReader}, {.name = kGuest}};
    for (ProducerScenario& each : scenario.producers) each.user = kWriter;
    for (ConsumerScenario& each : scenario.consumers) each.user = kReader;
    for (PipelinePlan& each : scenario.pipelines) each.user = kReader;
}

/// Returns a random ACL resource pattern that matches `name`: a literal, a prefix or the wildcard.
std::string draw_pattern(const std::string& name, Draws& draws) {
    return draws.one_of<std::string>({name, name, name.substr(0, 1) + "*", name + "*", "*"});
}

void draw_acls(const Features& features, Draws draws, Scenario& scenario) {
    scenario.security.authorizer = true;
    if (draws.percent(30)) scenario.cluster.config["allow.everyone.if.no.acl.found"] = "true";
    std::vector<AclPlan>& acls = scenario.security.acls;
    const auto allow = [&](const std::string& user, std::vector<std::string> operations,
                           std::optional<std::string> AclPlan::* resource,
                           const std::string& name) {
        AclPlan acl{.user = draws.percent(15) ? "*" : user, .allow = std::move(operations)};
        acl.*resource = draw_pattern(name, draws);
        acls.push_back(std::move(acl));
    };
    allow(kWriter, {"Write"}, &AclPlan::topic, "orders");
    allow(kReader, {"Read"}, &AclPlan::topic, "orders");
    if (features.groups) allow(kReader, {"Read"}, &AclPlan::group, "billing");
    if (features.transactions) allow(kWriter, {"Write"}, &AclPlan::transactional_id, "payments");
    if (features.pipeline) {
        allow(kReader, {"Read", "Write"}, &AclPlan::topic, "totals");
        allow(kReader, {"Read"}, &AclPlan::group, "accounting");
        acls.push_back({.user = kReader, .allow = {"Write"}, .transactional_id = "accounting-*"});
    }
    // The transactional id of each producer ends with the producer's number, so use a prefix ACL.
    for (AclPlan& acl : acls) {
        if (acl.transactional_id == "payments") *acl.transactional_id += "*";
    }
    // These ACLs match no topic. In sorted order, their names lie next to the real topic "orders"
    // and its prefixes, so they test the authorizer's search for prefix ACLs.
    for (const char* other : {"oak*", "ordeal*", "order", "orders-eu*"}) {
        if (draws.percent(40)) acls.push_back({.user = "*", .deny = {"All"}, .topic = other});
    }
}

/// Makes a user without administrative rights send administrative requests.
void draw_forbidden_requests(Draws draws, Scenario& scenario) {
    // Skip this fault if every user may change a resource that has no ACL. The requests would then
    // not be forbidden.
    if (scenario.cluster.config.contains("allow.everyone.if.no.acl.found")) return;
    const auto rights = draws.some_of<std::string>({"Describe", "DescribeConfigs", "Read"}, 60);
    scenario.security.acls.push_back({.user = kGuest, .allow = rights, .topic = "orders"});
    scenario.security.acls.push_back(
        {.user = kGuest, .allow = {"Describe", "DescribeConfigs"}, .cluster = true});
    Episode episode(scenario, draws.duration(0_s, scenario.phases.faults - 1_s));
    episode.add(fault::LogIn{.user = kGuest,
                             .broker = scenario.cluster.first_broker_id + draws.number(0, 2),
                             .topic = "orders",
                             .way = fault::LogIn::Way::kAdministers},
                100_ms);
}

FaultAction draw_acl_change(const SecurityPlan& security, Draws& draws) {
    AclPlan acl = draws.in_any_order(security.acls).front();
    if (draws.percent(50)) return fault::Revoke{{acl}};
    acl = {.user = draws.one_of({kWriter, kReader}), .topic = draw_pattern("orders", draws)};
    std::vector<std::string>& operations = draws.percent(60) ? acl.deny : acl.allow;
    operations = draws.some_of<std::string>({"Read", "Write", "Describe", "All"}, 25);
    return fault::Grant{{acl}};
}

FaultAction draw_certificate_change(Draws& draws) {
    CertificatePlan certificate{
        .of = draws.one_of<std::string>({"broker-1", "broker-2", kWriter, kReader})};
    if (draws.percent(70)) {
        certificate.lifetime = draws.duration(0_s, 2_s);
    } else if (draws.percent(50)) {
        certificate.issuer = "CN=another-ca";
    } else {
        certificate.hosts = {"another-host"};
    }
    return fault::RotateCertificate{{certificate}};
}

fault::LogIn draw_login(const Scenario& scenario, Draws& draws) {
    const SecurityPlan& security = scenario.security;
    fault::LogIn login{.user = draws.one_of({kWriter, kReader, kGuest}),
                       .broker = scenario.cluster.first_broker_id + draws.number(0, 2),
                       .topic = "orders"};
    if (security.clients().has_sasl() && draws.percent(40)) {
        login.way = fault::LogIn::Way::kBareTokens;
    } else if (security.clients().has_scram() && draws.percent(50)) {
        login.way = fault::LogIn::Way::kForgedNonce;
    }
    return login;
}

/// Adds at most one security action, such as a login or an ACL change. An action is chosen only if
/// the cluster has the security feature that it needs.
void add_security_change(Episode& episode, Draws& draws) {
    const SecurityPlan& security = episode.scenario().security;
    const sim::Duration lasts = draws.one_of({10_ms, 300_ms, 1_s, 3_s});
    if (draws.percent(25)) {
        const fault::LogIn login = draw_login(episode.scenario(), draws);
        const Target broker = "broker-" + std::to_string(login.broker);
        if (draws.percent(40)) episode.add(fault::Crash{broker}, lasts);
        episode.add(login, lasts + security.reauthenticate.value_or(1_s) + 1_s);
    } else if (security.authorizer && draws.percent(60)) {
        // Sometimes stop a broker, so that it receives several ACL changes at once when it returns.
        if (draws.percent(30)) episode.add(draw_stop("random broker", draws), lasts + 500_ms);
        episode.add(draw_acl_change(security, draws), lasts);
    } else if (security.clients().has_scram() && draws.percent(60)) {
        episode.add(fault::RotatePassword{draws.one_of({kWriter, kReader}), lasts});
    } else if (security.clients().has_tls() && draws.percent(50)) {
        const FaultAction spoil = draw_certificate_change(draws);
        episode.add(spoil);
        episode.wait(lasts);
        if (episode.now() >= episode.scenario().phases.faults) return;
        // Reset the connections, because a certificate is checked only on a new connection.
        episode.add(fault::Reset{.from = {"clients"}, .to = {"brokers"}});
        episode.wait(300_ms);
        if (episode.now() >= episode.scenario().phases.faults) return;
        const std::string& of = std::get<fault::RotateCertificate>(spoil).table.of;
        episode.add(fault::RotateCertificate{{{.of = of}}});
    }
}

/// Draws quotas that are tight enough to throttle clients even in a short run. The rates are lower
/// than the rates of most workloads, and the quota windows are short.
void draw_quotas(Draws draws, Scenario& scenario) {
    scenario.cluster.config["quota.window.num"] = draws.one_of<std::string>({"2", "2", "3"});
    // Keep batches small. A consumer can never fetch a batch that is larger than its quota for all
    // quota windows together.
    for (ProducerScenario& each : scenario.producers) each.config["batch.size"] = "512";
    for (PipelinePlan& each : scenario.pipelines) each.producer_config["batch.size"] = "512";
    const std::string any(kDefaultEntity);
    for (const std::string& user : draws.some_of<std::string>({kWriter, kReader, any}, 50)) {
        QuotaPlan quota{.user = user};
        if (draws.percent(30)) quota.client_id = any;
        if (draws.percent(60)) quota.producer_byte_rate = draws.one_of({600, 1200, 5000});
        if (!quota.producer_byte_rate || draws.percent(60)) {
            quota.consumer_byte_rate = draws.one_of({400, 400, 1200});
        }
        if (draws.percent(50)) {
            scenario.security.quotas.push_back(quota);
            continue;
        }
        Episode episode(scenario, draws.duration(0_s, scenario.phases.faults / 2));
        episode.add(fault::SetQuota{{quota}}, draws.one_of({1_s, 3_s, 6_s}));
    }
}

}  // namespace

void draw_security(const Features& features, const Draws& source, Scenario& scenario) {
    draw_logins(features, source.split("logins"), scenario);
    Draws draws = source.split("changes");
    if (!features.has_zookeeper() && draws.percent(75)) {
        draw_acls(features, source.split("acls"), scenario);
    }
    Draws of_quotas = source.split("quotas");
    if (!features.has_zookeeper() && of_quotas.percent(40)) draw_quotas(of_quotas, scenario);
    Episode episode(scenario, draws.duration(0_s, 2_s));
    while (episode.now() < scenario.phases.faults) {
        add_security_change(episode, draws);
        episode.wait(draws.duration(500_ms, 5_s));
    }
    Draws of_guest = source.split("guest");
    if (scenario.security.authorizer && of_guest.percent(50)) {
        draw_forbidden_requests(of_guest, scenario);
    }
}

}  // namespace assize::scenarios
