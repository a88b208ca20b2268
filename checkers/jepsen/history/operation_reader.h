#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/jepsen/history.h"
#include "checkers/jepsen/history/source.h"

namespace assize::checkers {

/// What EDN and JSON have in common. Keywords, symbols and characters count as texts; a map is a
/// list of keys and values by turns; numbers that are no 64-bit integers are something else.
enum class FormKind : std::uint8_t { kNull, kBoolean, kInteger, kText, kOther, kList, kMap };

/// One value of a file, and where it begins.
struct Form {
    FormKind kind;
    SourcePosition place;
    std::int64_t integer = 0;      // Of kInteger.
    std::uint32_t text_begin = 0;  // Of kText and kOther, within Forms.
    std::uint32_t text_size = 0;
    std::uint32_t end = 0;  // The form after this one and all that it contains.
};

/// One op map, taken apart: forms in the order of the file, each before what it contains.
/// Used again for the next one, so that reading allocates nothing.
class Forms {
public:
    void clear() {
        forms_.clear();
        text_.clear();
    }

    const Form& operator[](std::size_t at) const { return forms_[at]; }
    std::size_t size() const { return forms_.size(); }
    std::string_view text(const Form& form) const {
        return std::string_view(text_).substr(form.text_begin, form.text_size);
    }

    void add(FormKind kind, SourcePosition place) {
        forms_.push_back({.kind = kind, .place = place, .end = next()});
    }
    void add_integer(std::int64_t integer, SourcePosition place) {
        forms_.push_back(
            {.kind = FormKind::kInteger, .place = place, .integer = integer, .end = next()});
    }
    void add_text(FormKind kind, std::string_view text, SourcePosition place) {
        forms_.push_back({.kind = kind,
                          .place = place,
                          .text_begin = static_cast<std::uint32_t>(text_.size()),
                          .text_size = static_cast<std::uint32_t>(text.size()),
                          .end = next()});
        text_.append(text);
    }
    /// Returns the number under which to close it.
    std::size_t open(FormKind kind, SourcePosition place) {
        add(kind, place);
        return forms_.size() - 1;
    }
    void close(std::size_t opened) { forms_[opened].end = next() - 1; }
    /// Forgets all from there on.
    void cut(std::size_t size) { forms_.resize(size, Form{.kind = FormKind::kNull, .place = {}}); }

private:
    std::uint32_t next() const { return static_cast<std::uint32_t>(forms_.size() + 1); }

    std::vector<Form> forms_;
    std::string text_;
};

/// Understands op maps one after another, whatever they were written in, and makes a history of
/// them. What is damaged is refused with its place: nothing is guessed.
///
/// An op map has `process`, `type` and `f`, and as a rule `index`, `time` and `value`. Either all
/// have an index, which rises, or none has; either operations are invoked before they end, or the
/// file has no invocations at all. A `commit` is read if it names its `group`: its value has the
/// offset of the next message by key. Operations of the nemesis, and of an `f` that moves no
/// messages, are skipped and counted. An unknown name that looks like a known one is taken for a
/// typo; other unknown names belong to somebody else. Departs from Jepsen: keys and values are
/// compared as 3, "3" and :3 are written, without the quotes or the colon for keys, since JSON has
/// but texts as names; a value may not be null.
class OperationReader {
public:
    /// The next op map. Returns what is wrong with it, if anything is.
    std::optional<ReadError> add(const Forms& forms);

    /// Call at the end: what was invoked and never ended may have happened or not.
    std::optional<ReadError> finish();

    /// Requires: finish() was called and returned none.
    History take() { return std::move(history_); }
    /// How many op maps there were, and how many of each `f` (or of the nemesis) were skipped.
    std::uint64_t op_maps() const { return op_maps_; }
    const std::map<std::string, std::uint64_t>& skipped() const { return skipped_; }

private:
    struct Fields;  // Of one op map.
    struct Invocation {
        std::int64_t index;
        std::optional<std::int64_t> time;
        std::uint32_t position;
        OpKind kind;
        bool is_open;
        std::vector<Sent> sent;
        std::vector<KeyId> keys;
        std::vector<Committed> committed;
    };

    bool refuse(const Form& form, std::string what);
    bool expect(const Form& form, FormKind kind, std::string_view what);
    bool read(const Forms& forms);
    bool read_fields(const Forms& forms, Fields& fields);
    bool read_field(const Forms& forms, std::size_t name, std::size_t value, Fields& fields);
    bool read_index(const Forms& forms, const Fields& fields);
    bool read_body(const Forms& forms, const Fields& fields, OpKind kind);
    bool read_value(const Forms& forms, const Fields& fields, OpKind kind);
    bool read_micro_op(const Forms& forms, std::size_t at, OpKind kind);
    bool read_send(const Forms& forms, const std::vector<std::size_t>& parts);
    bool read_poll(const Forms& forms, std::size_t map);
    bool read_rebalances(const Forms& forms, std::size_t log);
    bool read_keys(const Forms& forms, std::size_t list);
    bool read_commit(const Forms& forms, std::size_t map);
    bool read_group(const Forms& forms, const Fields& fields);
    std::optional<KeyId> read_key(const Forms& forms, const Form& form);
    std::optional<MessageId> read_message(const Forms& forms, KeyId key, const Form& form);
    bool read_offset(const Form& form);
    bool invoke(const Forms& forms, const Fields& fields, OpKind kind);
    bool end(const Forms& forms, const Fields& fields, OpKind kind);
    std::vector<std::size_t> parts_of(const Forms& forms, std::size_t list) const;

    History history_;
    std::optional<ReadError> error_;
    std::uint64_t op_maps_ = 0;
    std::map<std::string, std::uint64_t> skipped_;
    std::map<std::int64_t, Invocation> invocations_;  // By process.
    std::optional<bool> indexed_;                     // Whether op maps have an index.
    std::int64_t last_index_ = -1;
    std::optional<SourcePosition> first_orphan_;  // An end without a beginning.
    bool any_invocation_ = false;

    // Of the op map at hand.
    std::uint32_t position_ = 0;
    std::vector<Sent> sent_;
    std::vector<Polled> polled_;
    std::vector<KeyId> keys_;
    std::vector<Committed> committed_;
    std::uint32_t group_ = History::kNoGroup;
};

/// Reads op maps in EDN: one vector of them, or one after another. Sets count as lists, tags and
/// what is discarded by #_ are left out.
/// Written by hand, since Debian packages no EDN library for C++: small, strict, and with the
/// place of everything. Forms may lie 100 deep.
/// Source: github.com/edn-format/edn.
/// Returns what is wrong with the file, if anything is.
std::optional<ReadError> read_edn(Source& source, OperationReader& operations);

/// Reads op maps in JSON, one a line; blank lines mean nothing. A line may be 64 MiB long, and
/// its values may lie 100 deep.
/// Returns what is wrong with the file, if anything is.
std::optional<ReadError> read_json_lines(Source& source, OperationReader& operations);

}  // namespace assize::checkers
