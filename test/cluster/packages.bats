#!/usr/bin/env bats
# The Debian packages, in a bare Debian that has nothing else: a cluster by the commands of their units, a booking, the web site.
# The network is a namespace of the test's own, so the ports are those of the manual.
# bats file_tags=long
load helpers

setup_file() {
  [ "$(id -u)" = 0 ] || skip "a bare Debian needs root"
  grep -q 'MAITRED_SANITIZE:.*=.' "$BIN/CMakeCache.txt" && skip "a bare Debian has no sanitizers"
  packages_need mmdebstrap iproute2 dpkg-dev file systemd
  BARE=$BATS_FILE_TMPDIR/bare
  export BARE
  rm -rf "$BIN/packages"
  (cd "$BIN" && cpack) >"$BATS_FILE_TMPDIR/cpack.log" 2>&1 || { tail "$BATS_FILE_TMPDIR/cpack.log"; return 1; }
  mmdebstrap --quiet --variant=apt --mode=root --skip=cleanup/apt/lists --dpkgopt=force-unsafe-io bookworm "$BARE" 2>"$BATS_FILE_TMPDIR/bare.log" ||
    { tail "$BATS_FILE_TMPDIR/bare.log"; return 1; }
  cp "$BIN"/packages/*.deb "$BARE/root/"
  in_bare sh -c 'apt-get install -y -q --no-install-recommends /root/*.deb' >"$BATS_FILE_TMPDIR/install.log" 2>&1 ||
    { tail "$BATS_FILE_TMPDIR/install.log"; return 1; }
}

in_bare() { DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 unshare --mount --pid --fork --kill-child --mount-proc="$BARE/proc" chroot "$BARE" "$@"; }
# What a unit starts, as its user would see it.
command_of() { sed -n 's/^ExecStart=//p' "$BARE/usr/lib/systemd/system/$1" | sed "s/%i/${2:-}/; s/ \$OPTIONS//; s#\${CREDENTIALS_DIRECTORY}#/etc/maitred#"; }

@test "a cluster, a booking and the web site, from the packages alone" {
  cat >"$BARE/root/evening" <<TEXT
set -eu
runuser -u maitred -- maitred create-cluster --dir /etc/maitred --data /var/lib/maitred --shards 8
for n in 1 2 3; do runuser -u maitred -- $(command_of maitred@.service "\$n") & done 2>/dev/null
$(command_of maitre-gateway.service) 2>/dev/null &
export MAITRE_CLUSTER=/etc/maitred/cluster.client MAITRE_TOKEN=\$(cat /etc/maitred/admin.token)
for try in \$(seq 600); do maitre cluster status >/dev/null 2>&1 && break; sleep 0.1; done
maitre catalog put-provider hotel Bellevue --zone Europe/London
maitre catalog put-offer Bellevue room Double --price 'GBP 90.00' --bucket-kind night --capacity 1 --first-bucket 2047-01-01 --last-bucket 2047-12-31
maitre reserve create Bellevue/Double:2047-05-01:2 --mode book
MAITRE_TOKEN=\$(maitre auth api-key create worker operator --json | sed -nE 's/^.*"token": *"([^"]+)".*\$/\1/p') $(command_of maitre-worker.service) 2>/root/worker.log &
for try in \$(seq 300); do grep -q 'this worker works' /root/worker.log && break; sleep 0.1; done
cat /root/worker.log
exec 3<>/dev/tcp/127.0.0.1/8080
printf 'GET / HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3
cat <&3
TEXT
  run unshare --net sh -c 'ip link set lo up && exec "$@"' - unshare --mount --pid --fork --kill-child \
    --mount-proc="$BARE/proc" chroot "$BARE" bash /root/evening
  [ "$status" = 0 ] && matches '*confirmed*this worker works*200 OK*<!doctype html>*' "$output" || { echo "$output"; return 1; }
}

@test "a C program against the development files" {
  cc -std=c17 -I"$BARE/usr/include" "$ROOT/client/examples/wedding.c" -L"$BARE/usr/lib" -lmaitre -o "$BARE/root/wedding"
  run in_bare ldd /root/wedding
  matches '*libmaitre.so.0 => /lib/libmaitre.so.0*' "$output"
}

@test "the units are valid, and leave a node little to break" {
  cp "$BARE"/usr/lib/systemd/system/maitre* "$BATS_TEST_TMPDIR/"
  sed -i 's/^ExecStart=[^ ]*/ExecStart=\/bin\/true/' "$BATS_TEST_TMPDIR"/*.service # the programs are not installed here
  run systemd-analyze verify "$BATS_TEST_TMPDIR"/*.service
  [ "$status" = 0 ] && [ -z "$output" ]
  systemd-analyze security --offline=true --threshold=25 "$BATS_TEST_TMPDIR"/*.service >/dev/null
}
