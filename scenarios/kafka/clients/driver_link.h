#pragma once

// The connection between a simulated application and its client in Driver.java.
//
// A message is a frame that contains fields. A field is a four-byte size, which is -1 for null,
// followed by text or bytes. The first field is the name of the message. The driver responds to
// each request with "return" or "throw". Before that, it may call a rebalance callback, which lasts
// until Assize sends "resume". A message whose name starts with "!" is a notice, and can come at
// any time.

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "model/client/consumer/record.h"
#include "model/client/offsets.h"
#include "scenarios/kafka/proxy/real_socket.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::real {

/// A list of fields. Fields are added at the end, and taken from the front.
class DriverMessage {
public:
    template <class... Fields>
    explicit DriverMessage(const Fields&... fields) {
        (add(fields), ...);
    }

    void add(std::string_view text) { fields_.emplace_back(text); }
    void add(std::int64_t number) { add(std::to_string(number)); }
    void add(const model::wire::Bytes& bytes) { add(bytes.text()); }
    void add(const model::client::Offsets& offsets);
    template <class Field>
    void add(const std::optional<Field>& field) {
        field ? add(*field) : void(fields_.emplace_back());
    }

    bool is_empty() const { return fields_.empty(); }
    /// Requires: A field of the right type is left. This holds for all functions that take a field.
    std::optional<std::string> text();
    std::optional<std::int64_t> number();
    std::optional<model::wire::Bytes> bytes();
    std::optional<model::TopicPartition> partition();
    std::optional<model::wire::ErrorCode> error();

private:
    friend class DriverLink;
    std::deque<std::optional<std::string>> fields_;
};

/// An exception that a client has thrown.
struct JavaException {
    model::client::ConsumerError error;
    std::string text;
};

class DriverLink {
public:
    /// Receives the name and the other fields of a notice or a callback. It must not wait in the
    /// case of a notice.
    using Handler = std::function<void(sim::Fiber&, const std::string&, DriverMessage&)>;

    /// Requires: The driver listens on the address. `owner` also destroys this object.
    DriverLink(sim::Fiber& owner, supervisor::EventLoop& loop, const RealAddress& driver,
               Handler handler);

    /// Sends a request, and returns the fields of the response. If the JVM has ended, the function
    /// never returns. JavaClients reports that case.
    sim::Result<DriverMessage, JavaException> call(sim::Fiber& fiber, const DriverMessage& request);

private:
    void send(sim::Fiber& fiber, const DriverMessage& message);
    void receive_all(sim::Fiber& fiber);

    RealSocket socket_;
    const Handler handler_;
    std::optional<DriverMessage> response_;
    sim::Condition responded_;
    sim::TaskGroup receiver_;
};

}  // namespace assize::scenarios::real
