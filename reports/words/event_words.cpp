#include "reports/words/event_words.h"

#include <algorithm>

#include "reports/words/clients.h"
#include "reports/words/controllers.h"
#include "reports/words/disks.h"
#include "reports/words/faults.h"
#include "reports/words/groups.h"
#include "reports/words/logs.h"
#include "reports/words/messages.h"
#include "reports/words/network.h"
#include "reports/words/processes.h"
#include "reports/words/quotas.h"
#include "reports/words/replicas.h"
#include "reports/words/security.h"
#include "reports/words/transactions.h"
#include "reports/words/zookeeper.h"

namespace assize::reports {

std::span<const EventGroup> all_event_words() {
    static constexpr EventGroup kGroups[] = {
        {"faults", words::kFaultWords},
        {"processes", words::kProcessWords},
        {"leaders", words::kReplicaWords},
        {"logs", words::kLogWords},
        {"clients", words::kClientWords},
        {"groups", words::kGroupWords},
        {"transactions", words::kTransactionWords},
        {"quotas", words::kQuotaWords},
        {"security", words::kSecurityWords},
        {"messages", words::kMessageWords},
        {"controllers", words::kControllerWords},
        {"control requests", words::kZkControllerWords},
        {"znodes", words::kZnodeWords},
        {"ensemble", words::kZabWords},
        {"network", words::kNetworkWords},
        {"disks", words::kDiskWords},
    };
    return kGroups;
}

EventWordsTable::EventWordsTable(const EventLog& log) : log_(log) {
    for (const EventGroup& group : all_event_words()) {
        for (auto begin = group.words.begin(); begin != group.words.end();) {
            const auto end = std::find_if(begin, group.words.end(), [&](const EventWords& each) {
                return each.kind != begin->kind;
            });
            if (const auto kind = log_.name_of(begin->kind)) {
                if (words_.size() <= kind->value()) words_.resize(kind->value() + 1);
                words_[kind->value()] = {begin, end};
            }
            begin = end;
        }
    }
}

std::span<const EventWords> EventWordsTable::rows_of(std::size_t index) const {
    const std::size_t kind = log_[index].kind.value();
    return kind < words_.size() ? words_[kind] : std::span<const EventWords>();
}

const EventWords* EventWordsTable::find(std::size_t index) const {
    return sim::find_where(rows_of(index),
                           [&](const EventWords& each) { return applies(each, index); });
}

std::string_view EventWordsTable::sentence_of(std::size_t index) const {
    for (const EventWords& each : rows_of(index)) {
        if (!each.sentence.empty() && applies(each, index)) return each.sentence;
    }
    return "";
}

bool EventWordsTable::applies(const EventWords& words, std::size_t index) const {
    std::string_view left = words.when;
    while (!left.empty()) {
        const std::size_t end = std::min(left.find('&'), left.size());
        const std::string_view condition = left.substr(0, end);
        const std::size_t equals = condition.find('=');
        const EventLog::Value* value = log_.value(index, condition.substr(0, equals));
        if (!value) return false;
        const std::string text = log_.to_text(*value);
        const std::string_view wanted = condition.substr(equals + 1);
        if (wanted.ends_with('*') ? !text.starts_with(wanted.substr(0, wanted.size() - 1))
                                  : text != wanted) {
            return false;
        }
        left.remove_prefix(std::min(end + 1, left.size()));
    }
    return true;
}

}  // namespace assize::reports
