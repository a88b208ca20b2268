#pragma once

#include <unistd.h>

#include <utility>

namespace assize::os {

/// Owns a file descriptor, and closes it on destruction. The value -1 means no descriptor.
class OwnedDescriptor {
public:
    OwnedDescriptor() = default;
    explicit OwnedDescriptor(int descriptor) : descriptor_(descriptor) {}
    OwnedDescriptor(OwnedDescriptor&& from) noexcept
        : descriptor_(std::exchange(from.descriptor_, -1)) {}
    OwnedDescriptor& operator=(OwnedDescriptor&& from) noexcept {
        std::swap(descriptor_, from.descriptor_);
        return *this;
    }
    ~OwnedDescriptor() {
        if (descriptor_ >= 0) close(descriptor_);
    }

    int get() const { return descriptor_; }

private:
    int descriptor_ = -1;
};

}  // namespace assize::os
