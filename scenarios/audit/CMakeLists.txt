# `assize audit`. Each subfolder depends only on the files here, and on those above it in this list.
assize_sources(scenarios HEADERS audit_result.h deployment.h)

add_subdirectory(read)
add_subdirectory(live)
add_subdirectory(cluster)
add_subdirectory(search)
add_subdirectory(report)
