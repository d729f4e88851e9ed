#!/usr/bin/env bats
# shellcheck disable=SC2016 # the machines' shells expand them
# The Debian packages on bare Debian machines, where systemd runs the units with all their restrictions. The machines have a
# network of their own, so the ports are those of the manual. Machines 1 and 2 go on from one test to the next.
# bats file_tags=long
load helpers

machines() { "$ROOT/test/machines/machines" --dir "$BATS_FILE_TMPDIR/machines" "$@"; }
# on N SCRIPT: as root, with the two variables of the manual once the machine has their files.
on() {
  machines run "$1" bash -ec '[ ! -e /etc/maitred/admin.token ] ||
    export MAITRE_CLUSTER=/etc/maitred/cluster.client MAITRE_TOKEN=$(cat /etc/maitred/admin.token)
    eval "$0"' "$2"
}
install_on() { machines boot "$1" && on "$1" 'apt-get install -y -q --no-install-recommends ./packages/*.deb' >"$BATS_FILE_TMPDIR/install.log" 2>&1; }
# web URL [option of curl ...]: from another computer, which trusts only $trusted.
web() { machines outside curl --silent --show-error --noproxy '*' --max-time 60 ${trusted:+--cacert "$trusted"} "$@"; }
web_status() { web --output /dev/null --write-out '%{http_code}' "$@"; }
post() { web "$1" --header 'Content-Type: application/json' --data "$2" "${@:3}"; }
trust() { trusted=$BATS_TEST_TMPDIR/trusted.pem && on "$1" "cat ${2:-/etc/maitre-gateway/tls-cert}" >"$trusted"; }
process_ids() { on "$1" 'systemctl show --property MainPID "maitred@*" maitre-gateway maitre-worker'; }
files_of() { on "$1" 'sha256sum /etc/maitre{d,d-setup,-gateway,-worker}/* | grep -v client.nodes'; }
own_state() { cat /etc/passwd /etc/group; ls -d /etc/maitre* /var/lib/maitre* /etc/systemd/system/*/maitre* 2>/dev/null || true; }

requirements() {
  [ "$(id -u)" = 0 ] || skip "a bare Debian needs root"
  ! sanitized || skip "a bare Debian has no sanitizers"
}
setup_file() {
  ! would_skip requirements || return 0
  packages_need mmdebstrap iproute2 dpkg-dev file python3-yaml
  own_state >"$BATS_FILE_TMPDIR/own"
  packages_make "$BATS_FILE_TMPDIR/packages"
  machines up "$BATS_FILE_TMPDIR/packages" 1
}
setup() { requirements; }
teardown_file() {
  [ -e "$BATS_FILE_TMPDIR/own" ] || return 0
  machines down
  same "$(cat "$BATS_FILE_TMPDIR/own")" "$(own_state)" "this computer's own users and files"
}
teardown() {
  local number
  [ -z "${BATS_TEST_COMPLETED:-}" ] || return 0
  tail "$BATS_FILE_TMPDIR/install.log"
  for number in 1 2 3; do on $number 'journalctl --no-pager --lines 15' 2>/dev/null || true; done
}

@test "a package that uses libmaitre depends on the release that has its functions" {
  cd "$BATS_TEST_TMPDIR"
  mkdir debian
  printf 'Source: user\n\nPackage: user\nArchitecture: any\n' >debian/control
  dpkg-deb --raw-extract "$BATS_FILE_TMPDIR"/packages/libmaitre1_*.deb debian/libmaitre1
  needs() { # EXPRESSION
    printf '#include <maitred.h>\nint main (void) { return !%s; }\n' "$1" >user.c
    cc -I"$ROOT/client/include" -I"$BIN/client/src/include" user.c -L"$BIN/client/src" -lmaitre -o user
    dpkg-shlibdeps -O user 2>/dev/null | grep -o 'libmaitre1[^,]*'
  }
  same 'libmaitre1 (>= 0.7.0)' "$(needs 'maitre_status_name (MAITRE_OK)')"
  same "libmaitre1 (>= $(maitred --version | cut -d' ' -f2))" "$(needs 'maitred_reserve_create (NULL, NULL, NULL, NULL)')"
}

@test "two steps lead from a bare machine to an administrator who is logged in over TLS" {
  install_on 1
  run -0 on 1 'maitred setup --shards 4'
  matches '*self-signed*https://10.77.0.11/reset#admin/*' "$output"
  local reset="{\"login\": \"admin\", \"old_password\": \"${output##*/}\", \"new_password\": \"walnut ferry lantern\"}" token
  trust 1
  matches '<!doctype html>*' "$(web https://10.77.0.11/reset)"
  post https://10.77.0.11/v1/reset "$reset" --fail
  run -22 post https://10.77.0.11/v1/reset "$reset" --fail
  token=$(post https://10.77.0.11/v1/login '{"login": "admin", "password": "walnut ferry lantern"}' | json access_token)
  matches '*"admin"*' "$(web https://10.77.0.11/v1/me --header "Authorization: Bearer $token" | jq -c .roles)"
  on 1 "maitre catalog put-provider hotel Bellevue --zone Europe/London
    maitre catalog put-offer Bellevue room Double --price 'GBP 90.00' --bucket-kind night --capacity 1 --first-bucket 2050-01-01 --last-bucket 2050-12-31"
  matches '*confirmed*' "$(on 1 'maitre reserve create Bellevue/Double:2050-05-01:2 --mode book')"
  until_true 20 on 1 'curl -sf 127.0.0.1:8082/metrics | grep -x "maitre_worker_active 1"'
  same 404 "$(web_status https://10.77.0.11/metrics --header 'Host: localhost')" "metrics from outside"
  on 1 'curl -sf 127.0.0.1:8081/metrics | grep maitre_gateway_requests_total'
  web https://10.77.0.11/v1/providers --include | grep -i '^RateLimit-Policy: "address"'
  on 1 'grep "rate_per_s = [1-9]" /etc/maitred/node-1.conf'
  run -1 on 1 'journalctl -u maitre-gateway | grep "no good API key"'
}

