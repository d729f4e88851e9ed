# Generates the C code of schemas into the build folder. This happens while CMake configures, so that the names of the
# files are known and every target can include them. A change of an input makes the next build configure again.
include_guard(GLOBAL)

# Sets `out` to the path of the generator, compiled for the build machine and without the project's flags.
function(maitred_generator out)
  set(folder ${CMAKE_CURRENT_FUNCTION_LIST_DIR})
  set(program ${PROJECT_BINARY_DIR}/schemas/generator)
  file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.[ch])
  maitred_digest(digest ${sources})
  set(${out} ${program} PARENT_SCOPE)
  if(EXISTS ${program} AND "${digest}" STREQUAL "$CACHE{MAITRED_GENERATOR_DIGEST}")
    return()
  endif()

  separate_arguments(compiler UNIX_COMMAND "${CMAKE_C_COMPILER_ARG1}")
  list(PREPEND compiler ${CMAKE_C_COMPILER})
  if(CMAKE_CROSSCOMPILING)
    find_program(MAITRED_HOST_CC NAMES cc gcc clang DOC "a C compiler for the build machine"
      NO_CMAKE_FIND_ROOT_PATH REQUIRED)
    set(compiler ${MAITRED_HOST_CC})
  endif()
  list(FILTER sources INCLUDE REGEX "[.]c$")
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/schemas)
  execute_process(COMMAND ${compiler} -std=c23 -D_GNU_SOURCE -pipe -w -I${folder}/../.. ${sources} -o ${program}
    RESULT_VARIABLE failed)
  if(failed)
    list(JOIN compiler " " command)
    message(FATAL_ERROR "${command} cannot compile maitred's code generator, which needs a C23 compiler such as GCC 16 or "
      "Clang 22. Set CC to one, and delete ${CMAKE_BINARY_DIR}.")
  endif()
  set(MAITRED_GENERATOR_DIGEST ${digest} CACHE INTERNAL "of the sources of the generator that was compiled")
endfunction()

# Sets `out` to a digest of the names and contents of the files.
function(maitred_digest out)
  set(digests "")
  foreach(file ${ARGN})
    file(SHA256 ${file} digest)
    cmake_path(GET file FILENAME name)
    string(APPEND digests "${digest} ${name}\n")
  endforeach()
  string(SHA256 digest "${digests}")
  set(${out} ${digest} PARENT_SCOPE)
endfunction()

# maitred_generate(FOLDER OPTIONS option... INPUTS file... SCHEMAS file...) makes PROJECT_BINARY_DIR/FOLDER hold exactly
# what the generator writes. Files that stay the same keep their dates, so only what changed is compiled again.
function(maitred_generate folder)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "OPTIONS;INPUTS;SCHEMAS")
  maitred_generator(generator)
  file(GLOB generator_sources ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/*.[ch])
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${generator_sources} ${ARG_INPUTS} ${ARG_SCHEMAS})
  set(output ${PROJECT_BINARY_DIR}/${folder})
  file(REMOVE_RECURSE ${output}.new)
  file(MAKE_DIRECTORY ${output}.new ${output})
  execute_process(COMMAND ${generator} ${ARG_OPTIONS} ${output}.new ${ARG_SCHEMAS}
    RESULT_VARIABLE failed ERROR_VARIABLE message)
  if(failed)
    message(FATAL_ERROR " ${message}") # the space keeps CMake from wrapping the line
  endif()

  file(GLOB_RECURSE fresh RELATIVE ${output}.new ${output}.new/*)
  file(GLOB_RECURSE stale RELATIVE ${output} ${output}/*.[ch])
  list(REMOVE_ITEM stale ${fresh})
  foreach(name ${stale})
    file(REMOVE ${output}/${name})
  endforeach()
  foreach(name ${fresh})
    cmake_path(GET name PARENT_PATH parent)
    file(MAKE_DIRECTORY ${output}/${parent})
    file(COPY_FILE ${output}.new/${name} ${output}/${name} ONLY_IF_DIFFERENT)
  endforeach()
  file(REMOVE_RECURSE ${output}.new)
endfunction()

# The current schemas, in PROJECT_BINARY_DIR/schemas/generated.
function(maitred_generate_current)
  cmake_path(SET root NORMALIZE ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/../..)
  set(reasons ${root}client/manual/reference/reasons.md)
  file(GLOB schemas CONFIGURE_DEPENDS ${root}schemas/*.cddl)
  maitred_generate(schemas/generated OPTIONS --reasons ${reasons} INPUTS ${reasons} SCHEMAS ${schemas})
endfunction()
