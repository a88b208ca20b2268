assize_sources(reports HEADERS live_page.h SOURCES live_page.cpp)
