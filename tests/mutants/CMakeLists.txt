# Tests the script with a stand-in program. Mutants are scored by hand: README.md.
assize_script_test(mutant_score SCRIPT score_test.py LABEL house_slow
                   ARGUMENTS "${CMAKE_CXX_COMPILER}")
