if(NOT MAITRED_TESTS)
  if(NOT CMAKE_BUILD_TYPE STREQUAL "Quick") # the quickstart has no time for it
    add_subdirectory(sim) # for maitre chaos run --simulate
    add_subdirectory(calls)
  endif()
  return()
endif()
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka>=1.1.5)

if(MAITRED_SMOKE_TESTS)
  maitred_link_with_mold()
endif()

# Labels select the tiers of scripts/test (client/manual/contributors/tests.md, "Test tiers"):
#   smoke   the tier of scripts/test without options (smoke.cmake)
#   long    runs only with --all and --release
#   release runs only with --release
#   sample  a short version of a longer test; --all runs the whole test instead
#   heavy   left out of --fast, like the tests on real nodes (process)
#   pure    needs only the modules without I/O; the standard tier also runs it under sanitizers
#   lengthy only the long tier repeats it under sanitizers
function(maitred_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()
add_custom_target(pure_tests) # the programs of the tests that are labelled pure

# The time limits only end a test that hangs.
math(EXPR unit_timeout "300 * ${MAITRED_TEST_PATIENCE}")
math(EXPR long_timeout "1200 * ${MAITRED_TEST_PATIENCE}") # of tests that compute for minutes

include(units.cmake)

get_property(folders GLOBAL PROPERTY MAITRED_FOLDERS) # of the command line and the gateway
# Each room of the node links by itself, all of it: what it calls lies in the rooms that it names, below it.
foreach(room failpoint raft gossip health placement keyring services legacy machine shard identity tree store backup transport core calls members upkeep engine
    ${folders})
  add_executable(room_${room} support/room_alone.c)
  target_link_libraries(room_${room} PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,${room}>)
  set_target_properties(room_${room} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/rooms)
endforeach()

foreach(sub unit/alloc support sim calls scenario cluster chaos fuzz differential bench regression compat released)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${sub}/CMakeLists.txt)
    add_subdirectory(${sub})
  endif()
endforeach()
include(smoke.cmake)
