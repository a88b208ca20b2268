assize_test(scenarios_serve_test LABEL serve SOURCES recorder/send_numbers_test.cpp DEPENDS
            assize::scenarios)
