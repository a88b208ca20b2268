#pragma once

// The parts of a plan that only real Kafka can run.

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/config/parse.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The way in which the JVMs of real nodes and clients start. See docs/guides/real-kafka.md.
enum class Jvms : std::uint8_t {
    kWarm,  // Each is a copy of a JVM that has already run Kafka.
    kCold,  // Each is a new process, as in production.
};

/// The jars of real nodes and clients. The same seed gives another run with each kind.
enum class Jars : std::uint8_t {
    kOriginal,
    kStalls,    // They are rewritten so that a fault can stall a thread.
    kCoverage,  // They also record which code was executed.
};
inline constexpr std::array kJarsWords{"original", "stalls", "coverage"};

/// The table [kafka].
struct KafkaPlan {
    /// If this is set, the quorum is dynamic (KIP-853). This many controllers with the lowest ids
    /// are its first voters, and the others start as observers.
    std::optional<std::int32_t> voters = std::nullopt;
    std::optional<bool> tiered_storage = std::nullopt;
    /// The release with which a node starts, by its name or for all "nodes". See Plan::on.
    std::map<std::string, std::string> releases = {};
    /// The number of KRaft controllers that wait beside a cluster with ZooKeeper, for a migration.
    /// Plan::cluster does not list them, because the model cannot have both kinds of nodes.
    std::optional<std::int32_t> migration_controllers = std::nullopt;
    /// If this is empty, the JVMs are warm where that is possible. The model ignores it.
    std::optional<Jvms> jvms = std::nullopt;
    /// If this is empty, jars_of() chooses. The model ignores it.
    std::optional<Jars> jars = std::nullopt;
    bool operator==(const KafkaPlan&) const = default;
};

/// Members of a share group (KIP-932). They accept each record that they do not release or reject.
struct ShareConsumerPlan {
    /// A defect between the application and its client, which shows that the checks can fail.
    enum class Defect : std::uint8_t { kNone, kDropsAcknowledgement, kRepeatsAcknowledgement };

    std::string group = {};
    std::vector<std::string> topics = {};
    std::int32_t count = 1;
    sim::Chance release = sim::Chance::never();
    sim::Chance reject = sim::Chance::never();
    sim::Duration processing = sim::Duration::zero();  // The time to process one record.
    model::config::Settings config = {};
    std::map<std::string, std::string> group_config = {};
    Defect defect = Defect::kNone;
    bool operator==(const ShareConsumerPlan&) const = default;
};

/// Returns "share-consumer-1", "share-consumer-2" and so on, for all members of all tables.
std::vector<std::string> names_of(const std::vector<ShareConsumerPlan>& tables);

}  // namespace assize::scenarios
