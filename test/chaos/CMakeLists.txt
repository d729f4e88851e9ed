# Chaos on real processes: the nemesis, the load, the checker of its histories.
include(${CMAKE_CURRENT_LIST_DIR}/nemesis.cmake)

# chaos_core: histories, their checker and the scenario language, without sockets; test/unit/test_chaos_* link it.
file(GLOB core_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/history*.c ${CMAKE_CURRENT_SOURCE_DIR}/check*.c
  ${CMAKE_CURRENT_SOURCE_DIR}/script*.c ${CMAKE_CURRENT_SOURCE_DIR}/tally.c)
list(FILTER core_sources EXCLUDE REGEX "/check_main\\.c$")
add_library(chaos_core STATIC ${core_sources})
target_link_libraries(chaos_core PUBLIC runtime Threads::Threads)

add_executable(chaos_check check_main.c)
target_link_libraries(chaos_check PRIVATE chaos_core)

file(GLOB report_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/report/*.c)
add_executable(chaos_report ${report_sources})
target_link_libraries(chaos_report PRIVATE chaos_core m)
add_dependencies(chaos_nemesis chaos_report)

file(GLOB load_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/load*.c)
add_executable(chaos_load ${load_sources})
target_link_libraries(chaos_load PRIVATE maitre chaos_core generated runtime Threads::Threads)

# A reader of the feed that is killed again and again.
add_executable(chaos_feed feed_main.c)
target_link_libraries(chaos_feed PRIVATE maitre chaos_core runtime)

# Looks up the writes of a user's command.
add_executable(chaos_audit audit_main.c)
target_link_libraries(chaos_audit PRIVATE maitre chaos_core generated runtime)

# Ill-meant load on nodes, past every check of the client library.
pkg_check_modules(HOSTILE_ZMQ REQUIRED IMPORTED_TARGET libzmq)
add_executable(hostile hostile.c)
target_link_libraries(hostile PRIVATE generated runtime PkgConfig::HOSTILE_ZMQ)

include(${CMAKE_CURRENT_LIST_DIR}/install.cmake)
