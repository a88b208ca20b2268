# Included by the folder above: only there can its library depend on what a command makes.
#
# The page is files of this folder and of ../live, and dygraphs out of its package, put into one
# source.
set(html "${CMAKE_CURRENT_LIST_DIR}")
file(GLOB page_parts CONFIGURE_DEPENDS "${html}/*.html" "${html}/*.css" "${html}/*.js"
     "${html}/../live/*.html" "${html}/../live/*.css" "${html}/../live/*.js")
file(MAKE_DIRECTORY "${PROJECT_BINARY_DIR}/generated/reports")
set(page_source "${PROJECT_BINARY_DIR}/generated/reports/html_page.cpp")
add_custom_command(
  OUTPUT "${page_source}"
  COMMAND Python3::Interpreter "${html}/assemble.py" "${page_source}"
          ${page_parts} "${dygraphs_css}" "${dygraphs_js}"
  DEPENDS "${html}/assemble.py" ${page_parts} "${dygraphs_css}" "${dygraphs_js}"
  COMMENT "Assembling report.html"
  VERBATIM)

# A separate target without libraries. As a command of assize_reports alone, it would wait until the
# libraries of that target are built.
add_custom_target(assize_report_page DEPENDS "${page_source}")

add_dependencies(assize_reports assize_report_page)
