# The unit tests. Each file is one test, and runs in a process of its own. Several share a program, which saves linking.
# unit/test_*.c link only the pure modules; unit/io/test_*.c may use those that touch disk, sockets and threads.
file(GLOB units CONFIGURE_DEPENDS unit/test_*.c unit/io/test_*.c)

# The smoke tier has every pure unit test, except those that take more than a second in a Quick build.
set(slow_units test_money_laws test_placement_members test_placement_resize test_services_account test_services_auth_keys
  test_services_events_million test_services_find_index test_services_lookup_large test_services_message
  test_services_model test_services_money_release test_services_money_upgrade test_services_portal_rooms
  test_services_portal_taken test_services_report test_services_resources test_services_sale test_services_search_index
  test_services_tables_busy test_services_units test_services_units_search test_shard_campaign test_shard_housekeeping
  test_shard_members)
set(long_units test_money_laws test_engine_replace test_services_events_million test_services_lookup_large
  test_store_damage test_table_warm)
set(heavy_units test_client_retry test_engine_cluster test_two_lives)
# These have a program to themselves, because they start it again or replace functions in it.
set(lone_units test_client_around test_client_loop test_client_table test_identity_password test_safe_socket
  test_shard_rows test_store test_store_damage test_store_ingest test_store_rebuild test_store_refused test_store_scan
  test_store_state test_store_sync test_store_unlisted)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS sim/planted.c)
file(STRINGS sim/planted.c planted_units REGEX "UNIT \\(\"")
list(TRANSFORM planted_units REPLACE ".*UNIT \\(\"([a-z_]+)\"\\).*" "\\1")

function(unit_program program)
  add_executable(${program})
  # The tests' own code compiles several times faster unoptimised. gcc then guesses about lengths that it knows at -O2.
  target_compile_options(${program} PRIVATE -O0 "SHELL:-U _FORTIFY_SOURCE" $<$<C_COMPILER_ID:GNU>:-Wno-format-truncation>)
  target_link_libraries(${program} PRIVATE ${ARGN} PkgConfig::CMOCKA)
  if(NOT program IN_LIST lone_units)
    target_sources(${program} PRIVATE support/unit_main.c)
    target_compile_options(${program} PRIVATE -Wno-missing-prototypes) # of the renamed main functions
    set_property(SOURCE support/unit_main.c PROPERTY COMPILE_DEFINITIONS "UNITS=$<JOIN:$<TARGET_PROPERTY:UNITS>, >")
  endif()
endfunction()

# maitred_units(PROGRAM REGEX LABEL LIBRARY...): the files whose path matches, unless an earlier call has taken them.
function(maitred_units shared regex label)
  set(sources ${units})
  list(FILTER sources INCLUDE REGEX "/unit/${regex}[a-z_0-9]*[.]c$")
  list(REMOVE_ITEM units ${sources})
  set(units ${units} PARENT_SCOPE)
  foreach(source ${sources})
    cmake_path(GET source STEM name)
    if(MAITRED_SMOKE_TESTS AND (name IN_LIST slow_units OR NOT label STREQUAL "pure")
        OR MAITRED_PLANTED AND NOT name IN_LIST planted_units)
      continue()
    endif()
    set(command ${name})
    if(NOT name IN_LIST lone_units)
      list(PREPEND command ${shared})
      set_property(SOURCE ${source} PROPERTY COMPILE_DEFINITIONS main=${name})
    endif()
    list(GET command 0 program)
    if(NOT TARGET ${program})
      unit_program(${program} ${ARGN})
    endif()
    target_sources(${program} PRIVATE ${source})
    set_property(TARGET ${program} APPEND PROPERTY UNITS "UNIT(${name})")
    add_test(NAME ${name} COMMAND ${command} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    set_tests_properties(${name} PROPERTIES LABELS "${label}" TIMEOUT ${unit_timeout})
    if(name IN_LIST long_units)
      maitred_label(long ${name})
      set_tests_properties(${name} PROPERTIES TIMEOUT ${long_timeout})
    elseif(name IN_LIST heavy_units)
      maitred_label(heavy ${name})
    endif()
    add_dependencies(unit_tests ${program})
    if(name IN_LIST slow_units)
      maitred_label(lengthy ${name})
    elseif(label STREQUAL "pure")
      add_dependencies(pure_tests ${program})
      maitred_label(smoke ${name})
    endif()
  endforeach()
endfunction()

add_custom_target(unit_tests)
file(GLOB shard_world CONFIGURE_DEPENDS support/shard_world*.c)
add_library(shard_world STATIC ${shard_world}) # replicas of one shard in memory
target_link_libraries(shard_world PUBLIC shard services raft tree generated runtime)
set(pure shard_world shard tree services health placement raft gossip route ring generated runtime)

maitred_units(units_chaos test_chaos_ "" chaos_core)
maitred_units(units_services test_services_ pure ${pure})
maitred_units(units_pure test_ pure ${pure})
maitred_units(units_gateway io/test_gateway_ io gateway_server)
maitred_units(units_worker io/test_worker_ io worker)
maitred_units(units_cli "io/test_client_(table|words|overview)" io cli_tables cli_top)
maitred_units(units_import io/test_import_ io import_plan import_sheet import_cells)
maitred_units(units_tools "io/test_(wedding|sandbox|zone)" io sandbox zone)
maitred_units(units_node io/test_ io engine maitre ring generated runtime)

if(TARGET units_tools)
  target_sources(units_tools PRIVATE ${PROJECT_SOURCE_DIR}/router/wedding/schedule.c)
endif()
if(TARGET test_shard_rows)
  target_link_options(test_shard_rows PRIVATE LINKER:--wrap=rows_add_put,--wrap=services_apply,--wrap=price_list_at,--wrap=service_refuse)
  set_target_properties(test_shard_rows PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
endif()
