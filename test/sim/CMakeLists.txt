# client/manual/contributors/simulation.md describes the simulators.
set(optimises_at_link_time ${CMAKE_INTERPROCEDURAL_OPTIMIZATION})
set(CMAKE_INTERPROCEDURAL_OPTIMIZATION OFF) # the linker wraps the allocator, which the compiler must not look through
set(pure_modules shard machine services legacy tree fiber raft gossip health placement keyring route ring failpoint formats generated runtime)

# simulated_library(NAME OBJECT...): these objects, with the simulator's substitutes in the place of the system.
function(simulated_library name)
  set(object ${CMAKE_CURRENT_BINARY_DIR}/${name}.o)
  if(optimises_at_link_time AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
    set(machine_code -flto=auto -flinker-output=nolto-rel)
  elseif(optimises_at_link_time)
    set(machine_code -flto=thin)
  endif()
  list(TRANSFORM pure_modules REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE pure_files)
  list(JOIN pure_files "\\$<SEMICOLON>" pure_files)
  add_custom_command(OUTPUT ${object} ${object}.c
    COMMAND ${CMAKE_C_COMPILER} -nostdlib -r ${machine_code} -o ${object}.whole ${ARGN}
    COMMAND ${CMAKE_COMMAND} -DNM=${CMAKE_NM} -DOBJCOPY=${CMAKE_OBJCOPY} "-DPURE=${pure_files}" -DINPUT=${object}.whole
      -DOUTPUT=${object} -P ${CMAKE_CURRENT_SOURCE_DIR}/substitute.cmake
    DEPENDS ${ARGN} ${pure_modules} substitute.cmake symbols.txt COMMAND_EXPAND_LISTS VERBATIM)
  add_library(${name} STATIC ${object} ${object}.c)
  target_link_libraries(${name} PUBLIC simulated_system)
endfunction()

file(GLOB sources CONFIGURE_DEPENDS os/*.c rocksdb/*.c zeromq/*.c)
add_library(simulated_system STATIC simulation.c families.c ${sources} ${PROJECT_SOURCE_DIR}/node/store/log/crc32c.c)
pkg_check_modules(SIMULATED REQUIRED IMPORTED_TARGET libczmq libzmq libsodium)
target_link_libraries(simulated_system PUBLIC ${pure_modules} PkgConfig::SIMULATED)
target_include_directories(simulated_system SYSTEM PUBLIC ${ROCKSDB_INCLUDE_DIR})
target_compile_definitions(simulated_system PRIVATE $<$<BOOL:${MAITRED_COVERAGE}>:MAITRED_COVERAGE>)
target_link_options(simulated_system INTERFACE LINKER:--wrap=malloc,--wrap=calloc,--wrap=realloc,--wrap=aligned_alloc,--wrap=free)

# The very objects of maitred and libmaitre, apart from HTTP, the reader of RocksDB's sorted files, the sandbox,
# the set-up of a process and the library's name resolution.
set(modules engine upkeep members calls core transport backup backup_files store identity front metrics safeguard maitre_objects)
list(TRANSFORM modules REPLACE ".+"
  "$<FILTER:$<TARGET_OBJECTS:\\0>,EXCLUDE,/(metrics_server|accept_bound|sst_read|crc32c|api_sandbox|client_resolve|safeguard)[.]c[.]|maitre_objects[.]dir/.*schemas/|[.][gp]ch$>"
  OUTPUT_VARIABLE objects)
simulated_library(simulated_product ${objects})
add_dependencies(simulated_product ${modules})

file(GLOB sources CONFIGURE_DEPENDS nodes/*.c workload/*.c)
add_library(simulator STATIC planted.c seed/stages.c seed/liveness.c seed/mechanisms.c ${sources})
target_link_libraries(simulator PUBLIC simulated_product all_calls)
target_link_libraries(simulated_product PUBLIC simulator ${ZXCVBN})

# A chaos scenario in the simulator. The program stands beside the other programs of `maitre chaos`.
file(GLOB scenario_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/scenario/*.c)
add_library(simulator_scenario OBJECT ${scenario_sources})
target_link_libraries(simulator_scenario PUBLIC simulator chaos_core safeguard)
function(scenario_program name)
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE simulator_scenario)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/test/chaos)
  add_dependencies(${name} chaos_report)
endfunction()
scenario_program(chaos_simulate)
install(TARGETS chaos_simulate RUNTIME DESTINATION lib/maitred/testing/test/chaos COMPONENT testing)
if(NOT MAITRED_TESTS)
  return()
endif()

# For cluster/chaos_simulate.bats: these files replace those of the libraries, so that --plant SLOT_SOLD_TWICE works.
scenario_program(chaos_simulate_planted planted.c ${PROJECT_SOURCE_DIR}/schemas/runtime/planted.c
  ${PROJECT_SOURCE_DIR}/node/services/inventory/units/load_plan.c
  ${PROJECT_SOURCE_DIR}/node/services/inventory/gate/final_check.c)
target_compile_definitions(chaos_simulate_planted PRIVATE MAITRED_PLANTED=1)

file(GLOB sources CONFIGURE_DEPENDS raft/*.c)
add_executable(maitred_sim seed/main.c ${sources})
target_link_libraries(maitred_sim PRIVATE simulator)

add_executable(maitred_sim_scale scale/main.c)
target_link_libraries(maitred_sim_scale PRIVATE simulator)
add_test(NAME sim_scale COMMAND maitred_sim_scale 9 groups)

add_executable(maitred_sim_case cases/main.c cases/slow_disks.c)
target_link_libraries(maitred_sim_case PRIVATE simulator)
foreach(name slow_purge suspect_leaves corrupt_behind replaced_state system_outcome majority_lost slow_name
    removed_named removed_moved corrupt_leader refill_interrupted slow_together slow_members secret_power_cut
    secret_spreads revoked_restart slow_write_back)
  add_test(NAME sim_case_${name} COMMAND maitred_sim_case ${name})
endforeach()

# sim_long(NAME SEEDS COMMAND...): sanitizers repeat only the first fifth of the seeds, as they are several times slower.
function(sim_long name seeds)
  if(MAITRED_SANITIZE)
    math(EXPR seeds "${seeds} / 5")
  endif()
  add_test(NAME sim_${name} COMMAND ${ARGN} --seed 1 --seeds ${seeds})
  set_tests_properties(sim_${name} PROPERTIES TIMEOUT ${long_timeout} LABELS long COST 10)
endfunction()

# The simulation of gossip alone, with a binary of its own.
file(GLOB sources CONFIGURE_DEPENDS gossip/*.c)
add_executable(maitred_sim_gossip ${sources} planted.c)
target_link_libraries(maitred_sim_gossip PRIVATE gossip generated runtime)
sim_long(gossip 30 maitred_sim_gossip)
add_test(NAME sim_gossip_sample COMMAND maitred_sim_gossip --seed 1 --seeds 4)
set_tests_properties(sim_gossip_sample PROPERTIES TIMEOUT ${long_timeout} LABELS sample)

# The models against their libraries.
foreach(library rocksdb zeromq)
  set(name conformance_${library})
  add_library(${name} OBJECT conformance/${library}.c)
  target_link_libraries(${name} PUBLIC store PkgConfig::SIMULATED)
  add_executable(${name}_real)
  target_link_libraries(${name}_real PRIVATE ${name})
  simulated_library(${name}_substituted $<TARGET_OBJECTS:${name}>)
  add_dependencies(${name}_substituted ${name})
  add_executable(${name}_simulated conformance/simulated.c)
  target_link_libraries(${name}_simulated PRIVATE ${name}_substituted)
  add_test(NAME sim_model_${library} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/conformance/compare ${CMAKE_CURRENT_BINARY_DIR}/${name} 6)
  set_tests_properties(sim_model_${library} PROPERTIES TIMEOUT ${long_timeout})
endforeach()

include(planted.cmake)

# Runs seeds on all cores: what scripts/simulate starts.
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
add_executable(maitred_simulate run/simulate_main.c run/simulate_worker.c run/simulate_shrink.c run/simulate_report.c)
target_link_libraries(maitred_simulate PRIVATE PkgConfig::JANSSON)
add_dependencies(maitred_simulate maitred_sim)
# Each seed twice: the model, the cluster and the faults are the seed's choice.
if(MAITRED_VALGRIND) # ten of them, one process
  add_test(NAME sim_seeds COMMAND maitred_sim --any --seed 1 --seeds 10 --once)
else()
  set(seeds 300)
  if(MAITRED_SANITIZE)
    set(seeds 40) # several times slower; the rest runs without
  endif()
  add_test(NAME sim_seeds COMMAND maitred_simulate --simulator $<TARGET_FILE:maitred_sim> --seeds ${seeds} --quiet)
endif()
set_tests_properties(sim_seeds PROPERTIES TIMEOUT ${long_timeout} RUN_SERIAL TRUE LABELS long)
add_test(NAME sim_seeds_sample COMMAND maitred_simulate --simulator $<TARGET_FILE:maitred_sim> --seeds 16 --jobs 1 --quiet)
set_tests_properties(sim_seeds_sample PROPERTIES TIMEOUT ${long_timeout} LABELS sample COST 10)
add_test(NAME sim_lasting_sample COMMAND maitred_sim --lasting --seed 1 --seeds 12 --once)
set_tests_properties(sim_lasting_sample PROPERTIES TIMEOUT ${long_timeout} LABELS sample COST 10)
sim_long(lasting 60 maitred_sim --lasting --once)
add_test(NAME sim_recovery COMMAND maitred_sim --services --families 10000000000 --duration 500 --seed 1 --seeds 20 --once)
set_tests_properties(sim_recovery PROPERTIES TIMEOUT ${long_timeout} LABELS heavy COST 10)
add_test(NAME sim_start COMMAND maitred_sim --services --families 80 --duration 500 --seed 1 --seeds 4 --once)
set_tests_properties(sim_start PROPERTIES TIMEOUT ${long_timeout} LABELS heavy)
# Members and keys change while disks are slow, and machines crash or lose power.
sim_long(changes 40 maitred_sim --services --families 420008b80 --duration 30000 --once)
sim_long(archive 30 maitred_sim --services --archive --duration 20000 --once)
