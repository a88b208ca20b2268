#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "model/facts.h"

namespace assize::checkers {

/// The committed records of ACLs and SCRAM credentials, the settings of each node's authorizer, and
/// Kafka's rules of ACLs, restated without any index. It reports no violation.
///
/// Units: an `end` names a prefix of the metadata log, by the offset after its last record.
/// Source: StandardAuthorizerData.authorize; Authorizer.authorizeByResourceType.
class SecurityLog {
public:
    using Events = EventOf<model::AclChanged, model::CredentialChanged, model::MetadataApplied,
                           model::AuthorizerStarted, model::SecurityLoaded>;

    /// A committed record, and the sums of `model::SecurityLoaded` after it.
    struct Change {
        std::int64_t offset = -1;
        sim::EventId decided_at{0};
        sim::Instant committed_at = sim::Instant::origin();
        std::uint32_t acls = 0;
        std::uint32_t credentials = 0;
    };
    /// An ACL, or a credential with its user as `principal` and its mechanism as `resource`.
    struct Entry {
        bool is_acl;
        std::string id;
        std::uint32_t fingerprint;
        std::string principal;
        std::string resource;
        std::string host = {};
        bool allows = false;
        model::AclAction operation = model::AclAction::kAll;
        model::AclResource type = model::AclResource::kTopic;
        model::AclPattern pattern = model::AclPattern::kLiteral;
        Change added = {};
        std::optional<Change> removed = std::nullopt;

        /// Returns true if it is in force in any prefix from `from` to `end`.
        bool is_in(std::int64_t from, std::int64_t end) const {
            return added.offset < end && (!removed || removed->offset >= from);
        }
        /// Returns "Deny User:bob Read on Topic:ord (prefixed)". Requires: it is an ACL.
        std::string text() const;
    };
    /// The current incarnation of a process.
    struct Node {
        sim::IncarnationId incarnation{0};
        std::int64_t applied_end = 0;
        model::SecurityLoaded loaded = {};  // The last one.
        bool has_authorizer = false;
        std::set<std::string, std::less<>> super_users = {};
        bool allows_everyone = false;
        sim::EventId started_at{0};
        Change last_before_start = {};
    };
    /// The right answer to a question.
    struct Answer {
        bool allowed;
        const Entry* acl = nullptr;  // The one that decides; null for a super user or the default.
        bool has_acls = false;       // For the resource, whatever their principal and operation.
    };

    void on_event(const Events& event);

    Answer answer(const model::AccessDecided& question, const Node& node, std::int64_t end) const;
    /// Returns an empty node if the process has not emitted any of `Events` in this incarnation.
    const Node& node(const sim::Emitter& emitter) const;
    const std::map<sim::ProcessId, Node>& nodes() const { return nodes_; }
    const std::deque<Entry>& entries() const { return entries_; }
    const std::vector<Change>& changes() const { return changes_; }
    /// Returns the last change of a prefix; one with offset -1 if it has none.
    Change last_change(std::int64_t end) const;
    /// Returns the committed removals of ACLs that did not exist at that offset.
    const std::vector<Entry>& void_removals() const { return void_removals_; }
    bool has_authorizer() const { return has_authorizer_; }

private:
    using Question = std::tuple<std::int64_t, model::AclAction, model::AclResource, std::string,
                                std::string, std::string>;

    Node& node_of(const Events& event);
    void commit(const model::MetadataApplied& applied, sim::Instant at);
    void commit(Entry record, sim::Instant at);
    Answer by_acls(const model::AccessDecided& question, std::string_view name,
                   std::int64_t end) const;

    /// Records that no node has applied yet, by offset and epoch. A removal has `removed`.
    std::map<std::pair<std::int64_t, std::int64_t>, Entry> decided_;
    std::deque<Entry> entries_;
    std::map<std::string, Entry*> in_force_;  // By id.
    std::vector<Change> changes_;             // By offset.
    std::vector<Entry> void_removals_;
    std::map<sim::ProcessId, Node> nodes_;
    bool has_authorizer_ = false;
    /// The results of by_acls(): a client asks the same with each request.
    mutable std::map<Question, Answer> answers_;
};

/// Returns "Write on Topic:orders".
std::string right_text(model::AclAction operation, model::AclResource type, std::string_view name);

}  // namespace assize::checkers
