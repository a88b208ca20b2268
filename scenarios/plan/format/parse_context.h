#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/format/file_error.h"
#include "scenarios/plan/format/value.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios::format {

/// The maximum length of a string in a file. Kafka's protocol limits strings to 32 KiB. This limit
/// is lower, because some protocol strings consist of a name from the file plus other text.
inline constexpr std::size_t kMaxStringBytes = 16 << 10;

/// The state of reading one file. It collects the errors, and the checks that must wait until the
/// whole file has been read.
class ParseContext {
public:
    /// A check that runs after the whole file has been read. It returns an error message, or an
    /// empty string if the check passes.
    using Validator = std::function<std::string(const Scenario&)>;

    /// `options` contains the text that names each option in error messages, such as "--set
    /// cluster.brokers=5". The first `broker_file_lines` entries name lines of the user's
    /// server.properties.
    ParseContext(Language language, std::string path, std::vector<std::string> options,
                 std::size_t broker_file_lines = 0);

    Language language() const { return language_; }
    const std::string& path() const { return path_; }
    bool is_plan() const { return language_ == Language::kPlan; }
    /// Returns true if an unknown broker setting is allowed at `location`. Only plans and the
    /// user's server.properties may contain unknown settings.
    bool allows_unknown_key(SourceLocation location) const {
        return is_plan() ||
               (location.option > 0 && location.option <= static_cast<int>(broker_file_lines_));
    }

    /// Adds an error, unless an error has already been reported at this location.
    void reject(SourceLocation location, std::string message);
    /// Adds an error such as "expected a duration ..., found 5", optionally with a suggestion.
    /// Always returns std::nullopt, so that a codec can return the result directly.
    std::nullopt_t expect(const Value& value, std::string_view what, std::string_view meant = "");
    /// Adds an error for each string or key in `value` that is too long for Kafka's protocol.
    void limit_texts(const Value& value);
    void limit_text(SourceLocation location, std::string_view text);
    void validate_later(SourceLocation location, Validator validate);
    /// Calls `check(subject, scenario)` after the whole file was read.
    template <class Check, class Subject>
    void validate_later(SourceLocation location, Check check, Subject subject) {
        validate_later(location,
                       [=](const Scenario& scenario) { return check(subject, scenario); });
    }
    /// Like validate_later(), but does nothing if a check is already registered for `key`.
    void validate_once(const std::string& key, SourceLocation location, Validator validate);

    /// Runs all deferred checks. Does nothing if mark_names_uncertain() has been called.
    void validate(const Scenario& scenario);
    /// Call this after an error in a table that defines names, such as [cluster]. After this call,
    /// references to unknown names are not reported, because they may only be a result of that
    /// error.
    void mark_names_uncertain() { names_are_certain_ = false; }
    bool names_are_certain() const { return names_are_certain_; }

    bool has_failed() const { return !errors_.empty(); }
    /// Excludes the most recent errors from grave_error_count(). The argument is the value that
    /// error_count() had before those errors.
    ///
    /// Use this for errors in Kafka's settings. A grave error can turn off the checks for unknown
    /// names (see mark_names_uncertain()). That is unnecessary for settings, which define no names.
    void discount_errors_since(std::size_t error_count) {
        discounted_ += errors_.size() - error_count;
    }
    bool has_discounted_errors() const { return discounted_ > 0; }
    std::size_t error_count() const { return errors_.size(); }
    std::size_t grave_error_count() const { return errors_.size() - discounted_; }
    /// Returns the errors in file order. Errors in command-line options come first.
    std::vector<FileError> errors() const;

    /// The location of one Kafka setting of a node. `node` is empty for a cluster-wide setting.
    struct NodeKey {
        std::string node;
        std::string key;
        SourceLocation location;
    };
    std::vector<NodeKey> node_keys = {};
    std::string node = {};  // The node whose settings are currently being read.
    /// True while a fault is being read. A fault may name things that the scenario does not define,
    /// such as a topic that a real client creates. Other tables may not. Therefore only the checks
    /// that are registered while this flag is true see Scenario::real_clients.
    bool is_in_fault = false;
    /// The Kafka settings of the scenario's cluster, once they have been read. They are not stored
    /// here when the file is a plan.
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
        bool concerns_fault;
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
