#!/usr/bin/env bats
# Programs on libmaitre and a real cluster: the examples, and the programs of the last release.
load helpers

requirements() { ! sanitized || skip "a user's program has no sanitizers"; }
setup_file() {
  ! would_skip requirements || return 0
  export prefix=$BATS_FILE_TMPDIR/installed
  cmake --install "$BIN" --component development --prefix "$prefix" >/dev/null && cluster_new 3
}
teardown_file() { cluster_end; }
setup() {
  requirements
  cd "$BATS_TEST_TMPDIR" && export LD_LIBRARY_PATH=$BIN/client/src
}
teardown() { show_logs; }

# books PROGRAM: the wedding finds a day, the restaurant serves.
books() {
  local said
  said=$("$1") || { echo "$1: $said"; return 1; }
  case $1 in
    *wedding*) matches '*confirmed: ????????????????????????????????' "$said" ;;
    *) matches '8 parties have a table, 2 do not*two soups: *13.00*served: *' "$said" ;;
  esac
}

# compile NAME [SOURCE]: builds a program from the installed headers.
compile() {
  cc -std=c99 -D_POSIX_C_SOURCE=200809L -Wall -Wextra -Werror -I"$prefix/include" "${2:-$1.c}" -L"$LD_LIBRARY_PATH" -lmaitre -o "$1"
}
# shown PAGE HEADING NAME: builds the program that the manual shows there.
shown() { block "client/manual/developers/$1" "$2" c >"$3.c" && compile "$3"; }

@test "the examples" {
  local example
  for example in wedding restaurant; do
    compile $example "$ROOT/client/examples/$example.c"
    books ./$example
  done
}

@test "ids, fields, options, retries, feeds and callbacks" {
  "$BIN/maitre" sandbox -- library_api 3>&-
}

@test "the manual's search, quote and booking have 20 lines, and book once although an answer is lost" {
  block client/manual/developers/c.md "Search, quote and book" c >excerpt
  [[ $(cat "$ROOT/client/examples/book.c") == *"$(cat excerpt)"* ]]
  [ "$(grep -cvx '[{}]' excerpt)" -le 20 ]
  compile book "$ROOT/client/examples/book.c"
  local book
  book="./book $(date -d '+7 days' +%F) $(date -d '+9 days' +%F)"
  PATH=$BIN:$PATH run -1 "$BIN/maitre" sandbox -- sh -c \
    "maitre sandbox add-hotel Inn --rooms 2 && maitre sandbox lose-answer && $book && $book && $book" 3>&-
  matches $'*confirmed: GBP 180.00\nconfirmed: GBP 180.00\nnothing is free' "$output"
}

@test "the manual's job is booked once although its program is killed, also days later" {
  block client/manual/developers/c.md "Booking exactly once across a crash" c >excerpt
  [[ $(cat "$ROOT/client/examples/exactly_once.c") == *"$(cat excerpt)"* ]]
  compile exactly_once "$ROOT/client/examples/exactly_once.c"
  cat >runs <<'END'
maitre sandbox add-hotel Inn --rooms 9 >/dev/null
job="./exactly_once shop/1042 $(date +%s000) $(maitre catalog list --json | jq -r '.offers[0].offer') $(date -d '+9 days' +%F)"
(ulimit -c 0 -f 0; MAITRE_TRACE_FILE=trace exec $job) || echo killed # by SIGXFSZ, as the reply is traced
maitre reserve list --all --json | jq -r '"booked " + .reservations[].reservation'
$job
maitre sandbox advance 3d >/dev/null
MAITRE_TRACE_FILE=trace $job
maitre reserve list --all --json | jq '.reservations | length'
END
  PATH=$BIN:$PATH "$BIN/maitre" sandbox -- bash -e runs 3>&- >said
  matches '1 killed 3 booked ???????????????????????????????? 1 1' "$(uniq -c said | xargs)"
  grep -q REQUEST_TOO_OLD trace
}

# night_with NAME FIELD: writes NAME.c, the manual's first program with this field in its request.
night_with() {
  block client/manual/developers/c.md "A booking in ten minutes" c |
    sed "s/Lakeside/$1/; s/.items_count = 1/&, $2/" >"$1.c"
}

