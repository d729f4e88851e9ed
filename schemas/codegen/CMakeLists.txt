# The generator runs on the build machine; its output is committed, so nobody needs it to build the rest.
file(GLOB codegen_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
add_executable(maitred_codegen ${codegen_sources})

file(GLOB codegen_cddl CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/schemas/*.cddl)
set(codegen_reasons --reasons ${PROJECT_SOURCE_DIR}/client/manual/reference/reasons.md)
add_custom_target(codegen_run
  COMMAND maitred_codegen ${codegen_reasons} ${PROJECT_SOURCE_DIR}/schemas/generated ${codegen_cddl}
  COMMENT "schemas/*.cddl -> schemas/generated" VERBATIM)
add_test(NAME codegen_check
  COMMAND maitred_codegen --check ${codegen_reasons} ${PROJECT_SOURCE_DIR}/schemas/generated ${codegen_cddl})
