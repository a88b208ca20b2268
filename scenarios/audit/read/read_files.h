#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenarios/audit/deployment.h"
#include "scenarios/plan/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// Detects the format of each file from its content, and returns the deployment that the files
/// describe together. The files are added to `start`, which can describe a live cluster. Also reads
/// the `.env` and `env_file` of a Compose file, but never the environment of the process.
/// Fails: a file cannot be read or has an unknown format, a value is invalid, an important setting
/// depends on an unresolved variable or template, or the files contradict each other. Errors never
/// contain secrets.
sim::Result<Deployment, std::vector<FileError>> read_files(std::span<const std::string> paths,
                                                           Deployment start = {});

struct FileText {
    std::string path;
    std::string text;
};

/// Like read_files(), for files that are in memory.
sim::Result<Deployment, std::vector<FileError>> read_texts(std::vector<FileText> texts,
                                                           Deployment start = {});

/// Returns the edits that apply the changes to the files of `deployment`. `deployment` must not
/// contain the changes yet.
///
/// The edits do not overlap. They are sorted by path and line, with manual edits last. Their line
/// numbers refer to the unchanged files, so apply the edits in reverse order. There is no edit for
/// lines that already have the new text.
std::vector<Edit> edits_of(std::span<const Change> changes, const Deployment& deployment);

}  // namespace assize::scenarios::audit
