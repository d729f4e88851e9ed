# Golden traces of Raft: each .txt is commands and what they must print. raft_scenario --rewrite FILE... brings them up to
# date; read the difference before committing it.
add_executable(raft_scenario raft_scenario.c raft_scenario_world.c)
target_link_libraries(raft_scenario PRIVATE raft generated runtime)
file(GLOB scenarios CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.txt)
list(FILTER scenarios EXCLUDE REGEX "CMakeLists.txt$")
foreach(scenario ${scenarios})
  get_filename_component(name ${scenario} NAME_WE)
  add_test(NAME scenario_${name} COMMAND raft_scenario ${scenario})
  maitred_label(smoke scenario_${name})
endforeach()
