#include "scenarios/search/hunt/saved_hunt.h"

#include <fmt/format.h>

#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/search/batch/results/plan_comment.h"
#include "scenarios/search/hunt/corpus.h"
#include "scenarios/search/hunt/hunt_json.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

/// Returns true if the failure's file is a corpus entry for that failure. A shard may refer to such
/// a file outside its folder, because --corpus and --new-to can name any folder.
bool has_own_corpus_entry(const FailureKind& kind) {
    if (std::error_code ignored; !fs::is_regular_file(kind.plan_file, ignored)) return false;
    const auto failure = read_failure(comment_at_top(read_text(kind.plan_file).value_or("")));
    return failure && failure->signature == kind.failure.signature;
}

}  // namespace

sim::Result<HuntResult, LoadError> read_part(const fs::path& path) {
    std::error_code ignored;
    const fs::path file = fs::is_directory(path, ignored) ? path / kHuntFile : path;
    const auto in_file = [&](const std::string& why) {
        return bad_input(file.string() + ": " + why);
    };
    if (file != path) TRY(confine_path(file, {path}).map_error(bad_input));
    const auto text = TRY(read_text(file.string()));
    HuntResult part = TRY(read_hunt_json(text, file.string()).map_error(bad_input));
    for (FailureKind& kind : part.kinds) {
        if (!is_file_name(kind.failure.property) || !is_file_name(kind.failure.signature) ||
            kind.failure.property.empty())
            return sim::Failure(in_file("expected a property and a signature that are not paths"));
        fs::path here = file.parent_path() / "corpus" / place_in_corpus(kind.failure);
        if (kind.plan_file.ends_with(".toml"))
            here.replace_filename(fs::path(kind.plan_file).filename());
        if (fs::exists(here, ignored)) kind.plan_file = here.string();
        if (kind.plan_file.empty()) continue;
        if (!fs::exists(kind.plan_file, ignored)) {
            // A CI job may pass on only its reports. Forget the path, because it could lead
            // anywhere once the merge has made its folders.
            kind.plan_file.clear();
        } else if (!has_own_corpus_entry(kind)) {
            TRY(confine_path(kind.plan_file, {file.parent_path()}).map_error(in_file));
        }
    }
    return part;
}

std::optional<std::string> take_plan(FailureKind& kind, const fs::path& corpus) {
    if (kind.plan_file.empty()) return std::nullopt;
    const auto copy = os::read_text_file(kind.plan_file).and_then([&](const std::string& text) {
        return save_plan(corpus / place_in_corpus(kind.failure), text);
    });
    if (!copy) return fmt::format("cannot copy {}: {}", kind.plan_file, copy.error());
    kind.plan_file = *copy;
    return std::nullopt;
}

}  // namespace assize::scenarios
