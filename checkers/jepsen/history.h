#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Numbers things in the order in which they are first seen: 0, 1, 2, ... A hash table that is
/// never walked, so that the order of its slots shows nowhere.
template <class Thing, class Hash>
class DenseIds {
public:
    /// The number of what equals `thing`, which is a new one if there is none yet.
    template <class Like>
    std::uint32_t id_of(const Like& thing) {
        if ((things_.size() + 1) * 2 > slots_.size()) grow();
        std::uint32_t& slot = slots_[slot_of(thing)];
        if (slot == kEmpty) {
            slot = static_cast<std::uint32_t>(things_.size());
            things_.emplace_back(thing);
        }
        return slot;
    }

    const Thing& operator[](std::uint32_t id) const { return things_[id]; }
    std::size_t size() const { return things_.size(); }

private:
    static constexpr std::uint32_t kEmpty = UINT32_MAX;

    template <class Like>
    std::size_t slot_of(const Like& thing) const {
        std::size_t at = Hash{}(thing) & (slots_.size() - 1);
        while (slots_[at] != kEmpty && !(things_[slots_[at]] == thing)) {
            at = (at + 1) & (slots_.size() - 1);
        }
        return at;
    }

    void grow() {
        slots_.assign(slots_.empty() ? 64 : slots_.size() * 2, kEmpty);
        for (std::uint32_t id = 0; id < things_.size(); ++id) slots_[slot_of(things_[id])] = id;
    }

    std::vector<Thing> things_;
    std::vector<std::uint32_t> slots_;  // A power of two, at most half full.
};

/// One topic-partition, as the history calls it.
using KeyId = sim::Id<struct KeyIdTag, std::uint32_t>;
/// One value of one key: what is sent once and polled by many.
using MessageId = sim::Id<struct MessageIdTag, std::uint32_t>;
/// One operation, in the order in which they ended.
using OpId = sim::Id<struct OpIdTag, std::uint32_t>;

/// A number or a text, as in the file. Texts, keywords and symbols are one kind.
using Value = std::variant<std::int64_t, std::string_view>;
std::string to_string(const Value& value);

/// How an operation ended: surely done, surely not done, or nobody knows.
enum class Outcome : std::uint8_t { kOk, kFail, kInfo };
ENUM_NAMES(Outcome);

/// What was asked for. Operations of other kinds are skipped by the readers.
enum class OpKind : std::uint8_t { kSend, kPoll, kTxn, kAssign, kSubscribe, kCommit };
ENUM_NAMES(OpKind);
/// Whether an operation of that kind may send or poll messages.
constexpr bool moves_messages(OpKind kind) {
    return kind == OpKind::kSend || kind == OpKind::kPoll || kind == OpKind::kTxn;
}

/// A message that an operation tried to send, and its offset, if the history has it.
class Sent {
public:
    explicit Sent(MessageId message_sent) : message(message_sent) {}
    /// Requires: `offset` >= 0.
    Sent(MessageId message_sent, std::int64_t offset) : message(message_sent), offset_(offset) {}

    std::optional<std::int64_t> offset() const {
        return offset_ == kUntold ? std::nullopt : std::optional(offset_);
    }

    MessageId message;

private:
    static constexpr std::int64_t kUntold = -1;  // An optional would double the memory.

    std::int64_t offset_ = kUntold;
};

/// A message that a poll returned, and from where.
struct Polled {
    MessageId message;
    std::int64_t offset;
};

/// An offset that was to be committed for a consumer group: of the next message to read.
struct Committed {
    KeyId key;
    std::int64_t offset;
};

/// The operations of clients: send, poll, txn, assign, subscribe and commit, each with its
/// invocation and its result. A process does one operation at a time.
/// Memory: some 70 bytes an operation and 16 a message sent or polled; names are kept once.
class History {
public:
    struct Operation {
        std::int64_t index;                // Of the op map that ended it, as in the file.
        std::optional<std::int64_t> time;  // In nanoseconds, as in the file.
        std::int64_t process;
        std::uint32_t invoked;   // Where in the order of all op maps it began ...
        std::uint32_t finished;  // ... and ended: kNever for what never did.
        Outcome outcome;         // kInfo for what never ended.
        OpKind kind;
        /// Its part of each array ends where the part of the next operation begins. Set by add().
        std::uint32_t first_sent = 0;
        std::uint32_t first_polled = 0;
        std::uint32_t first_key = 0;
        std::uint32_t first_committed = 0;
        /// The consumer group of an assign, subscribe or commit, if the file names it.
        std::uint32_t group = kNoGroup;
    };
    static constexpr std::uint32_t kNoGroup = UINT32_MAX;
    static constexpr std::uint32_t kNever = UINT32_MAX;

    /// Whether the file says when operations were invoked. Without that, nothing is known of real
    /// time, and `invoked` equals `finished`.
    bool has_invocations() const { return has_invocations_; }

    std::size_t size() const { return operations_.size(); }
    const Operation& operator[](OpId id) const { return operations_[id.value()]; }
    std::span<const Operation> operations() const { return operations_; }

    std::span<const Sent> sent_by(OpId id) const;
    std::span<const Polled> polled_by(OpId id) const;
    /// Of assign and subscribe: the keys chosen. Of others: the keys rebalanced meanwhile.
    std::span<const KeyId> keys_of(OpId id) const;

    /// Returns the offsets of a commit.
    std::span<const Committed> committed_by(OpId id) const;

    std::size_t keys() const { return keys_.size(); }
    std::size_t messages() const { return messages_.size(); }
    KeyId key_of(MessageId message) const { return messages_[message.value()].key; }
    /// As the file writes them: a number when it reads as one.
    Value name_of(KeyId key) const;
    Value value_of(MessageId message) const;
    const std::string& group_name(std::uint32_t group) const { return texts_[group]; }

    // Filling. Only the readers do that.

    KeyId key_named(std::string_view name);
    MessageId message(KeyId key, std::int64_t value);
    MessageId message(KeyId key, std::string_view value);
    std::uint32_t group_named(std::string_view name) { return texts_.id_of(name); }
    void add(Operation operation, std::span<const Sent> sent, std::span<const Polled> polled,
             std::span<const KeyId> keys, std::span<const Committed> committed = {});
    void without_invocations() { has_invocations_ = false; }

private:
    struct Message {
        KeyId key;
        std::int64_t code;  // An integer shifted left, or the number of a text and a one.
        bool operator==(const Message&) const = default;
    };
    struct MessageHash {
        std::uint64_t operator()(const Message& message) const;
    };

    std::vector<Operation> operations_;
    std::vector<Sent> sent_;
    std::vector<Polled> polled_;
    std::vector<KeyId> key_lists_;
    std::vector<Committed> committed_;
    DenseIds<std::string, std::hash<std::string_view>> keys_;
    DenseIds<std::string, std::hash<std::string_view>> texts_;
    DenseIds<Message, MessageHash> messages_;
    bool has_invocations_ = true;
};

}  // namespace assize::checkers
