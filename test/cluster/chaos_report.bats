#!/usr/bin/env bats
# shellcheck disable=SC2154 # $stderr is set by run --separate-stderr
# chaos_report on folders whose figures are known. chaos_run.bats and chaos_simulate.bats check reports of whole runs.
load helpers

setup() {
  cd "$BATS_TEST_TMPDIR" || return 1
  mkdir run
}

# history BOOKINGS STEP_MS [TWICE]: from 1 s on, a slot is booked in each step, with a latency of 2 ms. The booking with
# the number TWICE gets slot 5 again.
history() {
  awk -v count="$1" -v step="$2" -v twice="${3:--1}" 'BEGIN {
    print "{\"t\":1,\"type\":\"info\",\"f\":\"run\",\"version\":1,\"seed\":7}"
    printf "{\"t\":2,\"type\":\"info\",\"f\":\"offer\",\"offer\":\"h<i>\",\"first\":0,\"last\":%d,\"capacity\":1}\n", count
    for (i = 0; i < count; i++) {
      printf "{\"t\":%d000000,\"c\":1,\"op\":%d,\"type\":\"invoke\",\"f\":\"book\",\"id\":\"q%d\",", 1000 + i * step, i, i
      printf "\"res\":\"r%d\",\"mode\":\"book\",\"cust\":\"k\",\"items\":[[\"h<i>\",%d,1,1]]}\n", i, i == twice ? 5 : i
      printf "{\"t\":%d000000,\"c\":1,\"op\":%d,\"type\":\"ok\",\"state\":\"confirmed\",\"version\":1}\n", 1002 + i * step, i
    }
    printf "{\"t\":%d000000,\"type\":\"info\",\"f\":\"final\"}\n", 1000 + count * step
  }' >run/history.jsonl
}

# note MS EVENT FAULT WHAT [LINE]
note() {
  printf '{"t":%s000000,"event":"%s","fault":"%s","what":"%s","line":%s}\n' "$1" "$2" "$3" "$4" "${5:-0}" >>run/nemesis.jsonl
}

leader() { printf '{"t":%s000000,"shard":%s,"leader":%s,"term":1}\n' "$@" >>run/leaders.jsonl; }

# Ten seconds, with two kills that overlap.
ordinary_run() {
  history 1000 10 "$@"
  note 1000 zero run start
  note 3000 begin kill 'kill 1' 4
  note 3500 begin kill 'kill 2' 5
  note 4000 end kill '' 4
  note 6500 end kill '' 5
  note 11000 heal run healed
  leader 900 0 3
  leader 900 1 1
  leader 3000 1 0
  leader 3040 1 2
}

report() {
  run --separate-stderr "$BIN/test/chaos/chaos_report" run
  same 0 "$status" "exit status ($stderr)"
}

has() { sed 's/&nbsp;/ /g' run/report.html | grep -F -- "$1" >/dev/null || { echo "the report lacks: $1" >&2; return 1; }; }
lacks() { ! grep -aF -- "$1" run/report.html; }

@test "a run that passed: figures, faults and leaders" {
  ordinary_run
  report
  same '' "$stderr"
  has '<strong>Passed</strong>'
  has '1,000 calls: 1,000 succeeded, 0 refused, 0 failed, 0 with an unknown outcome. Latency: median 2 ms, p99 2 ms'
  has '<td>1<td>2.000 s<td>1 s<td>kill 1'
  has '<td>2<td>2.500 s<td>3 s<td>kill 2'
  has '<path class="shade" d="M120 0h211v130H120z"/>' # from 2 s to 5.5 s of 10 s, in 600 columns
  has '<path class=ok d="M0 130V43.3H6.0V43.3H12.0'   # 100 calls a second, on a scale of 150
  has '<path class="none" d="M120 17h3v15H120z"/>'
  has '<td>2.000 s<td>1<td>node 1 is gone: no leader for 40 ms'
  lacks 'Only '
  run -1 grep -aiE '<script|src=|url\(|href=[^#]|@import' run/report.html
}

@test "a violation: the contradicting operations, their neighbours and the faults of that time" {
  ordinary_run 500
  report
  has '<strong>Failed</strong>'
  has 'Violation 1: slot 5 of h&#60;i&#62; given twice'
  has '<li class=evidence>0.050000 to 0.052000 s (line 13): client 1 books slot 5'
  has '<li class=evidence>5.000000 to 5.002000 s (line 1003): client 1 books slot 5'
  has '<line class=finding x1="50.02%"'
  has '<li>Fault 2, from 2.500 s: kill 2'
  lacks '<li>Fault 1,'
}

