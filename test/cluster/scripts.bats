#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# The scripts themselves: help, usage errors, ports that meet nobody's, and scripts/bench on a short run.
load helpers

@test "every script has help with an example, and refuses what it does not know with 2" {
  for script in quickstart test check cluster chaos bench; do
    run "$ROOT/scripts/$script" --help
    same 0 "$status" "$script --help"
    matches '*example*' "$output"
    run "$ROOT/scripts/$script" --frobnicate
    same 2 "$status" "exit code of $script --frobnicate ($output)"
    matches '*--help*' "$output"
  done
}

@test "ten runs at once get ten different blocks of ports" {
  # A block is its shell's for as long as that lives: all live until all have one.
  for i in $(seq 10); do
    bash -c '. "$1/scripts/lib/common.sh"; port_base 3; until [ -e "$2/go" ]; do sleep 0.05; done' _ "$ROOT" "$BATS_TEST_TMPDIR" \
      >"$BATS_TEST_TMPDIR/block-$i" 3>&- &
    pids+=($!)
  done
  all_have_one() { for i in $(seq 10); do [ -s "$BATS_TEST_TMPDIR/block-$i" ] || return 1; done; }
  until_true 20 all_have_one || { kill "${pids[@]}"; return 1; }
  : >"$BATS_TEST_TMPDIR/go"
  for pid in "${pids[@]}"; do wait "$pid"; done
  same 10 "$(cat "$BATS_TEST_TMPDIR"/block-* | sort -u | wc -l)" "different blocks"
  same 10 "$(cat "$BATS_TEST_TMPDIR"/block-* | grep -cE '^[0-9]+$')" "blocks"
}

@test "a block of ports does not begin at the gateway's port of another" {
  # With reservations of its own, so that other tests have not used up the blocks that lie apart.
  bash -c '. "$1/scripts/lib/common.sh"; id() { echo "test-$$"; }; for _ in $(seq 16); do port_base 1; done
    rm -r "/tmp/maitred-ports-$(id)"' _ "$ROOT" >"$BATS_TEST_TMPDIR/blocks"
  same 16 "$(sort -u "$BATS_TEST_TMPDIR/blocks" | wc -l)" "different blocks"
  same "" "$(awk '{print $1 + 400}' "$BATS_TEST_TMPDIR/blocks" | grep -xFf "$BATS_TEST_TMPDIR/blocks")" "shared ports"
}

@test "a block of ports is free again when its shell has ended" {
  first=$(bash -c '. "$1/scripts/lib/common.sh"; port_base 3' _ "$ROOT")
  for i in $(seq 60); do bash -c '. "$1/scripts/lib/common.sh"; port_base 1' _ "$ROOT"; done >"$BATS_TEST_TMPDIR/more"
  same 60 "$(grep -cE '^[0-9]+$' "$BATS_TEST_TMPDIR/more")" "blocks after $first"
}

@test "scripts/bench: one JSON line with the nodes' CPU and memory, nothing left running" {
  run --separate-stderr "$ROOT/scripts/bench" reserve:8 --seconds 1 --warmup 0 --no-curve --shards 8 --bench --each-second --bin "$BIN"
  same 0 "$status" "exit code ($stderr)"
  same 1 "${#lines[@]}" "lines"
  [ "$(printf '%s' "$output" | json ops)" -gt 0 ]
  same 0 "$(printf '%s' "$output" | json errors)" "errors"
  same 3 "$(printf '%s' "$output" | json 'resident_kib.#')" "nodes"
  same 1 "$(printf '%s' "$output" | json 'each_second_gap_us.#')" "seconds with a gap"
  [ "$(printf '%s' "$output" | json each_second_gap_us.0)" -gt 0 ]
  printf '%s' "$output" | json server_cpu_s_per_1000
  same "" "$(find "$TMPDIR" -name 'maitred-bench.*')" "folders left"
}

