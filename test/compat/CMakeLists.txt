# What each earlier release stored opens with today's programs: a folder a release.
file(GLOB releases CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/cluster.tar.xz)
foreach(release ${releases})
  get_filename_component(release ${release} DIRECTORY)
  get_filename_component(release ${release} NAME)
  add_test(NAME compat_${release} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/open ${release} --bin ${CMAKE_BINARY_DIR})
  set_tests_properties(compat_${release} PROPERTIES LABELS process TIMEOUT 600)
endforeach()

# The same for data that uses every feature of its release. The standard tier opens what the last release stored.
file(GLOB recordings CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/rich rich/*/cluster.tar.xz)
foreach(recording ${recordings})
  get_filename_component(recording ${recording} DIRECTORY)
  add_test(NAME compat_rich_${recording}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/rich/open ${recording} --bin ${CMAKE_BINARY_DIR})
  set_tests_properties(compat_rich_${recording} PROPERTIES LABELS process TIMEOUT 600)
  if(NOT recording MATCHES "^a9cf95d6")
    maitred_label(long compat_rich_${recording})
  endif()
endforeach()

add_executable(replay_entries replay_entries.c)
target_link_libraries(replay_entries PRIVATE machine tree generated runtime)
file(GLOB entries CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*/entries.xz ${CMAKE_CURRENT_SOURCE_DIR}/*/calls.xz)
foreach(file ${entries})
  get_filename_component(release ${file} DIRECTORY)
  get_filename_component(release ${release} NAME)
  get_filename_component(kind ${file} NAME_WE)
  add_test(NAME compat_${kind}_${release}
    COMMAND bash -c "set -o pipefail; xz -dc '${file}' | '$<TARGET_FILE:replay_entries>'")
  maitred_label(smoke compat_${kind}_${release})
endforeach()

add_subdirectory(rows)
