assize_library(native DEPENDS PUBLIC assize::sim PRIVATE OpenSSL::SSL ZLIB::ZLIB)
assize_unit(assize_native supervisor HOT NOT_FOR_RUN supervisor)
assize_unit(assize_native os os)