@test "scripts/bench --against: a ratio within its interval, for bookings of new customers" {
  run --separate-stderr "$ROOT/scripts/bench" guest:8 --window 250 --seconds 2 --warmup 0 --no-curve --shards 8 --bin "$BIN" --against "$BIN"
  same 0 "$status" "exit code ($stderr)"
  node --input-type=module --eval "
    import assert from 'node:assert/strict';
    import { ratioOf } from '$ROOT/test/bench/paired/ratio.mjs';
    const { windows, ops_per_s, against_ops_per_s, ratio, interval } = $output;
    assert.ok (windows === 8 && ops_per_s > 0 && against_ops_per_s > 0 && interval[0] <= ratio && ratio <= interval[1]);
    // The mean is 1.2, its standard error 0.1 / sqrt 3, and t is 4.30.
    assert.deepEqual (Object.values (ratioOf ([[11, 10], [12, 10], [13, 10]])).map (x => x.toFixed (2)), ['1.20', '0.95', '1.45']);"
  same "" "$(find "$TMPDIR" -name 'maitred-bench.*')" "folders left"
}

# A load is paused while the other cluster is set up. The pause here is longer than a call's default timeout.
@test "scripts/bench --against: no call of a paused load times out" {
  node --input-type=module --eval "
    import { setTimeout as sleep } from 'node:timers/promises';
    import { Cluster } from '$ROOT/test/bench/paired/cluster.mjs';
    import { workloadOf } from '$ROOT/test/bench/paired/workloads.mjs';
    const cluster = new Cluster ({ bin: '$BIN', dir: '$BATS_TEST_TMPDIR/0', port: $(port_base 1), nodes: 1, options: ['--shards', 4] });
    await workloadOf ('read:64', '$BIN').start (cluster);
    for (let i = 0; i < 300 && await cluster.answered ('read') < 1000; i++) await sleep (100);
    cluster.signalLoads ('SIGSTOP');
    await sleep (6000);
    await cluster.endLoads ();" 3>&-
}

# A gateway closes silent connections, so a paused load would not outlast the filling of a cluster on a slow machine.
# bats test_tags=long
@test "scripts/bench --against: both clusters are filled before a load connects" {
  cat >"$BATS_TEST_TMPDIR/watch.cjs" <<'JS'
process.title = "node"; // ps would show the name of the main thread
if (process.argv.includes ("providers"))
  require ("node:fs").appendFileSync (`${__dirname}/running`,
    require ("node:child_process").execFileSync ("ps", ["-o", "comm=", "--ppid", process.ppid]));
JS
  NODE_OPTIONS="--require $BATS_TEST_TMPDIR/watch.cjs" run --separate-stderr "$ROOT/scripts/bench" http-booking \
    --seconds 2 --warmup 0 --no-curve --shards 8 --bin "$BIN" --against "$BIN"
  same 0 "$status" "exit code ($stderr)"
  same $'node\nnode' "$(cat "$BATS_TEST_TMPDIR/running")" "programs during the two fillings"
}

@test "scripts/bench --budget: a sample belongs to its innermost stage, but all of an apply to Apply" {
  node --input-type=module --eval "
    import assert from 'node:assert/strict';
    import { readFileSync } from 'node:fs';
    import { stageOf } from '$ROOT/test/bench/paired/stages.mjs';
    const frame = (file, name) => (assert.ok (readFileSync ('$ROOT/' + file, 'utf8').includes (name + ' (')), file + ' ' + name);
    const turn = [frame ('node/shard/shard.c', 'shard_turn_end'), frame ('node/engine/loop.c', 'turn')];
    const service = frame ('node/services/base/feed/events_add.c', 'events_add');
    const propose = frame ('node/shard/shard_propose.c', 'run'), apply = frame ('node/shard/shard_apply.c', 'apply_one');
    assert.deepEqual ([[], [propose], [service, propose], [service, apply]].map (inner => stageOf ('maitred', [...inner, ...turn])),
      ['Node: Raft and shard turns', 'Node: Rows and entry', 'Node: Services', 'Node: Apply']);"
}

@test "scripts/bench: rounds take turns with the other command, and tell what was written" {
  run --separate-stderr "$ROOT/scripts/bench" reserve:8 --rounds 2 --filled 1 --vs 'echo other {clients}' --seconds 1 --warmup 0 \
    --no-curve --shards 8 --bin "$BIN"
  same 0 "$status" "exit code ($stderr)"
  same "4, other 8, other 8" "${#lines[@]}, ${lines[1]}, ${lines[3]}"
  [ "$(stat -f -c %T "$TMPDIR")" = tmpfs ] || [ "$(printf '%s' "${lines[2]}" | json written_bytes_per_op)" -gt 100 ]
  same "" "$(find "$TMPDIR" -name 'maitred-bench.*')" "folders left"
}

