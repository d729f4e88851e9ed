# For LD_PRELOAD under a node: a disk or memory that fails by rules, and what a power loss could take (with power_cut, which takes it).
foreach(shim preload_fsync preload_faults preload_alloc preload_power preload_chaos)
  add_library(${shim} MODULE ${shim}.c)
  target_link_libraries(${shim} PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(${shim} PROPERTIES PREFIX "")
  # A sanitizer's runtime belongs to the program, not to what is loaded in front of it (also of programs without one).
  target_compile_options(${shim} PRIVATE -fno-sanitize=all)
  target_link_options(${shim} PRIVATE -fno-sanitize=all)
endforeach()
target_sources(preload_chaos PRIVATE ${PROJECT_SOURCE_DIR}/router/sandbox/clock/clock_shift.c)

add_executable(power_cut power_cut.c)
set_target_properties(power_cut PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tools)
