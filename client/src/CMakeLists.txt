# libmaitre.so.1 and libmaitre.a: the runtime and the generated tables are compiled in and hidden, so that users link
# libzmq and libcbor alone and see maitre_ symbols only.
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
find_package(PkgConfig REQUIRED)
pkg_check_modules(LIBZMQ REQUIRED IMPORTED_TARGET GLOBAL libzmq>=4.3)
pkg_check_modules(LIBCBOR REQUIRED IMPORTED_TARGET GLOBAL libcbor>=0.8)

cmake_path(SET root NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../..)
file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.c)
set(generated ${PROJECT_BINARY_DIR}/schemas/generated)
file(GLOB schema_sources CONFIGURE_DEPENDS ${root}/schemas/runtime/*.c ${root}/schemas/formats/*.c)
file(GLOB tables ${generated}/*.c)
list(APPEND schema_sources ${tables})
list(FILTER schema_sources EXCLUDE REGEX "/(web|field_docs)\\.c$") # the gateway's table and the command's help
set(object_targets maitre_objects)
if(COMMAND maitred_room AND CMAKE_BUILD_TYPE STREQUAL "Quick" AND NOT MAITRED_TESTS) # compile them only once
  list(FILTER schema_sources EXCLUDE REGEX "/schemas/(runtime|generated)/[^/]*$")
  list(APPEND object_targets runtime generated)
endif()
list(TRANSFORM object_targets REPLACE ".+" "$<TARGET_OBJECTS:\\0>" OUTPUT_VARIABLE objects)

add_library(maitre_objects OBJECT ${sources} ${schema_sources})
target_link_libraries(maitre_objects PRIVATE PkgConfig::LIBZMQ PkgConfig::LIBCBOR)
target_compile_definitions(maitre_objects PRIVATE MAITRE_BUILDING_LIBRARY)
if(NOT COMMAND maitred_room) # all that it needs, whatever the project around it has set
  set_target_properties(maitre_objects PROPERTIES C_STANDARD 23 C_STANDARD_REQUIRED ON POSITION_INDEPENDENT_CODE ON
    C_VISIBILITY_PRESET hidden UNITY_BUILD OFF)
  target_compile_definitions(maitre_objects PRIVATE _GNU_SOURCE)
  target_compile_options(maitre_objects PRIVATE -fno-strict-aliasing -w) # that project's warnings are for its own code
  include(CheckCompilerFlag)
  check_compiler_flag(C -fzero-init-padding-bits=unions MAITRE_CLEARS_UNIONS) # see the top CMakeLists.txt
  target_compile_options(maitre_objects PRIVATE $<$<BOOL:${MAITRE_CLEARS_UNIONS}>:-fzero-init-padding-bits=unions>)
  target_include_directories(maitre_objects PRIVATE ${root} ${root}/client/include ${PROJECT_BINARY_DIR})
endif()

# Made with the schemas' other C code, but for users: apart from what is this repository's own.
file(GLOB parts RELATIVE ${generated} ${generated}/maitred/*.h)
file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/include/maitred)
foreach(header maitred.h ${parts})
  file(COPY_FILE ${generated}/${header} ${CMAKE_CURRENT_BINARY_DIR}/include/${header} ONLY_IF_DIFFERENT)
endforeach()

add_library(maitre SHARED ${objects})
add_library(maitre::maitre ALIAS maitre)
set_target_properties(maitre PROPERTIES VERSION 1.${PROJECT_VERSION} SOVERSION 1 LINKER_LANGUAGE C
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/maitre.map)
target_link_options(maitre PRIVATE -Wl,--version-script=${CMAKE_CURRENT_SOURCE_DIR}/maitre.map
  -Wl,-z,nodelete) # the look-up of a host name can outlast its handle, and so a dlclose
target_link_libraries(maitre PRIVATE PkgConfig::LIBZMQ PkgConfig::LIBCBOR)
target_include_directories(maitre INTERFACE $<BUILD_INTERFACE:${root}client/include>
  $<BUILD_INTERFACE:${CMAKE_CURRENT_BINARY_DIR}/include>
  $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
if(NOT COMMAND maitred_room AND NOT PROJECT_IS_TOP_LEVEL)
  return() # what is installed is the other project's affair
endif()
set(installed maitre)

# The static one is a single object whose hidden symbols are made local: an archive has no visibility of its own.
if(NOT MAITRED_SANITIZE)
  set(whole ${CMAKE_CURRENT_BINARY_DIR}/maitre_whole.o)
  if(CMAKE_INTERPROCEDURAL_OPTIMIZATION AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
    set(machine_code -flto=auto -flinker-output=nolto-rel) # others link it with another compiler, or none of its plugins
  endif()
  add_custom_command(OUTPUT ${whole}
    COMMAND ${CMAKE_C_COMPILER} -nostdlib -r ${machine_code} -o ${whole} ${objects}
    COMMAND ${CMAKE_OBJCOPY} --localize-hidden ${whole}
    DEPENDS ${object_targets} ${objects} COMMAND_EXPAND_LISTS VERBATIM)
  add_library(maitre_static STATIC ${whole})
  set_source_files_properties(${whole} PROPERTIES EXTERNAL_OBJECT TRUE GENERATED TRUE)
  set_target_properties(maitre_static PROPERTIES OUTPUT_NAME maitre LINKER_LANGUAGE C)
  target_link_libraries(maitre_static INTERFACE zmq cbor)
  target_include_directories(maitre_static INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  list(APPEND installed maitre_static)
endif()

# Three parts, each a package of its own; --component client installs them together.
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/maitre)
file(RELATIVE_PATH pc_to_prefix /${CMAKE_INSTALL_LIBDIR}/pkgconfig /) # which may be deeper than lib/
configure_file(maitre.pc.in ${CMAKE_CURRENT_BINARY_DIR}/maitre.pc @ONLY)
# A program that asks for an earlier release compiles with this one.
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/maitre-config-version.cmake COMPATIBILITY SameMajorVersion)
install(TARGETS ${installed} EXPORT maitre-targets
  LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library NAMELINK_COMPONENT development
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development)
install(EXPORT maitre-targets NAMESPACE maitre:: DESTINATION ${package} COMPONENT development)
install(FILES maitre-config.cmake ${CMAKE_CURRENT_BINARY_DIR}/maitre-config-version.cmake
  DESTINATION ${package} COMPONENT development)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/maitre.pc DESTINATION ${CMAKE_INSTALL_LIBDIR}/pkgconfig COMPONENT development)
file(GLOB headers CONFIGURE_DEPENDS ${root}/client/include/*.h)
install(FILES ${headers} ${generated}/maitred.h
  DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT development)
install(DIRECTORY ${generated}/maitred DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT development)
install(CODE "
  if(CMAKE_INSTALL_COMPONENT) # else everything is installed anyway
    foreach(part library development tools)
      set(CMAKE_INSTALL_COMPONENT \${part})
      include(${CMAKE_BINARY_DIR}/cmake_install.cmake)
    endforeach()
    set(CMAKE_INSTALL_COMPONENT client)
  endif()" COMPONENT client)
