#include "tests/reports/golden.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "tests/source_path.h"

namespace assize::reports {

void expect_golden(std::string_view name, std::string_view text) {
    const std::filesystem::path path = std::filesystem::path(source_path("tests/reports")) / name;
    if (std::getenv("ASSIZE_REWRITE") != nullptr) {
        std::filesystem::create_directories(path.parent_path());
        std::ofstream(path, std::ios::binary) << text;
    }
    std::ifstream file(path, std::ios::binary);
    std::ostringstream kept;
    kept << file.rdbuf();
    EXPECT_EQ(text, kept.str()) << path << " differs: ASSIZE_REWRITE=1 writes it anew";
}

}  // namespace assize::reports
