#!/usr/bin/env bats
# A node that is down for clients: as if its machine were off, while it goes on voting. It comes back by a word, in time, or by a start.
load helpers

setup_file() {
  cluster_new 3
  OFFER=$(new_offer "$(new_provider)")
  export OFFER
}
teardown_file() { cluster_end; }
teardown() {
  load_abort
  maitre node up 2 >/dev/null || true
  show_logs
}

answers() { maitre node health --node 2 --timeout 1000; }
deaf() { ! answers; }
leads() { ask nodes.1.leads cluster members --node 1; }
leads_nothing() { [ "$(leads)" = 0 ]; }
leads_again() { [ "$(leads)" -gt 0 ]; }

@test "down: clients get no answer there, the others go on, and no request fails" {
  load_begin 8
  same 60000 "$(ask for_ms node down 2)" "the lease without --for"
  until_true 10 deaf
  until_true 10 leads_nothing
  goes_on 200
  deaf
  same alive "$(ask nodes.1.state cluster members --node 1)" "what gossip says of it"
  maitre node up 2
  until_true 10 answers
  until_true 20 leads_again
  goes_on 200
  load_ends_well
  verified 400
}

@test "down: it goes on voting, so that another node may die" {
  maitre node down 2 --for 10m
  until_true 10 deaf
  cluster kill 3
  until_true 20 maitre reserve create "$OFFER:7" --node 1
  cluster start 3
  healthy_but_2() { maitre cluster status --node 1 && maitre cluster status --node 3; }
  until_true 20 healthy_but_2
}

@test "down: the lease ends by itself, and with a start" {
  maitre node down 2 --for 8s --node 2 # much longer than a probe, which must begin and end within it
  until_true 10 deaf
  until_true 10 answers
  maitre node down 2 --for 1h
  until_true 10 deaf
  cluster kill 2
  cluster start 2
  until_true 20 answers
}

@test "down: a business means the node that leads it" {
  new_provider hotel Seaview >/dev/null
  takes_the_leader() { # which can change between the two calls
    local leader node
    leader=$(ask leader cluster where --id Seaview) && node=$(ask node node down Seaview) &&
      maitre node up "$node" && [ "$node" = "$leader" ]
  }
  until_true 2 takes_the_leader
  run -2 maitre node down Seaveiw
  matches '*no provider Seaveiw*' "$output"
  healthy
}

@test "down: what is refused" {
  refused 2 NO_SUCH_NODE node down 7
  refused 7 NOT_ALLOWED node down 2 --token "$(user_token someone@example.org)"
  local words
  for words in "" "2x" "2 --for 2" "2 --for 2h" "2 --for" "2 3"; do
    # shellcheck disable=SC2086
    run maitre node down $words
    same 2 "$status" "exit code of node down $words"
  done
  answers
}
