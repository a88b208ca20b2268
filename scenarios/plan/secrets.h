#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace assize::scenarios {

/// Returns a stand-in, such as "[hidden-3]". A stand-in is the text that a plan contains instead of
/// a real password.
std::string stand_in(int number);

/// Maps the real passwords to the stand-ins that replace them in a plan. Equal passwords get equal
/// stand-ins, so the simulation behaves as it would with the real passwords. Only `assize serve`
/// reads this table, and the table is never written to a file.
class Secrets {
public:
    using Table = std::map<std::string, std::string, std::less<>>;

    /// Returns the stand-in for a password. A new password gets the lowest unused number. If the
    /// argument is empty or is already a stand-in, it is returned unchanged.
    std::string hide(std::string_view password);
    /// Reserves the stand-ins that appear in `text`, so that hide() does not assign them to a
    /// password.
    void reserve(std::string_view text);
    /// Returns a new stand-in that is not associated with any password.
    std::string add_stand_in();
    /// Associates `password` with the stand-in `hidden`, unless that stand-in already has a
    /// password.
    /// Requires: No other stand-in has this password.
    void assign_if_unknown(const std::string& hidden, std::string password);

    /// Returns the password of a stand-in, or null if it is unknown.
    const std::string* password_of(std::string_view hidden) const;
    /// Returns the map from each password to its stand-in.
    const Table& stand_ins() const { return stand_ins_; }

private:
    Table stand_ins_;
    std::set<std::string, std::less<>> taken_;
    int last_ = 0;
};

}  // namespace assize::scenarios
