#pragma once

#include <tl/expected.hpp>
#include <type_traits>
#include <utility>

namespace assize::sim {

/// A value, or an error. Expected errors are returned as values; exceptions only unwind a killed
/// fiber.
template <class T, class E>
using Result = tl::expected<T, E>;

/// `return Failure(DiskError::kNoSpace);` in a function that returns a Result.
template <class E>
constexpr tl::unexpected<E> Failure(E error) {
    return tl::unexpected<E>(error);
}

/// Returns the value of a successful result. Only TRY calls it.
template <class T, class E>
constexpr T take_value([[maybe_unused]] Result<T, E>& result) {
    if constexpr (!std::is_void_v<T>) return std::move(*result);
}

}  // namespace assize::sim

/// Evaluates an expression of the type Result and yields its value. If the result is an error, the
/// enclosing function returns that error: `const Header header = TRY(read_header(bytes));`.
#define TRY(...)                                                  \
    __extension__({                                               \
        auto tried = (__VA_ARGS__);                               \
        if (!tried) return ::assize::sim::Failure(tried.error()); \
        ::assize::sim::take_value(tried);                         \
    })