@test "a note without its length gets a warning only where the program asks for it" {
  night_with Noted '.note.data = getenv ("PATH")'
  compile Noted
  matches 'confirmed: *' "$(./Noted 2>&1)"
  sed -i 's/maitre_new (/maitre_new_with_warnings (stderr, /' Noted.c
  compile Noted
  matches 'libmaitre: warning: note of * maitre_text *' "$(./Noted 2>&1 >/dev/null)"
}

@test "a string literal as a note is refused" {
  night_with Literal '.note.data = "Nut allergy"'
  compile Literal
  run -1 ./Literal
  matches '*note of * has a text but no length*' "$output"
  cc -I"$prefix/include" Literal.c "$prefix"/lib*/libmaitre.a -lzmq -lcbor -o Literal
  run -1 ./Literal
}

@test "the library can be loaded with dlopen" {
  run -0 python3 -c 'import ctypes; print(ctypes.CDLL("libmaitre.so.1").maitre_version_number())'
  [ "$output" -ge 6000 ]
  [[ $(readelf --dynamic "$LD_LIBRARY_PATH/libmaitre.so.1") != *STATIC_TLS* ]] # it would fail in some programs
}

@test "maitre_new is a function, and the library tells its version" {
  cat >wrapped.c <<'END'
#include <maitre.h>
enum maitre_status __wrap_maitre_new (const struct maitre_options *o, struct maitre **m, struct maitre_error *e)
{
    return o || !m || e ? MAITRE_INTERNAL : MAITRE_DATA_LOSS;
}
static struct {
    enum maitre_status (*maitre_new) (const struct maitre_options *, struct maitre **, struct maitre_error *);
} table = {maitre_new};
int main (void)
{
    struct maitre *client;
    printf ("maitre %s\n", maitre_version ());
    return table.maitre_new (NULL, &client, NULL) != MAITRE_DATA_LOSS ||
           maitre_new (NULL, &client, NULL) != MAITRE_DATA_LOSS || maitre_version_number () != MAITRE_HEADER_VERSION;
}
END
  cc -I"$prefix/include" wrapped.c -Wl,--wrap=maitre_new -L"$LD_LIBRARY_PATH" -lmaitre -o wrapped
  run -0 ./wrapped
  same "$("$BIN/maitre" --version)" "$output"
}

@test "the manual's monitor prints connections and calls, and stops on a signal" {
  shown monitoring.md Example monitor
  ./monitor "$(new_provider hotel Watched)" >said 2>&1 3>&- &
  local pid=$!
  until_true 20 grep -q '^events.Read: OK at node' said || { kill -KILL $pid; false; }
  kill -TERM $pid
  wait $pid
  matches '*info: connected to node*1 of 3 nodes*' "$(cat said)"
}

@test "a silent name server stops no other connection, and a changed address is followed" {
  unshare -nm true || skip "no namespaces here"
  compile names "$ROOT/test/cluster/tools/library_names.c"
  : >hosts
  printf 'nameserver 127.0.0.1\noptions timeout:30 attempts:5\n' >resolv.conf
  cat >named <<'END'
sed -E 's|^node (.) tcp://[^:]*|node \1 tcp://n\1.test|' "$MAITRE_CLUSTER" >"$MAITRE_CLUSTER.named"
MAITRE_CLUSTER=$MAITRE_CLUSTER.named timeout 60 ./names
END
  unshare -nm sh -c 'ip link set lo up && mount --bind hosts /etc/hosts && mount --bind resolv.conf /etc/resolv.conf && exec "$@"' \
    sh "$BIN/maitre" sandbox -- sh named 3>&-
}

@test "a waiting guest is shown as waiting: in a reply, in the feed and by the command line" {
  local hotel
  compile waiting "$ROOT/client/examples/waiting.c"
  same $'Ann Daly: it costs GBP 240.00\nAnn Daly: confirmed\nBen Okri: waiting, number 1 on the list' "$(./waiting)"
  hotel=$(ask provider.provider catalog get "Pinewood Lodge")
  shown library.md Events follow
  sed -i 's/feed, 2000/feed, event_count++ < 2 ? 60000 : 0/; s/^int main/static int event_count;\n&/' follow.c # no waiting for a time
  compile follow
  same $'reservation confirmed\nreservation waiting' "$(./follow "$hotel")"
  local watch=(maitre events watch --provider "$hotel" --kinds reservation --from oldest --limit 2)
  matches '*reservation ?????? confirmed*reservation ?????? waiting*' "$("${watch[@]}")"
  same "released waiting" "$("${watch[@]}" --json | jq -rs '.[1] | "\(.reservation_state) \(.reservation_stage)"')"
}

