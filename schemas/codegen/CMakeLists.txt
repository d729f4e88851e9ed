# generate.cmake compiles the generator that the build uses. This one has the project's warnings and sanitizers.
if(NOT MAITRED_TESTS)
  return()
endif()
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(maitred_codegen ${sources})

file(GLOB schemas ${PROJECT_SOURCE_DIR}/schemas/*.cddl)
add_test(NAME codegen_check COMMAND maitred_codegen --check
  --reasons ${PROJECT_SOURCE_DIR}/client/manual/reference/reasons.md ${PROJECT_BINARY_DIR}/schemas/generated ${schemas})
