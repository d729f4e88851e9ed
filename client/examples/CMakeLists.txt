# The examples are built as users build them: against the installed library.
if(MAITRED_TESTS AND NOT MAITRED_SANITIZE)
  add_test(NAME client_install
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_install ${PROJECT_BINARY_DIR} ${CMAKE_C_COMPILER})
  set_tests_properties(client_install PROPERTIES TIMEOUT 120 ENVIRONMENT "CMAKE_COMMAND=${CMAKE_COMMAND}")
  add_test(NAME client_build COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_build ${CMAKE_C_COMPILER})
  set_tests_properties(client_build PROPERTIES TIMEOUT 600 LABELS long ENVIRONMENT "CMAKE_COMMAND=${CMAKE_COMMAND}")
  add_test(NAME client_header COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_header ${PROJECT_BINARY_DIR})
endif()

# The scenario builds these itself. This target only gives clang-tidy their options.
file(GLOB planners ${PROJECT_SOURCE_DIR}/client/chaos/scenarios/wedding/*.c)
add_library(wedding_planners OBJECT EXCLUDE_FROM_ALL ${planners})
target_link_libraries(wedding_planners PRIVATE maitre)
