#include "checkers/caveats/matching/observation.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

void Observation::observe(const Caveat& caveat) {
    using enum CaveatRelease;
    if (caveat.release == (setup().has_zookeeper() ? kWithKraft : kWithZooKeeper)) return;
    if (caveat.needs_node_events && !setup().sees_nodes) return;
    caveat_ = &caveat;
    if (caveat.may_be_unscoped || wants(caveat.explains)) caveat.observe(*this);
}

void Observation::add(Anomalies explains, Scope scope, Cause cause, sim::EventId until) {
    const bool is_unscoped = scope == Scope();
    if (is_unscoped ? !caveat_->may_be_unscoped : !wants(explains & caveat_->explains)) return;
    found_.push_back({.caveat = &caveat_->info,
                      .explains = explains & caveat_->explains,
                      .scope = std::move(scope),
                      .cause = std::move(cause),
                      .until = until});
}

void Observation::add(const Violation& violation, Cause cause) {
    add({violation.anomaly}, violation.scope, std::move(cause), violation.at);
}

std::set<std::string> Observation::groups() const {
    std::set<std::string> all;
    for (const ConsumerSetup& consumer : setup().consumers) {
        if (consumer.membership) all.insert(consumer.membership->group);
    }
    ledger().commits().for_each([&](std::uint32_t group, std::uint32_t, const auto&) {
        all.insert(ledger().group_name(group));
    });
    return all;
}

const std::vector<Duplicate>& Observation::duplicates() {
    if (duplicates_) return *duplicates_;
    return duplicates_.emplace(wants({Anomaly::kDuplicateWrite}) ? find_duplicates(ledger())
                                                                 : std::vector<Duplicate>());
}

const std::vector<Reordering>& Observation::reorderings() {
    if (reorderings_) return *reorderings_;
    reorderings_.emplace();
    if (!wants({Anomaly::kReorderedWrite})) return *reorderings_;
    for (const OrderOf order : {OrderOf::kPartition, OrderOf::kKey}) {
        std::ranges::copy(find_reorderings(ledger(), order), std::back_inserter(*reorderings_));
    }
    return *reorderings_;
}

const std::vector<Regress>& Observation::regressions() {
    if (regressions_) return *regressions_;
    return regressions_.emplace(wants({Anomaly::kCommitRegression}) ? find_regressions(run())
                                                                    : std::vector<Regress>());
}

std::vector<const GroupDelivery::Part*> Observation::parts() const {
    std::vector<const GroupDelivery::Part*> all;
    if (!wants(kProcessing | Anomalies{Anomaly::kWrongResult, Anomaly::kConsumerBehind}))
        return all;
    for (const GroupDelivery::Part& part : sources_.groups.parts(run())) all.push_back(&part);
    return all;
}

std::vector<const Incident*> Observation::incidents() const {
    std::vector<const Incident*> all;
    if (!wants(kProcessing)) return all;
    for (const GroupDelivery::Part* part : parts()) {
        for (const Incident& each : part->repeats.incidents) all.push_back(&each);
        for (const Incident& each : part->skips.incidents) all.push_back(&each);
    }
    return all;
}

}  // namespace assize::checkers
