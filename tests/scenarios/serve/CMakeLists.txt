assize_test(scenarios_serve_test LABEL serve SOURCES client_progress_test.cpp
            recorder/send_numbers_test.cpp DEPENDS
            assize::scenarios)