@test "a repeated setup changes nothing, and neither does a refused one" {
  local processes files wrong
  processes=$(process_ids 1) files=$(files_of 1)
  run -0 on 1 'maitred setup --shards 4'
  [[ $output != *reset#* ]]
  for wrong in '--shards 8' '--name a/b' '--mail smtp://localhost' '--hooks nonsense' '--tls-cert /etc/hostname --tls-key /etc/hostname' \
    '--join mj1.x' '--start-over' '--listen 80' '--proxy' '--unset colour' '--monitor 10.77.0.99' \
    '--revoke-keys 1' '--revoke-keys x' '--backups /var' '--backups /root/backups'; do
    run -2 on 1 "maitred setup $wrong </dev/null"
  done
  run on 1 'echo password123 | maitre auth register visitor --password-stdin'
  matches '*easy to guess*' "$output"
  on 1 'echo walnut ferry lantern | maitre auth register visitor --password-stdin'
  run -1 on 1 'maitred setup --admin visitor'
  same 1 "$(on 1 'maitre auth user visitor --json' | json roles)" "roles of an account that somebody else registered"
  same "$processes" "$(process_ids 1)" processes
  same "$files" "$(files_of 1)" files
}

@test "the services read the operator's own certificate and secrets" {
  on 1 'umask 077; echo desk:secret >login
    openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=book.example -addext subjectAltName=DNS:book.example -keyout key -out cert 2>/dev/null'
  local sender='Sam'\''s $HOME %i <desk@book.example>' port
  run -0 on 1 "maitred setup --name book.example --tls-cert cert --tls-key key --mail smtp://127.0.0.1:2525 --mail-login login --mail-from ${sender@Q} --monitor 0.0.0.0"
  for port in 7701 8081 8082; do web http://10.77.0.11:$port/metrics --fail --output /dev/null; done
  [[ $output != *self-signed* ]]
  trust 1 cert
  same ready "$(web https://book.example/readyz --resolve book.example:443:10.77.0.11)"
  on 1 'tr "\0" "\n" </proc/$(systemctl show --value --property MainPID maitre-worker)/cmdline' | grep -Fx "$sender"
  on 1 'systemctl reload maitre-gateway'
  until_true 10 on 1 'journalctl -u maitre-gateway | grep "certificate was read again"'
}

@test "a second machine is two steps too, however often setup is killed" {
  local join ticks=0
  join=$(on 1 'maitred setup --invite' | grep '^sudo maitred setup --join')
  install_on 2
  on 2 'echo desk:secret >mail-login'
  until on 2 "timeout --signal KILL $((ticks += 1 + ticks / 2))e-1 ${join#sudo }"; do [ $ticks -lt 3000 ]; done
  [ $ticks -gt 1 ]
  same 2 "$(on 2 'maitre node list --json' | jq '.nodes | length')" nodes
  trust 2
  matches '*Bellevue*' "$(web https://10.77.0.12/v1/providers)"
  on 2 'grep -F -- "--mail smtp://127.0.0.1:2525" /etc/maitre-worker/setup.env'
  until_true 20 on 2 'curl -sf 127.0.0.1:8082/readyz'
}

@test "the join command, run as root, makes a node that its unit can start" {
  install_on 3
  on 3 "$(on 1 'maitre node invite' | grep '^maitred join') --no-start; systemctl enable --now maitred@3"
  same "" "$(on 3 'find /etc/maitred /var/lib/maitred -not -user maitred')" "files of other users"
  until_true 60 on 1 'maitre cluster status | grep "survives: the loss of any one node"'
}

@test "a member of a running cluster does not start over, even if its own node is stopped" {
  local files
  files=$(files_of 1)
  run -2 on 2 'maitred setup --start-over --yes --restore /mnt/shared/nothing'
  matches '*is a member of a cluster that still runs*' "$output"
  on 1 'systemctl stop maitred@1; rm -f /etc/maitred/cluster.client.nodes'
  run -2 on 1 'maitred setup --start-over --yes'
  matches '*is a member of a cluster that still runs*' "$output"
  on 1 'systemctl start maitred@1'
  same "$files" "$(files_of 1)" files
  until_true 60 on 1 'maitre cluster status | grep "any one node"'
}

@test "after a power failure the services start, and remember nodes that no file of theirs has" {
  machines crash 1
  machines boot 1
  on 1 'systemctl is-active maitred@1 maitre-gateway maitre-worker; systemctl stop maitred@1'
  on 1 'rm -f /etc/maitred/cluster.client.nodes; systemctl restart maitre-gateway maitre-worker'
  until_true 30 web https://10.77.0.11/v1/providers --insecure --fail
  until_true 30 on 1 'curl -sf 127.0.0.1:8082/readyz'
  on 1 'systemctl start maitred@1'
}

@test "new keys outlast the old cluster secret, and the replaced ones are revoked" {
  local old
  until_true 60 on 2 'maitre cluster status'
  old=$(on 2 'cat /etc/maitre-worker/key')
  on 2 'maitre cluster rotate-secret; maitred setup --new-keys'
  until_true 10 on 2 "MAITRE_TOKEN=$old maitre auth whoami --json | grep TOKEN_REVOKED"
  on 2 'maitre cluster rotate-secret --end-old; MAITRE_TOKEN=$(cat /etc/maitre-worker/key) maitre auth whoami'
  matches '*no longer accepts*admin.token*' "$(on 1 'maitred setup')" # its keys are all invalid by now
  on 1 'maitred setup --new-keys'
  on 1 'maitre cluster status'
}

@test "new keys name the webhook that ends with the old one" {
  on 1 'maitre hook put Bellevue https://pms.example/in'
  run -0 on 1 'maitred setup --new-keys'
  matches '*have ended with the API key*webhook https://pms.example/in*--hand-over-to*' "$output"
  on 1 'maitre hook remove "$(maitre hook list --all --json | jq -r ".hooks[0].hook")"'
}

@test "the first machine loses its disk, and another machine is replaced" {
  machines lose-disk 1
  run -1 on 1 'systemctl stop maitred@1; maitred setup'
  matches "*is empty*keeps exiting*maitre node replace 1*" "${output//$'\n'/ }"
  on 1 'systemctl stop maitred@1'
  until_true 30 on 2 'maitre node replace 1 --no-wait'
  on 1 'maitred setup'
  until_true 60 on 2 'maitre node list --json | jq -e ".nodes | all(.moves == null)"; maitre cluster status | grep "any one node"'
  machines destroy 3
  install_on 3
  until_true 30 on 2 'maitred setup --invite --replaces 3 >/mnt/shared/invitation'
  on 3 'echo desk:secret >mail-login; eval "$(grep ^sudo /mnt/shared/invitation)"'
  until_true 60 on 3 'maitre cluster status | grep "any one node"'
}

@test "a stolen machine loses its keys and its place, and may start over once it is back" {
  local keys='maitre auth api-key list --json | jq -c "[.keys[] | select(.revoked | not) | .name | select(test(\"node 4\"))] | length"'
  same 3 "$(on 2 "$keys")" "keys of node 4"
  on 3 'maitred setup --monitor 0.0.0.0'
  on 2 'maitred setup --revoke-keys 4; maitre node forbid 4'
  same 0 "$(on 2 "$keys")" "keys of node 4"
  until_true 30 on 2 'maitred setup --invite --replaces 4 >/mnt/shared/invitation'
  on 3 'eval "$(grep ^sudo /mnt/shared/invitation) --start-over --yes"'
  on 3 'grep -A 3 ^metrics /etc/maitred/node-[0-9]*.conf | grep -F 0.0.0.0:'
  until_true 60 on 3 'maitre cluster status | grep "any one node"'
}

@test "two machines are lost after a mistake, and the third starts over from the archive" {
  local before
  on 2 'maitre snapshot keygen backup.key; maitred setup --backups /mnt/shared/archive --backups-encrypt-to backup.key.pub'
  rewind() { on 2 "rm -rf rewound; maitre snapshot rewind /mnt/shared/archive --until $1 --key backup.key --to rewound"; }
  can_rewind() { before=$(date -u -d '3 seconds ago' +%FT%TZ) && rewind "$before"; }
  until_true 60 can_rewind
  on 2 'maitre catalog put-provider hotel Mistake'
  machines destroy 1
  machines destroy 3
  rewind "$before"
  run -1 on 2 'maitred setup --start-over --yes --restore /mnt/shared/nothing'
  on 2 'systemctl is-active maitred@2'
  on 2 'maitred setup --start-over --yes --restore rewound; test -d /var/lib/maitred/data/log'
  run -2 on 2 'maitred setup --start-over --yes --restore rewound'
  matches '*has restored that backup already*' "$output"
  run ! on 2 'echo abcd | maitre auth register weak --password-stdin --json'
  matches '*BAD_PASSWORD*' "$output"
  [[ $(on 2 'maitred setup --invite') != *--short-passwords* ]]
  matches '*--short-passwords*' "$(on 2 'sed -i /^strong_passwords/d /etc/maitred/node-1.conf; maitred setup --invite')"
  trust 2
  post https://10.77.0.12/v1/login '{"login": "admin", "password": "walnut ferry lantern"}' --fail
  same '["Bellevue"]' "$(web https://10.77.0.12/v1/providers | jq -c '.providers | map(.name)')" providers
  matches '*confirmed*' "$(on 2 'maitre reserve list --provider Bellevue --all')"
  until_true 30 on 2 'ls -d /mnt/shared/archive/*Z | sed -n 2p | grep .' # the new cluster's first backup
}

@test "an outdated bundle of the site is built again before it is packaged" {
  cd "$BATS_TEST_TMPDIR"
  mkdir site packages
  echo outdated >site/index.html
  ln -s "$BIN/npm-site" npm-site
  cmake -D CPACK_PACKAGE_DIRECTORY="$PWD/packages" -P "$ROOT/scripts/packaging/site.cmake"
  matches '<!doctype html>*' "$(cat site/index.html)"
}

@test "every program and library in the packages is hardened" {
  local package files
  for package in "$BATS_FILE_TMPDIR"/packages/*.deb; do dpkg-deb --extract "$package" "$BATS_TEST_TMPDIR"; done
  # Not the preloaded libraries that inject faults and shift clocks: they replace functions of the C library.
  mapfile -t files < <(find "$BATS_TEST_TMPDIR" -type f -not -name '*.so' -exec file --mime-type {} + |
    sed -nE 's,: +application/x-(.*executable|sharedlib)$,,p')
  [ ${#files[@]} -ge 12 ]
  hardened "${files[@]}"
}

@test "a C program against the development files" {
  on 2 'cd / && tar -c usr/include/maitre* usr/lib/libmaitre.so*' | tar -x -C "$BATS_TEST_TMPDIR"
  cc -std=c17 -I"$BATS_TEST_TMPDIR/usr/include" "$ROOT/client/examples/wedding.c" -L"$BATS_TEST_TMPDIR/usr/lib" -lmaitre \
    -o "$BATS_FILE_TMPDIR/machines/shared/wedding"
  matches '*libmaitre.so.1 => /lib/libmaitre.so.1*' "$(on 2 'ldd /mnt/shared/wedding')"
}

@test "a chaos scenario runs without root, beside the machine's own cluster" {
  run -0 on 2 'cd /tmp; setpriv --reuid 65534 --regid 65534 --clear-groups maitre chaos run /usr/share/maitred/scenarios/own-command.chaos'
  matches '*Result: passed*Report: own-command-1/report.html' "$output"
}

@test "the units are valid and leave little to break; manuals and default settings are installed" {
  run -0 on 2 'systemd-analyze verify --man=no /usr/lib/systemd/system/maitre*'
  same "" "$output" complaints
  on 2 'systemd-analyze security --offline=true --threshold=25 /usr/lib/systemd/system/maitre*.service >/dev/null'
  on 2 'ls /usr/share/doc/maitred/{client/manual/operators/install.md,html/index.html} /usr/share/maitred/monitoring/{alerts.yml,dashboard.json} \
    /usr/share/man/man8/{maitred,maitred-setup,maitre-gateway,maitre-worker}.8*'
  on 2 'echo OPTIONS=--cards >/etc/default/maitre-gateway; dpkg -i packages/maitre-gateway_*.deb; grep -- --cards /etc/default/maitre-gateway'
  on 2 'grep ^OPTIONS= /etc/default/maitre-worker'
  machines destroy 2
}

@test "setup adds the services to a node that was created by hand, behind a proxy" {
  install_on 3
  on 3 'maitred create-cluster --dir /etc/maitred --data /var/lib/maitred --hosts 10.77.0.13 --shards 2; systemctl enable --now maitred@1'
  run -0 on 3 'maitred setup --admin ann --proxy --name book.example'
  matches '*https://book.example/reset#ann/*' "$output"
  on 3 'curl -sf -H "Host: book.example" 127.0.0.1:8080/v1/providers; test -d /var/lib/maitred/data-1/log'
  same 404 "$(on 3 'curl -s -o /dev/null -w "%{http_code}" 127.0.0.1:8080/metrics')" "metrics through the proxy"
}

@test "another machine continues an encrypted archive with encryption, until that is turned off" {
  local backups='maitre snapshot list /mnt/shared/archive --json | jq -e' count
  count=$(on 3 "$backups '.backups | length'")
  matches '*/mnt/shared/archive, encrypted*' "$(on 3 'maitred setup --backups /mnt/shared/archive')"
  until_true 60 on 3 "$backups '.backups | length > $count and all(.encrypted)'"
  matches '*/mnt/shared/archive, not encrypted*' "$(on 3 'maitred setup --unset backups-encrypt-to')"
  until_true 60 on 3 "$backups '.backups[-1].encrypted | not'"
  machines destroy 3
}

# The machine becomes the image, by the Containerfile's own command. It has no way to the package lists.
image_on() {
  machines boot "$1"
  on "$1" "cp -r packages /tmp/packages
    $(sed -n '/^RUN /,/[^\\]$/p' "$ROOT/scripts/packaging/Containerfile" | sed 's/^RUN apt-get update &&//')" >"$BATS_FILE_TMPDIR/install.log" 2>&1
}

containers_serve() {
  on 3 "$("$ROOT/test/machines/containers.py" "$ROOT/scripts/packaging/$1")"
  until_true 60 web http://10.77.0.13:8080/v1/providers --fail
  until_true 30 on 3 'curl -sf 127.0.0.1:8082/metrics | grep -x "maitre_worker_active 1"'
  until_true 30 web http://10.77.0.13:7701/metrics --fail
  same 404 "$(web_status http://10.77.0.13:8080/metrics)" "metrics at the public port"
  run -1 on 3 'journalctl | grep "no good API key"'
  machines destroy 3
}

@test "the image has CA certificates, and runs the containers of compose.yaml" {
  image_on 3
  on 3 'test -s /etc/ssl/certs/ca-certificates.crt; dpkg-query --show --showformat "\${Depends}" maitre-worker | grep ca-certificates'
  containers_serve compose.yaml
}

@test "the image runs the containers of kubernetes.yaml" {
  image_on 3
  on 3 "$(sed -n 's/^#   \(maitred .*\)/\1/p' "$ROOT/scripts/packaging/kubernetes.yaml")"
  containers_serve kubernetes.yaml
}
