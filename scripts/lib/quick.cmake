# The build type of scripts/quickstart. Most of its time would go into reading the same headers again and again.
# Other build types do not precompile them, because clang-tidy cannot read what gcc has precompiled.
target_precompile_headers(services PRIVATE node/services/booking/reserve/reserve.h
  ${PROJECT_BINARY_DIR}/schemas/generated/methods.h)
target_precompile_headers(shard PRIVATE node/shard/shard_internal.h)
target_precompile_headers(store PRIVATE <rocksdb/c.h> <stdio.h> <stdlib.h> <string.h> <unistd.h>)
target_precompile_headers(members PRIVATE node/members/membership.h)
target_precompile_headers(calls PRIVATE node/calls/calls.h)
target_precompile_headers(upkeep PRIVATE node/upkeep/upkeep.h)
target_precompile_headers(engine PRIVATE node/engine/engine_internal.h)
target_precompile_headers(worker PRIVATE <curl/curl.h> <maitred.h>)
target_precompile_headers(maitre-wedding PRIVATE <maitred.h>)
target_precompile_headers(gateway_api PRIVATE router/gateway/api/api.h)
target_precompile_headers(import_plan PRIVATE client/import/plan/job.h)

# These do not carry the load of bookings.
get_property(tools GLOBAL PROPERTY MAITRED_FOLDERS)
list(FILTER tools INCLUDE REGEX "^(cli_|import_|gateway_docs)")
foreach(target ${tools} worker sandbox chaos_nemesis chaos_report members identity maitred maitre-cli maitre-wedding)
  target_compile_options(${target} PRIVATE -O0)
endforeach()