@test "expectations and the user's command; the user's text stays text" {
  ordinary_run
  evil='<img src=x onerror=alert(1)>'
  note 7000 begin "$evil" "$evil \\\"q\\\" \\u001b" 6
  note 7100 broken run "$evil"
  {
    printf '{"result":"failed","scenario":"%s","seed":18446744073709551615,"nodes":3,"shards":1,"command":"x",' "$evil"
    printf '"providers":[{"name":"%s Café","shard":1}],"expectations":[' "$evil"
    printf '{"line":9,"text":"no gap","result":"failed","detail":"%s","from":2000000000,"to":3000000000},' "$evil"
    printf '{"line":10,"text":"%s","result":"unchecked","detail":"why"}]}\n' "$evil"
  } >run/result.json
  printf '{"t":%s000000,"latency_us":%s,"status":"%s","maybe_applied":%s}\n' 2000 1000 OK false 2100 900000 NOT_FOUND false \
    2200 5 UNAVAILABLE false 2300 5 UNAVAILABLE true >run/calls.jsonl
  printf '%s\n' "$evil" >run/scenario.chaos
  printf '</pre>%s\0\377after\n' "$evil" >run/command.log
  report
  lacks '<img'
  iconv -f UTF-8 -t UTF-8 run/report.html >/dev/null
  has '&#62; &#34;q&#34; &#xfffd;'
  has '&#xfffd;&#xfffd;after'
  has 'Café</b> is on shard 1.'
  has 'seed 18446744073709551615'
  has '<b>failed</b><td>Line 9: no gap'
  has '<b>not checked</b><td>Line 10: '
  has '<b>failed</b><td>At 6.100 s: '
  has '<line class=finding x1="20.00%"'
  has '4 calls: 1 succeeded, 1 refused, 1 failed, 1 with an unknown outcome. Latency: median 1 ms, p99 900 ms'
}

@test "a day with many faults and shards stays small, and says what it omits" {
  history 20000 4320
  note 1000 zero run start
  awk 'BEGIN {for (i = 0; i < 20000; i++)
    printf "{\"t\":%d000000000,\"event\":\"%s\",\"fault\":\"f%d\",\"what\":\"w\"}\n", 2 + i * 4, i % 2 ? "end" : "begin", i / 2 % 21}' \
    >>run/nemesis.jsonl
  note 86401000 heal run healed
  awk 'BEGIN {for (i = 0; i < 80000; i++) printf "{\"t\":%d000000000,\"shard\":%d,\"leader\":%d}\n", i + 1, i % 100, 1 + i % 7}' \
    >run/leaders.jsonl
  seq 100000 >run/command.log
  report
  has '<strong>Passed</strong>'
  has 'Only 100 of 10,000 faults are shown'
  has 'Only 33 of 100 shards are shown'
  has 'Only 100 of 79,900 changes are shown'
  has 'This is the end of <code>command.log</code>, which has 588,895 bytes.'
  [ "$(wc -c <run/report.html)" -lt 600000 ]
}

# partial COMMAND MESSAGE: after the command has spoiled an ordinary run, the report says so and does not pass it.
partial() {
  rm -rf run/*
  ordinary_run
  (cd run && eval "$1")
  report
  matches "*partial. *$2*" "$stderr"
  has '<strong>This report is partial</strong>'
  has "$2"
  has '<strong>Inconclusive</strong>'
}

@test "corrupt, short and missing files give a report that is marked as partial" {
  partial 'sed -i 403s/invoke/xyz/ history.jsonl' 'history.jsonl is corrupt at line 403'
  has '200 calls: 200 succeeded'
  partial 'truncate -s -5 history.jsonl' 'history.jsonl ends within a line'
  partial "sed -i '\$d' history.jsonl" 'history.jsonl ends before the final reads'
  partial ': >history.jsonl' 'history.jsonl cannot be checked: it is empty'
  partial 'rm history.jsonl' 'There is no history.jsonl'
  partial 'rm nemesis.jsonl' 'There is no nemesis.jsonl'
  partial "sed -i '\$d' nemesis.jsonl" 'nemesis.jsonl ends before the faults were healed'
  partial 'sed -i 2s/}// nemesis.jsonl' 'Line 2 of nemesis.jsonl is corrupt'
  partial "sed -i 's/\"shard\":1/\"shard\":99999/' leaders.jsonl" '3 lines of leaders.jsonl are corrupt'
  partial 'mkdir calls.jsonl' 'calls.jsonl cannot be read'
  partial 'echo "duration 1s" >scenario.chaos' 'There is no valid result.json'
  partial 'echo "{\"result\":\"pass" >result.json' 'There is no valid result.json'
}

@test "another folder, or one that cannot be written, is an error" {
  run -2 "$BIN/test/chaos/chaos_report" run
  same 'error: run has no nemesis.jsonl or history.jsonl; give the folder of a chaos run' "$output"
  same '' "$(ls run)"
  run -2 "$BIN/test/chaos/chaos_report" missing
  matches 'error: missing is not a folder*' "$output"
  ordinary_run
  mkdir run/report.html
  run -1 "$BIN/test/chaos/chaos_report" run
  matches 'error: run/report.html cannot be written: *' "$output"
}

# bats test_tags=long
@test "in a browser, a report fits a phone and a desktop, loads nothing, and passes axe-core" {
  ordinary_run 500
  report
  npm_tools "$BIN"
  BIN=$BIN node "$BATS_TEST_DIRNAME/chaos_report.mjs" "$PWD/run/report.html" 3>&-
}