@test "a build that was named and is none is refused with 2 and the command that makes it, and nothing is made" {
  none=$BATS_TEST_TMPDIR/none
  mkdir "$BATS_TEST_TMPDIR/empty"
  for words in "scripts/cluster up --dir $BATS_TEST_TMPDIR/cluster" 'scripts/bench reserve:1' scripts/quickstart scripts/wedding scripts/failpoints 'scripts/chaos run' \
    'scripts/chaos campaign' "scripts/chaos replay $ROOT/README.md" 'scripts/chaos failover' 'scripts/chaos failover --table' \
    'scripts/chaos smoke' 'scripts/chaos hostile' 'scripts/chaos away' 'scripts/chaos grow' 'scripts/chaos power' 'scripts/chaos damage' \
    'scripts/chaos upgrade' test/chaos/fault_sweep; do
    for build in "$none" "$BATS_TEST_TMPDIR/empty"; do
      # shellcheck disable=SC2086
      run "$ROOT/"$words --bin "$build"
      same 2 "$status" "exit code of $words --bin $build ($output)"
      matches "*error: no build in $build: *cmake*-B $build *" "$output"
    done
  done
  run env MAITRED_BIN="$none" "$ROOT/scripts/cluster" up --dir "$BATS_TEST_TMPDIR/cluster"
  same 2 "$status" "exit code with MAITRED_BIN ($output)"
  [ ! -e "$none" ]
  [ ! -e "$BATS_TEST_TMPDIR/cluster" ]
  same "" "$(ls "$BATS_TEST_TMPDIR/empty")" "made in the empty folder"
}

@test "a build with Debian's own gcc is refused, and the error says what to install" {
  local version
  version=$(/usr/bin/gcc -dumpversion) && [ "${version%%.*}" -lt 16 ] || skip "/usr/bin/gcc is not an older compiler"
  run cmake -S "$ROOT" -B "$BATS_TEST_TMPDIR/build" -G Ninja -DCMAKE_C_COMPILER=/usr/bin/gcc
  same 1 "$status" "exit code ($output)"
  matches "*needs GCC 16 or Clang 22, or newer, but /usr/bin/gcc is GNU $version*" "$(tr -s ' \n' ' ' <<<"$output")"
}

@test "a build of the library alone with a compiler that lacks C23 says what to install" {
  [ -x /usr/bin/gcc ] && ! /usr/bin/gcc -std=c23 -x c -E /dev/null >/dev/null 2>&1 || skip "/usr/bin/gcc knows C23"
  run -1 cmake -S "$ROOT/client" -B "$BATS_TEST_TMPDIR/build" -G Ninja -DCMAKE_C_COMPILER=/usr/bin/gcc
  matches "*/usr/bin/gcc cannot compile*needs a C23 compiler such as GCC 16*" "$(tr -s ' \n' ' ' <<<"$output")"
}

@test "the quickstart with an old CMake says only what to install" {
  mkdir "$BATS_TEST_TMPDIR/old"
  printf '#!/bin/sh\necho cmake version 3.25.1\n' >"$BATS_TEST_TMPDIR/old/cmake"
  chmod +x "$BATS_TEST_TMPDIR/old/cmake"
  run -1 env -u MAITRED_BIN PATH="$BATS_TEST_TMPDIR/old:$PATH" "$ROOT/scripts/quickstart" --dir "$BATS_TEST_TMPDIR/cluster"
  same "error: install CMake 4.4 or newer (found: 3.25.1)" "$output"
}

@test "a tool that is too old or missing is refused with the version to install" {
  local installed
  installed=$(cmake --version | grep -m 1 -oE '[0-9.]+$')
  run -0 need_version CMake cmake "$installed"
  run -1 need_version CMake cmake 100.1
  same "error: install CMake 100.1 or newer (found: $installed)" "$output"
  run -1 need_version CMake "$BATS_TEST_TMPDIR/none" 4.4
  same "error: install CMake 4.4 or newer (found: none)" "$output"
}

