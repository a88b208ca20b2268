#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace assize::scenarios::serve {

/// Returns the start of a line that a program has written, without secrets or control characters.
std::string shown_error_line(std::string_view line);

/// Picks the lines about errors from the output of an application, which arrives in pieces.
class ErrorLines {
public:
    void add(std::string_view output);
    /// Returns the lines since the last call. They are shortened, and their secrets are hidden.
    std::vector<std::string> take() { return std::exchange(found_, {}); }

private:
    std::string line_;
    std::vector<std::string> found_;
};

}  // namespace assize::scenarios::serve
