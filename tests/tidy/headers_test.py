#!/usr/bin/env python3
"""The check of headers must find a missing include, whatever it has precompiled."""

import tempfile
import unittest
from pathlib import Path

import headers

BASE = {"base.h": "#include <string>\nstruct Base { std::string name; };",
        "other.h": "struct Other {};"}


def rejected(files: dict[str, str]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).write_text(f"#pragma once\n{text}\n", encoding="utf-8")
        errors = headers.errors_of([Path(folder, name) for name in files], [Path(folder)])
    return sorted(Path(error.split(" does not compile")[0]).name for error in errors)


class Headers(unittest.TestCase):
    def test_a_header_may_use_what_its_includes_include(self):
        self.assertEqual(rejected({**BASE, "a.h": '#include "base.h"\nstruct A : Base {};',
                                   "b.h": '#include "a.h"\nstd::string name_of(Base);'}), [])

    def test_a_missing_header_of_the_standard_library_is_found(self):
        self.assertEqual(rejected({**BASE, "a.h": '#include "base.h"\nstd::map<int, Base> all();'}),
                         ["a.h"])

    def test_a_header_does_not_see_what_another_user_of_its_base_includes(self):
        self.assertEqual(rejected({**BASE, "a.h": '#include "base.h"\n#include "other.h"',
                                   "b.h": '#include "base.h"\nOther other();'}), ["b.h"])

    def test_a_header_that_relies_on_the_includes_of_its_user_is_found(self):
        self.assertIn("a.h", rejected({**BASE, "a.h": "Base base();",
                                       "b.h": '#include "base.h"\n#include "a.h"'}))


if __name__ == "__main__":
    unittest.main()
