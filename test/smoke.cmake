# The smoke tier of scripts/test. From a fresh clone, it must end within five minutes on two slow cores.
add_test(NAME sim_seeds_smoke COMMAND maitred_sim --any --seed 4 --seeds 6 --once)
set_tests_properties(sim_seeds_smoke PROPERTIES TIMEOUT 600 LABELS "smoke;sample")
add_test(NAME calls_seeds_smoke COMMAND maitred_calls --seed 1 --steps 10000)
set_tests_properties(calls_seeds_smoke PROPERTIES TIMEOUT 600 LABELS "smoke;sample")

# units.cmake, compat/, scenario/ and cluster/ label the tests of the other programs.
add_custom_target(smoke_tests DEPENDS cluster_programs unit_tests maitred_sim maitred_calls replay_entries
  raft_scenario test_json test_raw_call)
