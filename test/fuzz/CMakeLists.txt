# Fuzz targets: fuzz_NAME.c with its corpus in corpus/NAME.tar.xz. With -DMAITRED_FUZZ=ON or PLAIN (clang) libFuzzer drives
# them, and every room is instrumented; else fuzz_main.c does. Either way ctest replays the corpus and adds a few seconds of mutations.
# Longer runs: scripts/fuzz.

# maitred_fuzz(NAME LIBS room...): RUNS is what ctest adds to the corpus.
function(maitred_fuzz name)
  cmake_parse_arguments(F "" "RUNS" "SOURCES;LIBS" ${ARGN})
  set(pack ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name}.tar.xz)
  set(corpus ${CMAKE_CURRENT_BINARY_DIR}/corpus/${name})
  add_custom_command(OUTPUT ${corpus}.unpacked DEPENDS ${pack} VERBATIM
    COMMAND ${CMAKE_COMMAND} -E rm -rf ${corpus}
    COMMAND ${CMAKE_COMMAND} -E make_directory ${corpus}
    COMMAND ${CMAKE_COMMAND} -E chdir ${corpus} ${CMAKE_COMMAND} -E tar xf ${pack}
    COMMAND ${CMAKE_COMMAND} -E touch ${corpus}.unpacked)
  add_executable(fuzz_${name} fuzz_${name}.c ${F_SOURCES} ${corpus}.unpacked)
  target_link_libraries(fuzz_${name} PRIVATE ${F_LIBS})
  if(MAITRED_FUZZ)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    add_test(NAME fuzz_${name} COMMAND fuzz_${name} -runs=${F_RUNS} -seed=1 -max_total_time=20 ${corpus})
  else()
    target_sources(fuzz_${name} PRIVATE fuzz_main.c)
    if(MAITRED_VALGRIND)
      math(EXPR F_RUNS "${F_RUNS} / 50")
    endif()
    add_test(NAME fuzz_${name} COMMAND fuzz_${name} --runs ${F_RUNS} ${corpus})
  endif()
  math(EXPR timeout "120 * ${MAITRED_TEST_PATIENCE}")
  set_tests_properties(fuzz_${name} PROPERTIES LABELS fuzz TIMEOUT ${timeout})
endfunction()

maitred_fuzz(codec RUNS 50000 LIBS generated runtime)
maitred_fuzz(call RUNS 50000 LIBS front generated runtime)
maitred_fuzz(peer RUNS 50000 LIBS raft generated runtime)
maitred_fuzz(raft RUNS 20000 LIBS raft generated runtime)
maitred_fuzz(gossip RUNS 5000 LIBS gossip generated runtime)
maitred_fuzz(services RUNS 3000 LIBS shard services tree generated runtime)
maitred_fuzz(store RUNS 100000 LIBS store runtime)
maitred_fuzz(backup RUNS 20000 LIBS backup store generated runtime PkgConfig::LIBSODIUM)
maitred_fuzz(wal RUNS 10000 LIBS store runtime)
maitred_fuzz(token RUNS 10000 LIBS identity generated runtime)
maitred_fuzz(shard RUNS 10000 LIBS shard services tree raft generated runtime)
maitred_fuzz(json RUNS 20000 LIBS cli_arguments)
maitred_fuzz(table RUNS 20000 LIBS cli_tables)
maitred_fuzz(ical RUNS 20000 LIBS worker)
maitred_fuzz(sheet RUNS 5000 LIBS import_sheet import_cells)
maitred_fuzz(files RUNS 20000 SOURCES $<TARGET_OBJECTS:maitre_objects> LIBS engine identity PkgConfig::LIBZMQ)

maitred_fuzz(many RUNS 50000 LIBS front generated runtime)
maitred_fuzz(reply RUNS 20000 SOURCES $<TARGET_OBJECTS:maitre_objects> LIBS generated runtime PkgConfig::LIBZMQ)

maitred_label(pure fuzz_codec fuzz_peer fuzz_raft fuzz_gossip fuzz_services fuzz_shard)
add_dependencies(pure_tests fuzz_codec fuzz_peer fuzz_raft fuzz_gossip fuzz_services fuzz_shard)

add_executable(fuzz_seeds fuzz_seeds.c)
target_link_libraries(fuzz_seeds PRIVATE generated runtime)
