#include "checkers/properties/order/key_order.h"

#include <fmt/format.h>

#include <map>
#include <set>
#include <tuple>

#include "checkers/properties/order/producer_order.h"
#include "checkers/properties/witness_builder.h"

namespace assize::checkers {
namespace {

using ledger::kNoNumber;
using ledger::Ledger;
using ledger::Place;
using ledger::Send;
using ledger::SendRef;

/// Two sends with one key to different partitions, although their number had not changed.
struct Straying {
    SendRef one;
    SendRef other;
};

/// The partitions to which one incarnation of a producer sent a key.
struct Home {
    SendRef first;
    std::set<std::string_view> partitions = {};  // By name: a topic can be created again.
};

/// `allowed` returns the number of partitions that a key of a topic may have had.
template <class Allowed>
Cases<Straying> find_strayings(const Ledger& ledger, const Contract& contract, Allowed allowed) {
    Cases<Straying> found;
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        // Key and topic, for each incarnation of the producer.
        std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Home> homes;
        const auto& sends = ledger.sends().of(producer);
        for (std::uint32_t number = 0; number < sends.size(); ++number) {
            const Send& send = sends[number];
            if (send.key == kNoNumber || send.partition == kNoNumber || send.partition_asked)
                continue;
            const SendRef ref{producer, number};
            Home& home =
                homes.try_emplace({send.key, send.topic, send.life}, Home{ref}).first->second;
            const std::string& partition = ledger.partition_name(send.partition);
            if (home.partitions.contains(partition)) continue;
            if (home.partitions.size() < allowed(ledger.word(send.topic))) {
                home.partitions.insert(partition);
                continue;
            }
            found.add(clause_for(contract, Property::kOrderKey, ledger, ref), {home.first, ref});
        }
    }
    return found;
}

void tell(PropertyVerdict& verdict, const Ledger& ledger, const Straying& found) {
    WitnessBuilder story(verdict, ledger);
    const std::string key = ledger.word(ledger.sends().at(found.one).key);
    verdict.summary =
        fmt::format("records with the key '{}' went to two partitions: {} to {}, {} to {}", key,
                    story.name(found.one), story.partition_of(found.one), story.name(found.other),
                    story.partition_of(found.other));
    verdict.expected = fmt::format("all of the key '{}' in {}", key, story.partition_of(found.one));
    verdict.observed =
        fmt::format("{} in {}", story.name(found.other), story.partition_of(found.other));
    for (const SendRef send : {found.one, found.other}) {
        story.invoked(send);
        story.first_sent(send);
        story.ended(send);
        story.about(send);
    }
    story.close();
}

bool has_keys(const Ledger& ledger) {
    for (std::uint32_t producer = 0; producer < ledger.sends().producers(); ++producer) {
        for (const Send& send : ledger.sends().of(producer)) {
            if (send.key != kNoNumber) return true;
        }
    }
    return false;
}

}  // namespace

void KeyOrder::on_event(const Events& event) {
    const auto* changed = event.as<model::PartitionChanged>();
    if (changed && changed->partition_epoch == 0) created_[changed->topic].insert(event.at);
}

PropertyVerdict KeyOrder::finish(const Contract& contract) {
    const auto overtakings =
        find_overtakings(ledger_, contract, Property::kOrderKey, OrderOf::kKey);
    const auto strayings = find_strayings(ledger_, contract, [&](const std::string& topic) {
        const auto created = created_.find(topic);
        return created == created_.end() ? std::size_t{1} : created->second.size();
    });
    PropertyVerdict verdict = initial_verdict(Property::kOrderKey, contract, has_keys(ledger_));
    if (overtakings.first()) {
        mark_violated(verdict, overtakings);
        tell(verdict, ledger_, *overtakings.first());
    } else if (strayings.first()) {
        mark_violated(verdict, strayings);
        tell(verdict, ledger_, *strayings.first());
    }
    verdict.cases = overtakings.count() + strayings.count();
    count_risks(verdict, ledger_);
    return verdict;
}

}  // namespace assize::checkers
