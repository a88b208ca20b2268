assize_test(scenarios_serve_test LABEL serve SOURCES witness/send_numbers_test.cpp DEPENDS
            assize::scenarios)
