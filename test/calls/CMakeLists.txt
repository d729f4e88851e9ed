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

# calls_test(NAME LABELS OPTION...)
function(calls_test name labels)
  add_test(NAME calls_${name} COMMAND maitred_calls ${ARGN})
  set_tests_properties(calls_${name} PROPERTIES TIMEOUT ${long_timeout} LABELS "${labels}" COST 10)
endfunction()

set(steps 1000000)
set(portal_steps 200000)
set(stories 500)
if(MAITRED_VALGRIND)
  set(steps 5000)
  set(portal_steps 200)
  set(stories 5)
elseif(MAITRED_SANITIZE)
  set(steps 50000)
  set(portal_steps 2000)
  set(stories 50)
endif()
calls_test(seeds long --seed 1 --steps ${steps})
calls_test(seeds_sample sample --seed 1000001 --steps 100000)
calls_test(portals long --portals --steps ${portal_steps})
calls_test(portals_sample sample --portals --seed 1000001 --steps 10000)
calls_test(stories heavy --stories --seeds ${stories})
# A provider is being deleted, and its payment for a booking that has moved to another provider is refunded.
calls_test(refund_during_deletion "" --seed 2312 --steps 500 --laws 3)
if(NOT MAITRED_SANITIZE AND NOT MAITRED_VALGRIND)
  foreach(part 2 3 4 5) # with calls_portals, a million steps
    calls_test(portals_${part} "long;release" --portals --seed ${part}00001 --steps ${portal_steps})
  endforeach()
  # The sanitizers miss uninitialised memory, with which replicas would reach different results.
  add_test(NAME calls_memcheck COMMAND valgrind -q --error-exitcode=99 $<TARGET_FILE:maitred_calls> --seed 1 --seeds 4)
  set_tests_properties(calls_memcheck PROPERTIES TIMEOUT ${long_timeout} LABELS heavy)
endif()
