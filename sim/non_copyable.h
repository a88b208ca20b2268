#pragma once

namespace assize::sim {

/// A base for classes whose objects can be neither copied nor moved, because others point to them
/// or because their destructor releases a resource.
class NonCopyable {
public:
    NonCopyable(const NonCopyable&) = delete;
    NonCopyable& operator=(const NonCopyable&) = delete;

protected:
    NonCopyable() = default;
    ~NonCopyable() = default;
};

}  // namespace assize::sim
