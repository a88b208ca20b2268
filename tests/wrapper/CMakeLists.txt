assize_script_test(wrapper SCRIPT wrapper_test.py LABEL house)
assize_script_test(wrapper_builds_units SCRIPT units_test.py LABEL house)
assize_script_test(wrapper_selects_tests SCRIPT select_tests_test.py LABEL house)
