# unit/test_*.c link the pure rooms only; unit/io/test_*.c may use the rooms that touch disk, sockets and threads.
if(NOT MAITRED_TESTS)
  if(NOT CMAKE_BUILD_TYPE STREQUAL "Quick") # the quickstart has no time for it
    add_subdirectory(sim) # for maitre chaos run --simulate
    add_subdirectory(calls)
  endif()
  return()
endif()
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka>=1.1.5)

if(MAITRED_SMOKE_TESTS) # the default linker takes three times as long
  include(CheckLinkerFlag)
  check_linker_flag(C -fuse-ld=mold MOLD_WORKS)
  add_link_options($<$<BOOL:${MOLD_WORKS}>:-fuse-ld=mold>)
endif()

# Labels select the tiers of scripts/test (client/manual/contributors/tests.md, "Test tiers"):
#   smoke   the tier of scripts/test without options (smoke.cmake)
#   long    runs only with --all
#   sample  a short version of a longer test; --all runs the whole test instead
#   heavy   left out of --fast, like the tests on real nodes (process)
#   pure    needs only the modules without I/O; the standard tier also runs it under sanitizers
function(maitred_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()
add_custom_target(pure_tests) # the programs of the tests that are labelled pure

math(EXPR long_timeout "1200 * ${MAITRED_TEST_PATIENCE}") # of tests that compute for minutes; it only ends one that hangs

function(maitred_test source)
  cmake_parse_arguments(T "" "" "LIBS" ${ARGN})
  get_filename_component(name ${source} NAME_WE)
  add_executable(${name} ${source})
  # The tests' own code compiles several times faster unoptimised. gcc then guesses about lengths that it knows at -O2.
  target_compile_options(${name} PRIVATE -O0 "SHELL:-U _FORTIFY_SOURCE"
    $<$<C_COMPILER_ID:GNU>:-Wno-format-truncation>)
  target_link_libraries(${name} PRIVATE ${T_LIBS} PkgConfig::CMOCKA)
  add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  math(EXPR timeout "300 * ${MAITRED_TEST_PATIENCE}")
  set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout})
endfunction()

set(pure shard tree services health placement raft gossip route ring generated runtime)
file(GLOB unit CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/test_*.c)
file(GLOB shard_world CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/support/shard_world*.c)
add_library(shard_world STATIC ${shard_world}) # replicas of one shard in memory
target_link_libraries(shard_world PUBLIC shard services raft tree generated runtime)
list(PREPEND pure shard_world)
foreach(source ${unit})
  if(source MATCHES "/test_chaos_[a-z_]+\\.c$") # the judge of chaos histories, by itself
    maitred_test(${source} LIBS chaos_core)
  else()
    maitred_test(${source} LIBS ${pure})
    get_filename_component(name ${source} NAME_WE)
    maitred_label(pure ${name})
    add_dependencies(pure_tests ${name})
    list(APPEND pure_units ${name})
  endif()
endforeach()
target_link_options(test_shard_rows PRIVATE LINKER:--wrap=rows_add_put,--wrap=services_apply,--wrap=price_list_at,--wrap=service_refuse)
set_target_properties(test_shard_rows PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)

set(all engine maitre ring generated runtime)
file(GLOB unit_io CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/unit/io/test_*.c)
foreach(source ${unit_io})
  if(source MATCHES "/test_gateway_[a-z_]+\\.c$")
    maitred_test(${source} LIBS gateway_server)
  elseif(source MATCHES "/test_worker_[a-z_]+\\.c$")
    maitred_test(${source} LIBS worker)
  elseif(source MATCHES "/test_client_(table|words)\\.c$") # how the command line reads and writes
    maitred_test(${source} LIBS cli_tables)
  elseif(source MATCHES "/test_client_overview\\.c$")
    maitred_test(${source} LIBS cli_top)
  elseif(source MATCHES "/test_import_[a-z_]+\\.c$")
    maitred_test(${source} LIBS import_plan import_sheet import_cells)
  elseif(source MATCHES "/test_wedding_schedule\\.c$")
    maitred_test(${source})
    target_sources(test_wedding_schedule PRIVATE ${PROJECT_SOURCE_DIR}/router/wedding/schedule.c)
  elseif(source MATCHES "/test_sandbox_[a-z_]+\\.c$")
    maitred_test(${source} LIBS sandbox)
  elseif(source MATCHES "/test_zone\\.c$")
    maitred_test(${source} LIBS zone)
  else()
    maitred_test(${source} LIBS ${all})
  endif()
  get_filename_component(name ${source} NAME_WE)
  maitred_label(io ${name})
endforeach()
maitred_label(heavy test_client_retry test_engine_cluster test_two_lives)
maitred_label(long test_money_laws test_engine_replace test_services_events_million test_services_lookup_large test_store_damage test_table_warm)
set_tests_properties(test_money_laws PROPERTIES TIMEOUT ${long_timeout}) # five minutes beside the other long tests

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
