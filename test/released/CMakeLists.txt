# The last release's own tests that today's do not repeat, against today's programs. A suite's standard tests run as
# released_SUITE, and its long ones as released_SUITE_long.
find_program(PYTHON3 python3)
if(MAITRED_SMOKE_TESTS OR NOT BATS OR NOT PYTHON3)
  return()
endif()

add_test(NAME released_runner COMMAND ${PYTHON3} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_runner.py)

# An edit of the manual alone does not configure again, but scripts/test always does.
file(GLOB_RECURSE inputs CONFIGURE_DEPENDS *.py *.toml run ../cluster/*.bash ../cluster/*.mjs)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${inputs})

execute_process(COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run OUTPUT_VARIABLE chosen COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "\n[a-z0-9_]+\t[a-z]+" runs "\n${chosen}")
list(REMOVE_DUPLICATES runs)
foreach(run IN LISTS runs)
  string(REGEX MATCH "\n(.*)\t(.*)" run "${run}")
  set(suite ${CMAKE_MATCH_1})
  set(tier ${CMAKE_MATCH_2})
  set(name released_${suite})
  set(labels process)
  if(tier STREQUAL "long")
    string(APPEND name _long)
    list(APPEND labels long)
  endif()
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${suite} --tier ${tier} --bin ${CMAKE_BINARY_DIR})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" TIMEOUT 960) # the runner's own limit comes first
endforeach()
