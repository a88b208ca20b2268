#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace assize::sim {

using Bytes = std::vector<std::byte>;

inline Bytes bytes_of(std::string_view text) {
    Bytes bytes;
    for (const char c : text) bytes.push_back(static_cast<std::byte>(c));
    return bytes;
}

inline std::string text_of(const Bytes& bytes) {
    std::string text;
    for (const std::byte byte : bytes) text.push_back(static_cast<char>(byte));
    return text;
}

}  // namespace assize::sim
