#include "scenarios/serve/session.h"

#include <fmt/format.h>

#include <span>
#include <string_view>
#include <utility>

#include "model/wire/crc32c.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::string_view kSessionMagic = "assize session 1\n";
constexpr std::size_t kEntryPrefix = 8;  // Size and checksum.
constexpr auto kEntryFormat = model::wire::Format::kFlexible;

std::vector<std::byte> entry_after(std::string_view prefix, const std::vector<std::byte>& body) {
    model::wire::Writer entry(prefix.size() + kEntryPrefix + body.size());
    entry.raw(std::as_bytes(std::span(prefix)));
    entry.uint32(static_cast<std::uint32_t>(body.size()));
    entry.uint32(model::wire::crc32c(body));
    entry.raw(body);
    return entry.take();
}

/// Returns false if the entry is invalid.
bool add_header(Session& session, const model::wire::Bytes& entry) {
    model::wire::Reader reader(entry);
    session.header.date_shift = sim::Duration::nanoseconds(reader.int64());
    session.header.host = reader.string(kEntryFormat);
    session.header.ports.resize(reader.uint16());
    for (std::uint16_t& port : session.header.ports) port = reader.uint16();
    return reader.ok();
}

/// Returns false if the entry is invalid.
bool add_input(Session& session, const model::wire::Bytes& entry) {
    model::wire::Reader reader(entry);
    Input input{.kind = static_cast<Input::Kind>(reader.int8()),
                .socket = reader.uint32(),
                .detail = static_cast<std::uint8_t>(reader.int8()),
                .frame = reader.bytes(kEntryFormat),
                .at = sim::Instant::at(sim::Duration::nanoseconds(reader.int64()))};
    if (!reader.ok() || input.kind > Input::Kind::kEnd || session.is_whole()) return false;
    if (!session.inputs.empty() && input.at < session.inputs.back().at) return false;
    session.inputs.push_back(std::move(input));
    return true;
}

}  // namespace

std::vector<std::byte> to_bytes(const SessionHeader& header) {
    model::wire::Writer body;
    body.int64(header.date_shift.nanoseconds());
    body.string(kEntryFormat, header.host);
    body.uint16(static_cast<std::uint16_t>(header.ports.size()));
    for (const std::uint16_t port : header.ports) body.uint16(port);
    return entry_after(kSessionMagic, body.take());
}

std::vector<std::byte> to_bytes(const Input& input) {
    model::wire::Writer body(input.frame.size() + 32);
    body.int8(static_cast<std::int8_t>(input.kind));
    body.uint32(input.socket);
    body.int8(static_cast<std::int8_t>(input.detail));
    body.bytes(kEntryFormat, input.frame);
    body.int64(input.at.since_origin().nanoseconds());
    return entry_after("", body.take());
}

model::wire::Bytes to_bytes(const model::security::Certificate& certificate) {
    model::wire::Writer body;
    body.int64(certificate.not_before.since_origin().nanoseconds());
    body.int64(certificate.not_after.since_origin().nanoseconds());
    body.raw(std::as_bytes(std::span(certificate.subject)));
    return model::wire::Bytes(body.take());
}

std::optional<model::security::Certificate> certificate_in(const model::wire::Bytes& bytes) {
    model::wire::Reader reader(bytes);
    model::security::Certificate certificate;
    certificate.not_before = sim::WallInstant::at(sim::Duration::nanoseconds(reader.int64()));
    certificate.not_after = sim::WallInstant::at(sim::Duration::nanoseconds(reader.int64()));
    if (!reader.ok()) return std::nullopt;
    certificate.subject = bytes.text().substr(2 * sizeof(std::int64_t));
    return certificate;
}

sim::Result<Session, std::string> read_session(const model::wire::Bytes& file) {
    if (!file.text().starts_with(kSessionMagic)) {
        return sim::Failure(std::string("it is not a session of this version of Assize"));
    }
    Session session;
    for (std::size_t at = kSessionMagic.size(); file.size() - at >= kEntryPrefix;) {
        const auto size = model::wire::load_big_endian<std::uint32_t>(file.data() + at);
        const auto crc = model::wire::load_big_endian<std::uint32_t>(file.data() + at + 4);
        if (size > file.size() - at - kEntryPrefix) break;
        const model::wire::Bytes entry = file.slice(at + kEntryPrefix, size);
        const auto add = at == kSessionMagic.size() ? add_header : add_input;
        if (model::wire::crc32c(entry.span()) != crc || !add(session, entry)) {
            return sim::Failure(fmt::format("it is damaged at byte {}", at));
        }
        at += kEntryPrefix + size;
    }
    if (session.header.ports.empty()) return sim::Failure(std::string("it has no header"));
    return session;
}

}  // namespace assize::scenarios::serve
