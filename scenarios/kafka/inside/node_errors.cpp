#include "scenarios/kafka/inside/node_errors.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>

namespace assize::scenarios::real {

namespace {

bool has_one_of(std::string_view text, std::initializer_list<std::string_view> signs) {
    return std::ranges::any_of(signs, [&](auto sign) { return text.find(sign) != text.npos; });
}

/// Source: BrokerLifecycleManager, FutureUtils.waitWithLogging, ZooKeeperClient and KafkaZkClient.
bool shows_timeout(std::string_view text) {
    return has_one_of(text, {"unable to register with the controller quorum",
                             "Timed out while waiting for", "ZooKeeperClientTimeoutException",
                             "ZooKeeperClientExpiredException", "$NodeExistsException"});
}

}  // namespace

void NodeErrors::on_start(const std::string& node) {
    current_[node] = jvms_.size();
    jvms_.push_back({node});
}

NodeErrors::Jvm& NodeErrors::jvm_of(const std::string& node) {
    if (!current_.contains(node)) on_start(node);
    return jvms_[current_.at(node)];
}

bool NodeErrors::explains_all(const std::string& node) const {
    return faults.has_damaged_message || faults.with_bad_disk.contains(node);
}

void NodeErrors::on_line(const std::string& node, std::string_view line) {
    if (faults.has_any && shows_timeout(line)) jvm_of(node).has_timed_out = true;
}

void NodeErrors::on_error(const std::string& node, const NodeErrorLogged& error,
                          sim::EventId event) {
    Jvm& jvm = jvm_of(node);
    const bool fails_start = has_one_of(error.message, {"Fatal error during", "Exiting Kafka"});
    jvm.has_failed_start |= fails_start;
    // A fault handler that is not fatal has caught its exception.
    const bool is_handled =
        has_one_of(error.message, {" fault: "}) && !has_one_of(error.message, {" fatal fault: "});
    // A shutdown interrupts the threads, and cancels a start.
    const bool is_interrupted =
        jvm.is_stopping &&
        (fails_start || has_one_of(error.message + error.exception,
                                   {"Interrupt", "RejectedExecution", "Cancellation", "Closed"}));
    if (!jvm.error.empty() || is_handled || is_interrupted || explains_all(node) ||
        (faults.has_any && shows_timeout(error.exception)))
        return;
    jvm.error = error.message;
    if (!error.exception.empty())
        jvm.error += (jvm.error.ends_with(':') ? " " : ": ") + error.exception;
    jvm.event = event;
}

void NodeErrors::on_exit(const std::string& node, int status, sim::EventId event) {
    if (explains_all(node)) return;
    Jvm& jvm = jvm_of(node);
    jvm.status = status;
    jvm.is_exit_excused = faults.forgetful_voters.size() > faults.forgetful_voters.count(node);
    if (jvm.error.empty()) jvm.event = event;
}

std::vector<checkers::Violation> NodeErrors::unexplained() const {
    std::vector<checkers::Violation> all;
    for (const Jvm& jvm : jvms_) {
        if ((jvm.error.empty() && !jvm.status) || jvm.is_exit_excused ||
            (jvm.has_failed_start && jvm.has_timed_out))
            continue;
        const auto describe = [jvm](checkers::PropertyVerdict& verdict) {
            verdict.observed = jvm.error.empty() ? "no error in its log" : jvm.error;
            verdict.summary = fmt::format(
                "{} {}, and no fault explains that ({})", jvm.node,
                jvm.status ? fmt::format("exited with status {}", *jvm.status) : "had an error",
                verdict.observed);
            verdict.expected = "no uncaught exception and no fatal exit";
            verdict.witness = {{jvm.event, "violated here"}};
        };
        all.push_back({.anomaly = checkers::Anomaly::kNoRecovery,
                       .scope = {.node = jvm.node},
                       .at = jvm.event,
                       .describe = describe,
                       .guarantee = checkers::guaranteed("a node must handle its errors")});
    }
    return all;
}

}  // namespace assize::scenarios::real
