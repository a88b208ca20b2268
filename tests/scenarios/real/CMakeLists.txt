assize_test(scenarios_real_test LABEL scenarios SOURCES proxy/proxy_test.cpp DEPENDS
            assize::scenarios)
