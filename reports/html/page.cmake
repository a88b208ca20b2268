# Included by the folder above: only there can its library depend on what a command makes.
#
# The page is files of this folder and of ../live, and dygraphs out of its package, put into one
# source.
set(html "${CMAKE_CURRENT_LIST_DIR}")
set(page_parts
    page.html
    document.html
    document.css
    document.js
    style.css
    print.css
    page.js
    events.js
    words.js
    witness.js
    properties.js
    impact.js
    summaries.js
    group_lag.js
    stable_offset.js
    plots.js
    plot_data.js
    glyphs.js
    lanes.js
    periods.js
    layers.js
    search.js
    timeline.js
    draw.js
    overview.js
    details.js
    main.js)
list(TRANSFORM page_parts PREPEND "${html}/")
set(live_parts
    live.html
    live.css
    patch.js
    api.js
    picture.js
    tables.js
    action_form.js
    menus.js
    verdict.js
    history.js
    live.js)
list(TRANSFORM live_parts PREPEND "${html}/../live/")
list(APPEND page_parts ${live_parts})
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
