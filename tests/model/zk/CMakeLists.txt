assize_test(model_zk_test LABEL model SOURCES data_test.cpp DEPENDS assize::model)
