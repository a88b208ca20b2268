#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// Returns the text that a plan holds in place of a password: "[hidden-3]".
std::string stand_in(int number);

/// The real passwords behind the stand-ins of a plan. Equal passwords have equal stand-ins, so a
/// simulation decides as it would with the real ones. Only `assize serve` reads the table, and
/// nothing writes it to a file.
class Secrets {
public:
    using Table = std::map<std::string, std::string, std::less<>>;

    /// Returns the stand-in of a password; a new one has the lowest free number. Returns a stand-in
    /// and the empty text unchanged.
    std::string hide(std::string_view password);
    /// Keeps the numbers of the stand-ins in `text` from being given to a password.
    void reserve(std::string_view text);
    /// Returns a new stand-in that belongs to no password.
    std::string add_stand_in();
    /// Gives a password to a stand-in that has none. Requires: no other has that password.
    void assign_if_unknown(const std::string& hidden, std::string password);

    /// Returns the password of a stand-in, or null if it is unknown.
    const std::string* password_of(std::string_view hidden) const;
    /// Returns the stand-ins by password.
    const Table& stand_ins() const { return stand_ins_; }

private:
    Table stand_ins_;
    std::set<std::string, std::less<>> taken_;
    int last_ = 0;
};

}  // namespace assize::scenarios
