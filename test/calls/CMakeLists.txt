# The all-calls generator: see client/manual/contributors/simulation.md.
add_library(all_calls STATIC calls_world.c calls_leader.c calls_steps.c calls_draw.c calls_hints.c
  calls_check_menus.c calls_orders.c
  calls_check_contacts.c calls_accounts.c
  calls_units.c calls_tables.c calls_venues.c calls_calendars.c
  calls_check_prices.c calls_draw_prices.c calls_draw_cards.c calls_draw_invoices.c
  calls_check_presentation.c calls_signup.c
  calls_check_terms.c calls_business.c
  calls_check_invoices.c calls_check_receipts.c calls_check_reports.c
  calls_check_money.c calls_check_offers.c calls_check_rights.c calls_check_search.c calls_coverage.c calls_report.c
  calls_check_entries.c calls_check_holds.c calls_check_quotes.c calls_check_slices.c)
target_link_libraries(all_calls PUBLIC shard services tree placement ring generated runtime)
if(NOT MAITRED_TESTS)
  return()
endif()
add_executable(maitred_calls calls_main.c laws.c laws_account.c laws_account_story.c laws_changes.c laws_desk.c laws_hotel.c laws_items.c
  laws_payers.c laws_story.c joint_story.c joint_view.c things_check.c things_story.c manor_check.c manor_feed.c
  manor_portals.c manor_story.c credentials_story.c privacy_laws.c
  ${PROJECT_SOURCE_DIR}/test/sim/planted.c)
target_link_libraries(maitred_calls PRIVATE all_calls worker)
add_dependencies(planted_simulators maitred_calls)

set(steps 500000)
if(MAITRED_VALGRIND)
  set(steps 5000)
elseif(MAITRED_SANITIZE)
  set(steps 50000)
endif()
add_test(NAME calls_seeds COMMAND maitred_calls --seed 1 --steps ${steps})
set_tests_properties(calls_seeds PROPERTIES TIMEOUT ${long_timeout} LABELS "heavy;pure" COST 100)
math(EXPR stories "${steps} / 1000")
add_test(NAME calls_stories COMMAND maitred_calls --stories --seeds ${stories})
set_tests_properties(calls_stories PROPERTIES TIMEOUT ${long_timeout} LABELS "heavy;pure")
math(EXPR portal_steps "${steps} / 25")
add_test(NAME calls_portals COMMAND maitred_calls --portals --steps ${portal_steps})
set_tests_properties(calls_portals PROPERTIES TIMEOUT ${long_timeout} LABELS "heavy;pure")
add_dependencies(pure_tests maitred_calls)
# A provider is being deleted, and its payment for a booking that has moved to another provider is refunded.
add_test(NAME calls_refund_during_deletion COMMAND maitred_calls --seed 2312 --steps 500 --laws 3)
if(NOT MAITRED_SANITIZE AND NOT MAITRED_VALGRIND)
  # The sanitizers miss uninitialised memory, with which replicas would reach different results.
  add_test(NAME calls_memcheck COMMAND valgrind -q --error-exitcode=99 $<TARGET_FILE:maitred_calls> --seed 1 --seeds 4)
  set_tests_properties(calls_memcheck PROPERTIES TIMEOUT ${long_timeout} LABELS heavy COST 50)
  add_test(NAME calls_seeds_million COMMAND maitred_calls --seed 1001 --steps 1000000)
  add_test(NAME calls_portals_million COMMAND maitred_calls --portals --seed 1001 --steps 1000000)
  set_tests_properties(calls_seeds_million calls_portals_million PROPERTIES TIMEOUT 7200 LABELS long)
endif()
if(NOT MAITRED_SANITIZE)
  add_test(NAME calls_seeds_sample COMMAND maitred_calls --seed 1000001 --steps 100000)
  set_tests_properties(calls_seeds_sample PROPERTIES TIMEOUT ${long_timeout} LABELS sample)
endif()
