#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <utility>

namespace assize::sim {

/// English text for people: one or more sentences, or a part of one. Code can print it and build
/// longer texts from it, but can neither search nor compare it. A decision must use the data from
/// which the text was made, so that a change of the wording cannot change a result.
class Sentence : public std::string {
public:
    Sentence() = default;
    // The constructors are implicit, so that a field can be set to the result of fmt::format().
    Sentence(std::string text) : std::string(std::move(text)) {}
    Sentence(std::string_view text) : std::string(text) {}
    Sentence(const char* text) : std::string(text) {}

    void compare() const = delete;
    void contains() const = delete;
    void ends_with() const = delete;
    void find() const = delete;
    void rfind() const = delete;
    void starts_with() const = delete;
    void substr() const = delete;
};

template <std::same_as<Sentence> Self, class Text>
bool operator==(const Self&, const Text&) = delete;

/// Returns true if a reader would see the same text twice. Use this only to leave out a repetition.
inline bool repeats(std::string_view sentence, std::string_view other) {
    return sentence == other;
}

}  // namespace assize::sim
