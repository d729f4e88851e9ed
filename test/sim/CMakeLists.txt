# One seed, one cluster, one thread. sim_gossip*.c have a binary of their own (gossip.cmake).
add_library(simulator STATIC sim_base.c sim_run.c sim_node.c sim_turn.c sim_disk.c sim_net.c sim_queue.c sim_random.c sim_machine.c
  sim_duty.c sim_oracle.c sim_client.c sim_fault.c sim_sleep.c sim_upgrade.c sim_checks.c sim_budgets.c sim_image.c sim_admin.c sim_shard.c sim_shard_turn.c
  sim_promises.c sim_promises_time.c sim_phases.c planted.c
  sim_engine.c sim_engine_frames.c sim_engine_recall.c sim_engine_calls.c sim_engine_gossip.c
  sim_work.c sim_work_asks.c sim_work_knows.c sim_work_final.c sim_work_list.c sim_work_feed.c sim_work_across.c sim_work_places.c sim_work_talk.c sim_work_money.c sim_work_tasks.c sim_work_units.c
  sim_platter.c sim_platter_read.c sim_wipe.c sim_place.c sim_roster.c sim_replace.c sim_resize.c sim_bounds.c sim_front.c sim_compare.c
  # the frames of the wire without its sockets, the formats of the log without RocksDB
  ${PROJECT_SOURCE_DIR}/router/front/front_outbox.c
  ${PROJECT_SOURCE_DIR}/node/transport/transport_outbox.c ${PROJECT_SOURCE_DIR}/node/transport/transport_recall.c
  ${PROJECT_SOURCE_DIR}/node/store/log/pack.c
  ${PROJECT_SOURCE_DIR}/node/store/log/wal.c ${PROJECT_SOURCE_DIR}/node/store/log/wal_ahead.c
  ${PROJECT_SOURCE_DIR}/node/store/log/wal_scan.c ${PROJECT_SOURCE_DIR}/node/store/log/wal_salvage.c
  ${PROJECT_SOURCE_DIR}/node/store/folder/registry.c ${PROJECT_SOURCE_DIR}/node/store/log/crc32c.c
  ${PROJECT_SOURCE_DIR}/node/store/folder/small_file.c)
target_link_libraries(simulator PUBLIC shard placement services tree raft gossip route ring failpoint generated runtime)

# A chaos scenario in the simulator. The program stands beside the other programs of `maitre chaos`.
file(GLOB scenario_sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/scenario/*.c)
add_library(simulator_scenario OBJECT ${scenario_sources})
target_link_libraries(simulator_scenario PUBLIC simulator chaos_core)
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
  ${PROJECT_SOURCE_DIR}/node/services/inventory/stock/counter_plan.c)
target_compile_definitions(chaos_simulate_planted PRIVATE MAITRED_PLANTED=1)

add_executable(maitred_sim sim_main.c)
target_link_libraries(maitred_sim PRIVATE simulator)

include(gossip.cmake)
include(planted.cmake)

# Runs seeds on all cores: what scripts/simulate starts.
pkg_check_modules(JANSSON REQUIRED IMPORTED_TARGET jansson)
add_executable(maitred_simulate run/simulate_main.c run/simulate_worker.c run/simulate_shrink.c run/simulate_report.c)
target_link_libraries(maitred_simulate PRIVATE PkgConfig::JANSSON)
# 500 seeds, each twice: the model, the cluster and the faults are the seed's choice.
if(MAITRED_VALGRIND) # ten of them, one process
  add_test(NAME sim_seeds COMMAND maitred_sim --any --seed 1 --seeds 10 --once)
else()
  set(seeds 500)
  if(MAITRED_SANITIZE)
    set(seeds 150) # several times slower; the rest runs without
  endif()
  add_test(NAME sim_seeds COMMAND maitred_simulate --simulator $<TARGET_FILE:maitred_sim> --seeds ${seeds} --quiet)
endif()
set_tests_properties(sim_seeds PROPERTIES TIMEOUT 1200 RUN_SERIAL TRUE LABELS long)
add_test(NAME sim_seeds_sample COMMAND maitred_simulate --simulator $<TARGET_FILE:maitred_sim> --seeds 30 --jobs 1 --quiet)
set_tests_properties(sim_seeds_sample PROPERTIES TIMEOUT 1200 LABELS sample COST 10)
add_test(NAME sim_archive COMMAND maitred_sim --services --archive --seed 1 --seeds 30 --duration 20000 --once)
set_tests_properties(sim_archive PROPERTIES TIMEOUT 1200 LABELS long)
