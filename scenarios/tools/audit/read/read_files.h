#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/tools/audit/deployment.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Recognises each file by its content, and returns the deployment that they describe together.
/// They add to `start`, which a live cluster has given.
/// Also reads the `.env` and `env_file` of a Compose file, but never the process's environment.
/// Fails: a file cannot be read or has none of the formats; a value is invalid; a variable or a
/// template decides a setting that matters; the files contradict each other. No error has a secret.
sim::Result<Deployment, std::vector<FileError>> read_files(std::span<const std::string> paths,
                                                           Deployment start = {});

struct FileText {
    std::string path;
    std::string text;
};

/// Like read_files(), for files that are in memory.
sim::Result<Deployment, std::vector<FileError>> read_texts(std::vector<FileText> texts,
                                                           Deployment start = {});

/// Returns the changes in the syntax of the files of `deployment`, to which they have not been
/// applied. The edits are ordered by path and line, with the manual ones last. They do not overlap,
/// and their lines are those of the unchanged files: apply them from the last to the first.
/// Lines that already have the new text get no edit.
std::vector<Edit> edits_of(std::span<const Change> changes, const Deployment& deployment);

}  // namespace assize::scenarios::audit
