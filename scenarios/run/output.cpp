#include "scenarios/run/output.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <vector>

#include "model/config/key_text.h"
#include "sim/native/os/input_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios {

namespace {

namespace fs = std::filesystem;
using namespace std::string_view_literals;

std::vector<fs::path> protected_inputs;

constexpr std::string_view kChecksumLine = " Assize replaces this ";
/// A chunk "tEXt" of a PNG file, with its length and its CRC.
constexpr auto kPngMark = "\0\0\0\x0ftEXtSoftware\0Assize\x7d\xee\xe7\x3b"sv;
constexpr std::size_t kBytesOfPngEnd = 12;
constexpr std::string_view kPdfMark = "%Drawn by Assize\n";

/// A file is an output of the kind if it has this start, and `inside` is near its start or its end.
struct Mark {
    OutputKind kind;
    std::string_view start;
    std::string_view inside = {};
};
constexpr Mark kMarks[] = {
    {OutputKind::kResult, "{\n  \"schema\": 1,\n  \"git\": \""},
    {OutputKind::kResult, "{\n  \"schema\": 1,\n  \"scenario\": \""},
    {OutputKind::kPage, "<!DOCTYPE html>", "<title>Assize</title>"},
    {OutputKind::kJunit, "<?xml", "<testsuite name=\"assize."},
    {OutputKind::kMetrics, "# HELP up 1 if the node would answer a scrape"},
    {OutputKind::kHistory, R"({"index":0,"time":)", R"(,"process":0,"type":"invoke","f":")"},
    {OutputKind::kTimeline, "<!DOCTYPE html>", "<title>Assize</title>"},
    {OutputKind::kTimeline, "<?xml",
     R"(role="img" font-family="DejaVu Sans, Verdana, sans-serif")"},
    {OutputKind::kTimeline, "<?xml", "<!-- Title: causes Pages: "},
    {OutputKind::kTimeline, "\x89PNG", kPngMark},
    {OutputKind::kTimeline, "%PDF", kPdfMark},
    {OutputKind::kSummary, "", kEndOfSummary},
};

std::string_view name_of(OutputKind kind) {
    constexpr std::string_view kNames[] = {"plan",    "scenario",   "result",
                                           "report",  "JUnit file", "file of metrics",
                                           "history", "timeline",   "summary"};
    return kNames[static_cast<std::size_t>(kind)];
}

/// Returns true for the outputs that people edit: plans, scenarios, and timelines as text, DOT or
/// Mermaid.
bool has_checksum(OutputKind kind, std::string_view content) {
    const auto has_mark = [&](const Mark& each) {
        return each.kind == kind && content.starts_with(each.start);
    };
    return kind == OutputKind::kPlan || kind == OutputKind::kScenario ||
           (kind == OutputKind::kTimeline && std::ranges::none_of(kMarks, has_mark));
}

std::string_view comment_sign_in(std::string_view text) {
    return text.starts_with("sequenceDiagram") ? "%%" : "#";
}

/// Returns the content of the file for an output, which is_own_output() recognises.
std::string marked(std::string_view content, OutputKind kind) {
    std::string text(content);
    if (has_checksum(kind, content)) {
        text = without_checksum(content);
        return text + fmt::format("{}{}{} only as long as nobody edits it (checksum {:08x}).\n",
                                  comment_sign_in(text), kChecksumLine, name_of(kind),
                                  sim::hash_with_seed(text, 0) >> 32U);
    }
    if (content.starts_with("\x89PNG")) text.insert(text.size() - kBytesOfPngEnd, kPngMark);
    if (content.starts_with("%PDF")) text += kPdfMark;
    return text;
}

std::string ends_of_file(const fs::path& path) {
    constexpr std::streamoff kBytes = 8192;
    std::ifstream file(path, std::ios::binary);
    std::string ends(2 * kBytes, ' ');
    if (file.read(ends.data(), kBytes))
        file.seekg(-kBytes, std::ios::end).read(&ends[kBytes], kBytes);
    return ends;
}

/// Other programs also append to a summary, so its name may be all that shows its kind.
bool is_named_like_summary(const fs::path& path) {
    const std::string stem = model::config::lowered(path.stem().string());
    const char* of_github = std::getenv("GITHUB_STEP_SUMMARY");
    return (of_github && path == of_github) || path.extension() == ".md" ||
           stem.contains("summary");
}

}  // namespace

void protect_input(const fs::path& path) {
    if (std::error_code ignored; fs::is_regular_file(path, ignored))
        protected_inputs.push_back(path);
}

bool is_input(const fs::path& path) {
    return std::ranges::any_of(protected_inputs, [&](const fs::path& each) {
        std::error_code missing;
        return fs::equivalent(each, path, missing);
    });
}

bool is_own_output(const fs::path& path, OutputKind kind) {
    if (std::error_code ignored; !fs::is_regular_file(path, ignored)) return false;
    const std::string ends = ends_of_file(path);
    if (has_checksum(kind, ends)) {
        const auto text = os::read_text_file(path);
        return text && marked(*text, kind) == *text;
    }
    return std::ranges::any_of(kMarks, [&](const Mark& each) {
        return each.kind == kind && ends.starts_with(each.start) && ends.contains(each.inside);
    });
}

sim::Result<void, std::string> check_output(const fs::path& path, OutputKind kind) {
    if (is_input(path))
        return sim::Failure(path.string() + " is an input of this command; name another file");
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored) || fs::is_empty(path, ignored) ||
        is_own_output(path, kind) || (kind == OutputKind::kSummary && is_named_like_summary(path)))
        return {};
    return sim::Failure(fmt::format(
        "{} already exists, and is not {} {} that Assize has written; move or remove it, or name "
        "another file",
        path.string(), has_checksum(kind, "") ? "an unedited" : "a", name_of(kind)));
}

sim::Result<os::OutputFile, std::string> create_output(const fs::path& path, OutputKind kind) {
    TRY(check_output(path, kind));
    return os::OutputFile::create(path);
}

sim::Result<void, std::string> write_output(const fs::path& path, OutputKind kind,
                                            std::string_view content) {
    TRY(check_output(path, kind));
    const bool is_secret = kind == OutputKind::kPlan && content.contains("\n[app");
    return os::write_whole_file(path, marked(content, kind),
                                is_secret ? os::Readers::kOwner : os::Readers::kAll);
}

fs::path free_name_of_plan(const fs::path& path) {
    fs::path free = path;
    for (int number = 2; !check_output(free, OutputKind::kPlan); ++number)
        free = fs::path(path).replace_extension(
            fmt::format("{}{}", number, path.extension().string()));
    return free;
}

sim::Result<std::string, std::string> save_plan(const fs::path& path, std::string_view text) {
    const fs::path free = free_name_of_plan(path);
    TRY(write_output(free, OutputKind::kPlan, text));
    return free.string();
}

void remove_output(const fs::path& path, OutputKind kind) {
    if (std::error_code ignored; is_own_output(path, kind) && !is_input(path))
        fs::remove(path, ignored);
}

std::string without_checksum(std::string_view text) {
    const std::size_t start =
        text.rfind(fmt::format("\n{}{}", comment_sign_in(text), kChecksumLine));
    if (start == text.npos) return std::string(text);
    const std::size_t end = std::min(text.find('\n', start + 1), text.size());
    return fmt::format("{}{}", text.substr(0, start), text.substr(end));
}

}  // namespace assize::scenarios
