#include "scenarios/serve/recorder/library_names.h"

#include <gtest/gtest.h>

#include <fstream>

#include "sim/native/os/private_folder.h"

namespace assize::scenarios::serve {
namespace {

std::string library_in_script(const std::string& name, const std::string& text) {
    const os::PrivateFolder folder = os::make_private_folder().value();
    std::ofstream(*folder / name) << text;
    return library_imported_by({"env", "missing.py", (*folder / name).string()});
}

TEST(LibraryNames, a_script_names_the_library_that_it_imports) {
    EXPECT_EQ(library_in_script("a.py", "import os\nfrom aiokafka import A\n"), "aiokafka");
    EXPECT_EQ(library_in_script("a.py", "import kafka.errors\n"), "kafka-python");
    EXPECT_EQ(library_in_script("a.js", "const { Kafka } = require('kafkajs')\n"), "kafkajs");
    EXPECT_EQ(library_in_script("a.ts", "import {\nKafka\n} from \"kafkajs\"\n"), "kafkajs");
}

TEST(LibraryNames, no_library_is_named_without_exactly_one_import) {
    EXPECT_EQ(library_in_script("a.py", "import aiokafka\nimport kafka\n"), "");
    EXPECT_EQ(library_in_script("a.py", "# import aiokafka\nimport kafka_tools\n"), "");
    EXPECT_EQ(library_in_script("a.js", "// require('kafkajs')\n"), "");
    EXPECT_EQ(library_in_script("a.txt", "import aiokafka\n"), "");
}

}  // namespace
}  // namespace assize::scenarios::serve
