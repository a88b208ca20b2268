#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/format/value.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

/// Kafka's strings have less than 32 KiB, and some are made of a name and more.
inline constexpr std::size_t kStringBytesMost = 16 << 10;

/// State of reading one file: errors so far, and checks that need the whole file.
class ParseContext {
public:
    /// A check that runs after the whole file was read. Returns an error message, or an empty text.
    using Validator = std::function<std::string(const Scenario&)>;

    /// `options` are the names of the options in messages: "--set cluster.brokers=5". The first
    /// `broker_file_lines` of them are lines of the user's server.properties.
    ParseContext(Language language, std::string path, std::vector<std::string> options,
                 std::size_t broker_file_lines = 0);

    Language language() const { return language_; }
    const std::string& path() const { return path_; }
    bool is_plan() const { return language_ == Language::kPlan; }
    /// Returns true if a broker key at that position can be unknown to Kafka: plans and the user's
    /// server.properties can have such keys.
    bool allows_unknown_key(SourceLocation location) const {
        return is_plan() ||
               (location.option > 0 && location.option <= static_cast<int>(broker_file_lines_));
    }

    /// Adds an error, unless there is one with the same position.
    void refuse(SourceLocation location, std::string message);
    /// Adds an error for a value of the wrong type: "expected a duration ..., found 5", with a
    /// suggestion. Returns the result of a codec that has failed.
    std::nullopt_t expect(const Value& value, std::string_view what, std::string_view meant = "");
    /// Adds an error for each text or key in `value` that is too long for Kafka's protocol.
    void limit_texts(const Value& value);
    void limit_text(SourceLocation location, std::string_view text);
    void validate_later(SourceLocation location, Validator validate);
    /// Calls `check(subject, scenario)` after the whole file was read.
    template <class Check, class Subject>
    void validate_later(SourceLocation location, Check check, Subject subject) {
        validate_later(location,
                       [=](const Scenario& scenario) { return check(subject, scenario); });
    }
    /// Like validate_later(), unless there is a check for that key already.
    void validate_once(const std::string& key, SourceLocation location, Validator validate);

    /// Runs all these checks, unless names are uncertain.
    void validate(const Scenario& scenario);
    /// Called after an error in a definition of names: unknown names are then not reported.
    void mark_names_uncertain() { names_are_certain_ = false; }
    bool names_are_certain() const { return names_are_certain_; }

    bool has_failed() const { return !errors_.empty(); }
    /// Excludes errors in Kafka's keys from that, since these define no names.
    void discount_errors_since(std::size_t error_count) {
        discounted_ += errors_.size() - error_count;
    }
    bool has_discounted_errors() const { return discounted_ > 0; }
    std::size_t error_count() const { return errors_.size(); }
    std::size_t grave_error_count() const { return errors_.size() - discounted_; }
    /// Returns the errors in the order of the file; those of options first.
    std::vector<FileError> errors() const;

    /// Positions of Kafka's keys of nodes; "" is the whole cluster.
    struct NodeKey {
        std::string node;
        std::string key;
        SourceLocation location;
    };
    std::vector<NodeKey> node_keys = {};
    std::string node = {};  // Node whose keys are being read.
    /// True while a fault is read. Only its checks see Scenario::real_clients.
    bool is_in_fault = false;
    /// Kafka's keys of a scenario's cluster, once they were read. Empty for a plan.
    model::config::Settings cluster_config = {};

private:
    struct Error {
        SourceLocation location;
        std::string message;
        bool operator==(const Error&) const = default;
    };
    struct Pending {
        SourceLocation location;
        Validator validate;
        bool is_of_fault;
    };

    Language language_;
    std::string path_;
    std::vector<std::string> options_;
    std::size_t broker_file_lines_;
    std::vector<Error> errors_;
    std::vector<Pending> pending_;
    std::set<std::string> once_;
    bool names_are_certain_ = true;
    std::size_t discounted_ = 0;
};

}  // namespace assize::scenarios::format
