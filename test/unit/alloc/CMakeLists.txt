# Rooms without memory: copies of their libraries call alloc_fault_* instead of malloc, calloc and realloc, and nothing else does.
# (Of objects for link time optimisation it is the machine code that is renamed: hence -fno-lto.)
function(maitred_faulty out)
  set(copies "")
  foreach(room ${ARGN})
    set(copy ${CMAKE_CURRENT_BINARY_DIR}/lib${room}_faulty.a)
    add_custom_command(OUTPUT ${copy} DEPENDS ${room} COMMAND ${CMAKE_OBJCOPY} --redefine-sym malloc=alloc_fault_malloc
      --redefine-sym calloc=alloc_fault_calloc --redefine-sym realloc=alloc_fault_realloc $<TARGET_FILE:${room}> ${copy})
    list(APPEND copies ${copy})
  endforeach()
  set(${out} "${copies}" PARENT_SCOPE)
endfunction()

# maitred_alloc_test(NAME SOURCES ... FAULTY rooms whose allocations fail LIBS what else is linked)
function(maitred_alloc_test name)
  cmake_parse_arguments(T "" "" "SOURCES;FAULTY;LIBS" ${ARGN})
  maitred_faulty(copies ${T_FAULTY})
  add_executable(${name} ${name}.c ${PROJECT_SOURCE_DIR}/test/support/alloc_fault.c ${T_SOURCES} ${copies})
  target_link_libraries(${name} PRIVATE -fno-lto -Wl,--start-group ${copies} -Wl,--end-group ${T_LIBS} generated runtime PkgConfig::CMOCKA)
  if(MAITRED_VALGRIND) # the tries are processes of their own, and what they do without memory is what is to be watched
    set_target_properties(${name} PROPERTIES CROSSCOMPILING_EMULATOR "${CMAKE_CROSSCOMPILING_EMULATOR};--trace-children=yes")
  endif()
  add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  math(EXPR timeout "300 * ${MAITRED_TEST_PATIENCE}")
  set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout})
endfunction()

file(GLOB world CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/test/support/shard_world*.c)
maitred_alloc_test(test_alloc_pure SOURCES ${world} FAULTY shard machine legacy services placement keyring raft gossip route ring LIBS health fiber tree zone
  PkgConfig::UTF8PROC PkgConfig::CODES PkgConfig::LZ4)
maitred_alloc_test(test_alloc_tree FAULTY tree)

if(TARGET maitre_objects)
  add_library(maitre_plain STATIC $<TARGET_OBJECTS:maitre_objects>) # nothing hidden or bound yet
  set_target_properties(maitre_plain PROPERTIES LINKER_LANGUAGE C)
  maitred_alloc_test(test_alloc_client FAULTY maitre_plain LIBS PkgConfig::LIBZMQ Threads::Threads)
endif()
