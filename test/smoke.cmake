# The smoke tier of scripts/test. From a fresh clone, it must end within five minutes on two slow cores.
add_test(NAME sim_seeds_smoke COMMAND maitred_sim --any --seed 4 --seeds 6 --once)
set_tests_properties(sim_seeds_smoke PROPERTIES TIMEOUT 600 LABELS "smoke;sample")
add_test(NAME calls_seeds_smoke COMMAND maitred_calls --seed 1 --steps 10000)
set_tests_properties(calls_seeds_smoke PROPERTIES TIMEOUT 600 LABELS "smoke;sample")

# Every pure unit test, except those that take more than a second in a Quick build.
set(smoke_units ${pure_units})
list(REMOVE_ITEM smoke_units test_money_laws test_placement_members test_placement_resize test_services_auth_keys
  test_services_events_million test_services_find_index test_services_lookup_large test_services_message
  test_services_model test_services_money_release test_services_money_upgrade test_services_portal_rooms test_services_portal_taken
  test_services_report test_services_resources test_services_sale test_services_search_index test_services_tables_busy
  test_services_units test_services_units_search test_shard_campaign test_shard_housekeeping test_shard_members)
maitred_label(smoke ${smoke_units})

# compat/, scenario/ and cluster/ label the tests of the other programs.
add_custom_target(smoke_tests DEPENDS cluster_programs ${smoke_units} maitred_sim maitred_calls replay_entries
  raft_scenario test_json test_raw_call)
