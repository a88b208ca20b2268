#include "scenarios/plan/secrets.h"

#include <fmt/format.h>

#include <utility>

namespace assize::scenarios {

namespace {

/// The start of a password's placeholder, such as "[hidden-3]". The prefix omits the dash, because
/// older plans use the placeholder "[hidden]" without a number.
constexpr std::string_view kStandInPrefix = "[hidden";

/// Returns the stand-in at the start of `text`, or an empty string if there is no stand-in.
std::string_view leading_stand_in(std::string_view text) {
    if (!text.starts_with(kStandInPrefix)) return {};
    const std::size_t end = text.find_first_not_of("-0123456789", kStandInPrefix.size());
    return end != text.npos && text[end] == ']' ? text.substr(0, end + 1) : std::string_view();
}

}  // namespace

std::string stand_in(int number) {
    return fmt::format("{}-{}]", kStandInPrefix, number);
}

std::string Secrets::hide(std::string_view password) {
    if (leading_stand_in(password) == password) return *taken_.emplace(password).first;
    const auto [entry, is_new] = stand_ins_.try_emplace(std::string(password));
    if (is_new) entry->second = add_stand_in();
    return entry->second;
}

void Secrets::reserve(std::string_view text) {
    for (std::size_t at = 0; (at = text.find(kStandInPrefix, at)) != text.npos; ++at) {
        taken_.emplace(leading_stand_in(text.substr(at)));
    }
}

std::string Secrets::add_stand_in() {
    while (!taken_.insert(stand_in(++last_)).second) continue;
    return stand_in(last_);
}

void Secrets::assign_if_unknown(const std::string& hidden, std::string password) {
    taken_.insert(hidden);
    if (!password_of(hidden)) stand_ins_.emplace(std::move(password), hidden);
}

const std::string* Secrets::password_of(std::string_view hidden) const {
    for (const auto& [password, each] : stand_ins_) {
        if (each == hidden) return &password;
    }
    return nullptr;
}

}  // namespace assize::scenarios
