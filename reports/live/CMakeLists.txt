assize_sources(reports HEADERS live_data.h live_page.h live_timeline.h
               SOURCES live_data.cpp live_page.cpp live_timeline.cpp)
