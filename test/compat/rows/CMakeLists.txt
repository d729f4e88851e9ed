# The rows of old cluster versions give the answers of release 0.6.0: see README.md.
add_executable(replay_rows replay_rows.c answers.c compare.c record.c)
target_link_libraries(replay_rows PRIVATE shard machine tree generated runtime)
add_test(NAME compat_rows COMMAND bash -c "set -o pipefail; xz -dc unit.xz generator.xz | '$<TARGET_FILE:replay_rows>'"
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
maitred_label(pure compat_rows)
add_dependencies(pure_tests replay_rows)
