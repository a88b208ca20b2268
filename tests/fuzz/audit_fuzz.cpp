// Reads arbitrary bytes as a file for the audit, and writes changes in the syntax of those that are
// understood.

#include <algorithm>

#include "scenarios/audit/read/read_files.h"
#include "sim/invariant.h"
#include "tests/fuzz/fuzz_target.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace assize::scenarios::audit;
    using assize::model::config::Scope;
    const std::string text(data, data + size);
    const auto deployment = read_texts({{"/nowhere/kafka", text}});
    if (!deployment) {
        INVARIANT(!deployment.error().empty(), "a refusal has a reason");
        return 0;
    }
    std::vector<Change> changes = {{Scope::kBroker, Change::kVolumes, "false", "true"},
                                   {Scope::kBroker, Change::kBrokers, "1", "3"},
                                   {Scope::kTopic, "min.insync.replicas", "1", "2"},
                                   {Scope::kProducer, "acks", "1", "all"}};
    for (const Topic& topic : deployment->topics) {
        changes.push_back({Scope::kTopic, Change::kReplicationFactor, "1", "3", {topic.name}});
    }
    const auto lines = 1 + std::ranges::count(text, '\n') + std::ranges::count(text, '\r');
    for (const Edit& edit : edits_of(changes, *deployment)) {
        INVARIANT(edit.kind == Edit::Kind::kManual || edit.line + edit.lines - 1 <= lines,
                  "an edit is within its file");
    }
    return 0;
}