@test "the programs of the manual, with free rooms under a quota" {
  local hotel quota room today=$(($(date +%s) / 86400))
  shown c.md "A booking in ten minutes" night
  matches 'confirmed: three nights from 2???-??-?? for GBP 270.00' "$(./night)"

  hotel=$(new_provider hotel Shared)
  local nights=(--bucket-kind night --first $((today - 1)) --last $((today + 30)))
  quota=$(new_offer "$hotel" --kind quota --name Floor --capacity 3 "${nights[@]}")
  new_offer "$hotel" --kind room --name Twin --capacity 5 --quota "$quota" "${nights[@]}"
  room=$(new_offer "$hotel" --kind room --name Single --capacity 5 --quota "$quota" "${nights[@]}")
  maitre reserve create "$room:$(date -ud @$(((today + 3) * 86400)) +%F)"
  shown library.md "The full API" week
  same "1 6" "$(./week | grep -c 'Twin: 2 free') $(./week | grep -c 'Twin: 3 free')"

  shown library.md "Cluster calls" nodes
  same 3 "$(./nodes | grep -c '^node [123] is alive and leads [0-9]* shards$')"
  shown library.md "All events under one cursor" changes
  ./changes >all
  grep -qx 'reservation changed' all
  new_provider hotel Later
  matches '*provider changed*' "$(./changes "$(tail -n 1 all)")"
}

@test "the manual's program starts a conversation, and writes in it again" {
  user_token hana >/dev/null
  shown library.md Messages hello
  same Hello "$(./hello hana Hello)"
  same $'Hello\nAgain' "$(./hello hana Again)"
}

@test "the manual quotes the examples exactly, and they do not use the sample town's names" {
  local nth name manual=("$ROOT"/client/manual/developers/{c,library}.md) example=$ROOT/client/examples/restaurant.c
  for nth in 1 2; do
    block client/manual/developers/library.md "Event loops" c $nth >excerpt
    [[ $(cat "$example") == *"$(cat excerpt)"* ]]
  done
  awk '/^```/ { inside = $0 == "```c"; next } inside' "${manual[@]}" | cat - "$ROOT"/client/examples/*.c >code
  for name in Lakeside "Orchard Hall" "The Swing Five" "Chez Maitre" "Pinewood Lodge"; do
    grep -qF "\"$name\"" code
    run -1 grep -rF "$name" "$ROOT"/scripts/{sample,quickstart}
  done
}

# examples_run: runs the examples in this folder in a new sandbox of today's programs.
examples_run() {
  local day
  day=$(date -d '+7 days' +%F)
  cat >runs <<END
maitre sandbox add-hotel Inn --rooms 2 >/dev/null
./book $day $(date -d '+9 days' +%F)
./exactly_once shop/1042 $(date +%s000) \$(maitre catalog list --json | jq -r '.offers[0].offer') $day
./waiting
./wedding
./restaurant
END
  PATH=$BIN:$PATH run -0 "$BIN/maitre" sandbox -- bash -e runs 3>&-
  matches $'confirmed: GBP 180.00\nbooked *Ben Okri: waiting, number 1*confirmed: *8 parties have a table*served: *' \
    "$output"
}

@test "the examples of the last release compile unchanged with today's headers, and run" {
  local example
  mkdir old && tar -C old -xf "$ROOT/test/compat/$LAST_RELEASE/client.tar.xz"
  cp old/*.c . # away from their headers
  for example in *.c; do compile "${example%.c}"; done
  examples_run
}

# bats test_tags=long
@test "the compiled examples of the last release run with its library against today's cluster" {
  local example old=${MAITRED_OLD_BIN:-}
  if [ -z "$old" ]; then
    build_release "$LAST_RELEASE" maitre
    old=$RELEASE_BIN
  fi
  tar -xf "$ROOT/test/compat/$LAST_RELEASE/client.tar.xz"
  unset LD_LIBRARY_PATH
  for example in *.c; do
    cc -D_POSIX_C_SOURCE=200809L -I. "$example" -L"$old/client/src" -lmaitre -Wl,-rpath,"$old/client/src" \
      -o "${example%.c}"
    matches "*=> $old/client/src/libmaitre.so.*" "$(ldd "${example%.c}")"
  done
  examples_run
}
