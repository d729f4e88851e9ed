#!/usr/bin/env bats
# The files that the packages are made of. packages.bats builds the packages and runs them in a bare Debian.
load helpers

@test "each service's component installs its systemd unit and the program that the unit starts" {
  local component unit program
  for component in node gateway worker; do
    DESTDIR=$BATS_TEST_TMPDIR/$component cmake --install "$BIN" --prefix /usr --component "$component"
    unit=$(echo "$BATS_TEST_TMPDIR/$component"/usr/lib/systemd/system/*.service)
    program=$(sed -nE 's/^ExecStart=([^ ]+).*/\1/p' "$unit")
    LD_LIBRARY_PATH=$BIN/client/src run "$BATS_TEST_TMPDIR/$component/usr/bin/$program" --version
    same 0 "$status" "exit code of $program ($output)"
    same "$("$BIN/$program" --version)" "$output" "version of $program"
  done
}

@test "the installed programs and the library are hardened" {
  ! sanitized || skip "a sanitizer takes the place of the hardening"
  local component
  for component in node gateway worker tools library; do
    DESTDIR=$BATS_TEST_TMPDIR cmake --install "$BIN" --prefix /usr --component "$component"
  done
  hardened "$BATS_TEST_TMPDIR"/usr/bin/{maitred,maitre,maitre-gateway,maitre-worker} "$BATS_TEST_TMPDIR"/usr/lib/libmaitre.so.1
}

@test "the symbols file of libmaitre1 has every function" {
  local file=$BIN/libmaitre1/symbols
  same "$(nm -D --defined-only "$BIN/client/src/libmaitre.so" | awk '$2 == "T" {sub(/@@/, "@"); print $3}' | LC_ALL=C sort)" \
    "$(awk '/^ maitre_/ {print $1}' "$file" | LC_ALL=C sort)"
}