@test "a number out of its bounds is refused with the option, the bounds and the value, and the help says the bounds" {
  none=$BATS_TEST_TMPDIR/none
  while read -r script option value low high; do
    # shellcheck disable=SC2086
    run "$ROOT/"${script//+/ } "$option" "$value" --bin "$none"
    same 2 "$status" "exit code of $script $option $value ($output)"
    matches "*error: $option must be a number from $low to $high, not '$value'; see *--help*" "$output"
    # shellcheck disable=SC2086
    run "$ROOT/"${script//+/ } --help
    matches "*$low to $high*" "$output"
  done <<'TEXT'
scripts/cluster+up --nodes 100 1 99
scripts/wedding --students 1001 1 1000
scripts/cluster+up --port 65001 1 65000
scripts/cluster+up --shards 0 1 4096
scripts/bench --seconds 0 1 86400
scripts/bench --rounds 0 1 1000
scripts/bench --nodes soon 1 99
scripts/failpoints --rounds 0 1 100000
scripts/chaos+smoke --seconds 1 5 86400
scripts/chaos+smoke --seed 01 0 999999999999999999
scripts/chaos+smoke --nodes 99 1 9
scripts/chaos+away --clients 0 1 256
scripts/chaos+grow --clients 0 1 256
scripts/chaos+power --flush-ms 0 1 3600000
scripts/chaos+hostile --rate 100000 1 99999
test/chaos/campaign --seconds 1 5 86400
test/chaos/damage --seed 9999999999999999999999 0 999999999
test/chaos/failover_table --kills 0 1 10000
test/chaos/fault_sweep --step 0 1 999999999999999999
test/chaos/upgrade --clients 257 1 256
TEXT
}

@test "chaos run and failover: the same of their numbers, and no more replicas than nodes" {
  while read -r command option value low high; do
    run "$ROOT/scripts/chaos" "$command" "$option" "$value" --bin "$BIN"
    same 2 "$status" "exit code of $command $option $value ($output)"
    matches "*error: $option must be a number from $low to $high, not '$value'; see scripts/chaos --help*" "$output"
    run "$ROOT/scripts/chaos" "$command" --help
    matches "*$option $low to ${high%% *}*" "$output"
  done <<'TEXT'
run --seconds 1 5 86400
run --nodes 99 1 9
run --clients 0 1 256
run --seed x 0 18446744073709551615
run --seed -1 0 18446744073709551615
run --shards 4097 1 4096
run --replication 8 1 7
failover --kills 0 1 10000
TEXT
  run "$ROOT/scripts/chaos" run --replication 7 --nodes 3 --bin "$BIN"
  same 2 "$status" "exit code of seven replicas on three nodes ($output)"
  matches "*--replication must be a number from 1 to 3 (--nodes), not '7'*" "$output"
}

@test "chaos replay: what could not be judged is no history or incomplete, never fine" {
  replay() { run --separate-stderr "$ROOT/scripts/chaos" replay "$@" --bin "$BIN"; }
  history=$BATS_TEST_TMPDIR/history.jsonl
  head='{"t":1,"type":"info","f":"run","version":1,"seed":7}'
  offer='{"t":2,"type":"info","f":"offer","offer":"h","first":0,"last":9,"capacity":1}'
  book='{"t":3,"c":1,"op":1,"type":"invoke","f":"book","id":"i","res":"a","mode":"book","cust":"k","items":[["h",4,1,1]]}
{"t":4,"c":1,"op":1,"type":"ok","state":"confirmed","version":1}'
  final='{"t":5,"type":"info","f":"final"}'
  for text in '' "$head" "$offer"$'\n'"$book" "$head"$'\n'"$offer"$'\n'"$final"; do
    printf '%s' "${text:+$text$'\n'}" >"$history"
    replay "$history"
    same 2 "$status" "exit code of '$text' ($output $stderr)"
    matches '*no history*give the history.jsonl*' "$stderr"
  done
  printf '%s\n' "$head" "$offer" "$book" >"$history"
  replay "$history" --json
  same 1 "$status" "exit code without final reads"
  same incomplete "$(printf '%s' "$output" | json verdict)" "verdict without final reads"
  matches '*INCOMPLETE*--part*' "$stderr"
  replay "$history" --json --part
  same 0 "$status" "exit code of a part"
  printf '%s\n' "$final" >>"$history"
  replay "$history" --json
  same 0 "$status" "exit code of a whole history"
  same fine "$(printf '%s' "$output" | json verdict)" "verdict of a whole history"
}

@test "chaos replay without a history is a usage error before anything is built" {
  for words in '' '--json' '--limit-s 5' "$BATS_TEST_TMPDIR/none.jsonl"; do
    # shellcheck disable=SC2086
    run "$ROOT/scripts/chaos" replay $words --bin "$BATS_TEST_TMPDIR/build"
    same 2 "$status" "exit code of '$words' ($output)"
    matches '*history*' "$output"
    [ ! -e "$BATS_TEST_TMPDIR/build" ]
  done
}

@test "the simulators refuse what is no number within its bounds, and read it as no other one" {
  sim=$BIN/test/sim/maitred_sim simulate="$BIN/test/sim/maitred_simulate --simulator $BIN/test/sim/maitred_sim --quiet"
  for words in "$sim --draw --seed x" "$sim --draw --seed 7x" "$sim --draw --seed -1" "$sim --draw --seed 99999999999999999999" \
    "$sim --draw --seeds 0" "$sim --draw --duration 0" "$sim --draw --families 999999999999" "$sim --draw --families 20000000000" \
    "$sim --draw --families 0x7" "$simulate --seeds 99999999999999999999" "$simulate --seeds 1 --from x" "$simulate --seeds 1 --jobs 257" \
    "$simulate --minutes 99999999" "$ROOT/scripts/simulate --seeds 1 --jobs 0" "$BIN/test/sim/maitred_sim_gossip --seed x"; do
    # shellcheck disable=SC2086
    run $words
    same 2 "$status" "exit code of $words ($output)"
    words=${words##* --} # the option and its value
    matches "*error: --${words% *} must be a * from * to *, not '${words##* }'*" "$output"
  done
  run "$sim" --draw --seed 7 --families 7fffffffff
  same 0 "$status" "exit code with every family"
  same 7fffffffff "$(printf '%s' "$output" | json families)" "families"
}

# bats test_tags=long
@test "an interrupted simulation sums up what it did and says where to go on" {
  "$BIN/test/sim/maitred_simulate" --simulator "$BIN/test/sim/maitred_sim" --seeds 1000 --jobs 1 --json \
    >"$BATS_TEST_TMPDIR/summary" 3>&- 4>&- &
  pid=$!
  until_true 20 pgrep -P "$pid" # seeds are under way
  kill -INT "$pid"
  status=0
  wait "$pid" || status=$?
  same 130 "$status" "exit code"
  seeds=$("$BIN/tools/json" seeds <"$BATS_TEST_TMPDIR/summary")
  [ "$seeds" -gt 0 ]
  same $((seeds + 1)) "$("$BIN/tools/json" next_seed <"$BATS_TEST_TMPDIR/summary")" "the seed to go on with"
}

@test "cluster: up does not take another cluster's node for its own" {
  local other=$BATS_TEST_TMPDIR/other
  cluster_new 1
  CLUSTER=$other run -1 cluster up --nodes 3 --shards 4 --port "$PORT"
  matches '*in use by another process*node 1 ended at its start*' "$output"
  CLUSTER=$other cluster down --purge
  cluster_end
}

@test "cluster: up does not take another gateway for its own" {
  cluster_new 1 --gateway
  mv "$CLUSTER"/{gateway,other}.pid
  run -1 cluster up --gateway
  matches '*the gateway ended at its start*' "$output"
  mv "$CLUSTER"/{other,gateway}.pid
  cluster_end
}

@test "cluster: remembers the build that it runs, and takes its folder with a trailing slash" {
  cluster_new 1
  run env -u MAITRED_BIN "$ROOT/scripts/cluster" env --dir "$CLUSTER"
  same 0 "$status" "exit code ($output)"
  matches "*PATH=$BIN:*" "$output"
  run "$ROOT/scripts/cluster" status --dir "$CLUSTER/"
  matches '*running*' "$output"
  cluster_end
}
