assize_test(model_zookeeper_zab_test LABEL model SOURCES peer_test.cpp DEPENDS assize::model)
