#include "scenarios/serve/gateway/session_inputs.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>
#include <span>
#include <string_view>
#include <utility>

#include "model/wire/compression.h"
#include "model/wire/crc32c.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::string_view kSessionMagic = "assize session 1\n";
constexpr std::size_t kEntryPrefix = 8;  // Each entry starts with its size and checksum.
constexpr auto kEntryFormat = model::wire::Format::kFlexible;
constexpr auto kFrameCodec = model::wire::Compression::kZstd;
constexpr std::int8_t kIsCompressed = 0x40;  // A flag in the byte that stores the kind of an input.
constexpr std::uint8_t kHasStatus = 0x80;    // A flag beside the role of a CommandOutcome.
constexpr std::size_t kCompressedFromBytes = 16 * 1024;

std::vector<std::byte> entry_after(std::string_view prefix, const std::vector<std::byte>& body) {
    model::wire::Writer entry(prefix.size() + kEntryPrefix + body.size());
    entry.raw(std::as_bytes(std::span(prefix)));
    entry.uint32(static_cast<std::uint32_t>(body.size()));
    entry.uint32(model::wire::crc32c(body));
    entry.raw(body);
    return entry.take();
}

}  // namespace

Input CommandOutcome::to_input() const {
    const std::string text = message + "\n" + output;
    return {.kind = Input::Kind::kCommandEnded,
            .socket = listing,
            .detail = static_cast<std::uint8_t>(static_cast<int>(role) | (status ? kHasStatus : 0)),
            .frame = model::wire::Bytes::copy_of(std::as_bytes(std::span(text))),
            .copy = status.value_or(0)};
}

CommandOutcome CommandOutcome::of(const Input& input) {
    const std::string_view text = input.frame.text();
    const std::size_t end = std::min(text.find('\n'), text.size());
    return {.role = std::min(static_cast<model::AppCommand>(input.detail & ~kHasStatus),
                             model::AppCommand::kCheck),
            .listing = input.socket,
            .status = (input.detail & kHasStatus) != 0 ? std::optional(input.copy) : std::nullopt,
            .message = std::string(text.substr(0, end)),
            .output = std::string(text.substr(std::min(end + 1, text.size())))};
}

std::vector<std::string_view> CommandOutcome::lines() const {
    std::vector<std::string_view> all;
    for (std::string_view rest = output; !rest.empty();) {
        std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        if (line.ends_with('\r')) line.remove_suffix(1);
        if (!line.empty()) all.push_back(line);
    }
    return all;
}

std::vector<std::byte> to_bytes(const SessionHeader& header) {
    model::wire::Writer body;
    body.int64(header.date_shift.nanoseconds());
    body.string(kEntryFormat, header.host);
    body.uint16(static_cast<std::uint16_t>(header.ports.size()));
    for (const std::uint16_t port : header.ports) body.uint16(port);
    body.string(kEntryFormat, header.library);
    body.int8(header.background_work_takes_time ? 1 : 0);
    body.int64(header.usual_within.nanoseconds());
    return entry_after(kSessionMagic, body.take());
}

std::vector<std::byte> to_bytes(const Input& input) {
    const bool is_large = input.frame.size() >= kCompressedFromBytes;
    const model::wire::Bytes frame =
        is_large ? model::wire::Bytes(compress(kFrameCodec, input.frame.span(), -1)) : input.frame;
    model::wire::Writer body(frame.size() + 32);
    body.int8(
        static_cast<std::int8_t>(static_cast<int>(input.kind) | (is_large ? kIsCompressed : 0)));
    body.uint32(input.socket);
    body.int8(static_cast<std::int8_t>(input.detail));
    body.bytes(kEntryFormat, frame);
    body.int64(input.at.since_origin().nanoseconds());
    if (input.copy != 0) body.int8(static_cast<std::int8_t>(input.copy));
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

SessionReader::SessionReader(std::istream& file)
    : file_(file), size_(file.seekg(0, std::ios::end).tellg()) {
    std::string magic(kSessionMagic.size(), '\0');
    if (!file_.seekg(0).read(magic.data(), std::ssize(magic)) || magic != kSessionMagic) {
        error_ = "it is not a session of this version of Assize";
    } else if (const auto entry = next_entry()) {
        model::wire::Reader reader(*entry);
        header_.date_shift = sim::Duration::nanoseconds(reader.int64());
        header_.host = reader.string(kEntryFormat);
        header_.ports.resize(reader.uint16());
        for (std::uint16_t& port : header_.ports) port = reader.uint16();
        if (reader.remaining() > 0) header_.library = reader.string(kEntryFormat);
        if (reader.remaining() > 0) header_.background_work_takes_time = reader.int8() != 0;
        if (reader.remaining() > 0)
            header_.usual_within = sim::Duration::nanoseconds(reader.int64());
        if (!reader.ok()) damaged();
    }
    if (!error_ && header_.ports.empty()) error_ = "it has no header";
}

std::optional<Input> SessionReader::next() {
    const auto entry = next_entry();
    if (!entry) return std::nullopt;
    model::wire::Reader reader(*entry);
    const std::int8_t kind = reader.int8();
    Input input{.kind = static_cast<Input::Kind>(kind & ~kIsCompressed),
                .socket = reader.uint32(),
                .detail = static_cast<std::uint8_t>(reader.int8()),
                .frame = reader.bytes(kEntryFormat),
                .at = sim::Instant::at(sim::Duration::nanoseconds(reader.int64()))};
    if (reader.remaining() > 0) input.copy = static_cast<std::uint8_t>(reader.int8());
    if (!reader.ok() || input.kind > Input::Kind::kTestBegan || is_whole_ || input.at < last_at_) {
        return damaged();
    }
    if ((kind & kIsCompressed) != 0) {
        auto frame =
            decompress(kFrameCodec, input.frame.span(), std::numeric_limits<std::int32_t>::max());
        if (!frame) return damaged();
        input.frame = model::wire::Bytes(std::move(*frame));
    }
    last_at_ = input.at;
    is_whole_ = input.kind == Input::Kind::kEnd;
    return input;
}

std::optional<model::wire::Bytes> SessionReader::next_entry() {
    if (error_) return std::nullopt;
    entry_at_ = file_.tellg();
    std::array<std::byte, kEntryPrefix> prefix;
    if (!file_.read(reinterpret_cast<char*>(prefix.data()), kEntryPrefix)) return std::nullopt;
    const auto size = model::wire::load_big_endian<std::uint32_t>(prefix.data());
    const auto crc = model::wire::load_big_endian<std::uint32_t>(prefix.data() + 4);
    if (size > size_ - entry_at_ - std::ssize(prefix)) {
        file_.setstate(std::ios::failbit);
        return std::nullopt;
    }
    std::vector<std::byte> entry(size);
    file_.read(reinterpret_cast<char*>(entry.data()), size);
    if (model::wire::crc32c(entry) != crc) return damaged();
    return model::wire::Bytes(std::move(entry));
}

std::nullopt_t SessionReader::damaged() {
    error_ = fmt::format("it is damaged at byte {}", entry_at_);
    return std::nullopt;
}

}  // namespace assize::scenarios::serve
