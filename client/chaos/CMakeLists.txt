# The programs behind `maitre chaos` and scripts/chaos. README.md describes the folders.
# They find each other, also in the build of another release, in test/chaos, test/support and tools.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/test/chaos)
set(CMAKE_LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/test/support)

# Histories, their checker and the scenario language, without sockets; test/unit/test_chaos_* link it.
file(GLOB core_sources CONFIGURE_DEPENDS history/*.c check/*.c script/*.c)
list(FILTER core_sources EXCLUDE REGEX "/check_main\\.c$")
add_library(chaos_core STATIC ${core_sources})
target_link_libraries(chaos_core PUBLIC generated runtime Threads::Threads)

add_executable(chaos_check check/check_main.c)
target_link_libraries(chaos_check PRIVATE chaos_core)

file(GLOB report_sources CONFIGURE_DEPENDS report/*.c)
add_executable(chaos_report ${report_sources})
target_link_libraries(chaos_report PRIVATE chaos_core m)

file(GLOB load_sources CONFIGURE_DEPENDS load/load*.c)
add_executable(chaos_load ${load_sources})
target_link_libraries(chaos_load PRIVATE maitre chaos_core generated runtime Threads::Threads)

# A reader of the feed that is killed again and again.
add_executable(chaos_feed load/feed_main.c)
target_link_libraries(chaos_feed PRIVATE maitre chaos_core runtime)

# Looks up the writes of a user's command.
add_executable(chaos_audit load/audit_main.c)
target_link_libraries(chaos_audit PRIVATE maitre chaos_core generated runtime)

# maitred_preload(NAME SOURCE...) makes NAME.so, for LD_PRELOAD.
function(maitred_preload name)
  add_library(${name} MODULE ${ARGN})
  target_link_libraries(${name} PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(${name} PROPERTIES PREFIX "")
  # A sanitizer's runtime belongs to the program, not to what is loaded in front of it (also of programs without one).
  # _FORTIFY_SOURCE would define the functions that it replaces.
  target_compile_options(${name} PRIVATE -fno-sanitize=all "SHELL:-U _FORTIFY_SOURCE")
  target_link_options(${name} PRIVATE -fno-sanitize=all)
endfunction()
maitred_preload(preload_chaos preload/preload_chaos.c ${PROJECT_SOURCE_DIR}/router/sandbox/clock/clock_shift.c)
maitred_preload(preload_power preload/preload_power.c)

add_executable(power_cut preload/power_cut.c)
set_target_properties(power_cut PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)

file(GLOB nemesis_sources CONFIGURE_DEPENDS nemesis/*.c proxy/*.c runner/*.c)
add_executable(chaos_nemesis ${nemesis_sources})
target_link_libraries(chaos_nemesis PRIVATE maitre chaos_core safeguard)
add_dependencies(chaos_nemesis chaos_report preload_chaos preload_power power_cut maitred maitre-cli)

include(install.cmake)
