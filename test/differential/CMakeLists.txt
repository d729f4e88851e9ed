if(MAITRED_SMOKE_TESTS)
  return()
endif()
add_executable(calendar_print calendar_print.c)
target_link_libraries(calendar_print PRIVATE worker)

# Debian's python3-dateutil is installed for the system's Python, which need not be the first one in PATH.
find_program(SYSTEM_PYTHON3 python3 HINTS /usr/bin)
if(NOT SYSTEM_PYTHON3)
  return()
endif()
add_test(NAME differential_calendar_feed
  COMMAND ${SYSTEM_PYTHON3} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_calendar_feed.py $<TARGET_FILE:calendar_print>)
math(EXPR timeout "300 * ${MAITRED_TEST_PATIENCE}")
set_tests_properties(differential_calendar_feed PROPERTIES TIMEOUT ${timeout})
