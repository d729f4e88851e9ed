# Three machines that run the Debian packages, and the commands of the upgrade page on them.
# shellcheck shell=bash disable=SC2016 # the machines' shells expand them

PAGE=client/manual/operators/upgrade.md

machines() { "$ROOT/test/machines/machines" --dir "$BATS_FILE_TMPDIR/machines" "$@"; }
# on N SCRIPT: as root, with the token of machine 1's administrator once there is one.
on() {
  machines run "$1" bash -ec '[ ! -e /mnt/shared/admin.token ] ||
    export MAITRE_CLUSTER=/etc/maitred/cluster.client MAITRE_TOKEN=$(cat /mnt/shared/admin.token)
    eval "$0"' "$2"
}
# follow N HEADING: runs the page's commands on machine N, which has node N.
follow() {
  local commands
  commands=$(block "$PAGE" "$2" sh) || return 1
  on "$1" "timeout 120 bash -ec \"\$(cat)\"" <<<"${commands/#node=1/node=$1}"
}
installed() { on "$1" 'dpkg-query --show --showformat "\${db:Status-Abbrev}\${Package} \${Version}\n" "*maitre*"' | grep '^ii'; }
# A service that was not restarted runs a file that has been deleted.
runs_installed_programs() {
  on "$1" 'for unit in maitred@'"$1"' maitre-gateway maitre-worker; do
      systemctl --quiet is-active $unit
      [[ $(readlink /proc/$(systemctl show --value --property MainPID $unit)/exe) == /usr/bin/maitre*[a-z] ]]
    done
    systemctl --quiet is-enabled maitre-gateway; systemctl --quiet is-enabled maitre-worker'
}
book() { matches '*confirmed*' "$(on "$1" "maitre reserve create Bellevue/Double:2050-05-0$2:1 --mode book")"; }
serves() { until_true 30 machines outside curl -fsk --noproxy '*' "https://10.77.0.1$1/v1/providers"; }

# three_machines PACKAGES VERSION: a cluster of that version, with the hotel Bellevue.
three_machines() {
  local number
  machines up "$1" 1 2 3
  for number in 1 2 3; do # the operator answers yes, and the third machine has only what setup needs
    on $number "echo 'APT::Get::Assume-Yes \"true\"; APT::Install-Recommends \"false\";' >/etc/apt/apt.conf.d/yes; mkdir /backup
      apt-get install -q --no-install-recommends $([ $number = 3 ] &&
        echo "./packages/{maitred,maitred-setup,maitre,maitre-gateway,maitre-worker,libmaitre[0-9]}" || echo './packages/*')_${2}_*.deb" \
      >"$BATS_FILE_TMPDIR/install.log" 2>&1
  done
  on 1 'maitred setup --shards 4; cp /etc/maitred/admin.token /mnt/shared'
  for number in 2 3; do on $number "$(on 1 'maitred setup --invite' | grep '^sudo maitred setup --join')"; done
  until_true 60 on 1 'maitre cluster status | grep "any one node"'
  on 1 "maitre catalog put-provider hotel Bellevue
    maitre catalog put-offer Bellevue room Double --price 'GBP 90.00' --bucket-kind night --capacity 1 \
      --first-bucket 2050-01-01 --last-bucket 2050-12-31"
}
machines_end() { [ ! -d "$BATS_FILE_TMPDIR/machines" ] || machines down; }
show_journals() {
  local number
  [ -n "${BATS_TEST_COMPLETED:-}" ] || for number in 1 2 3; do on $number 'journalctl --no-pager --lines 15' || true; done
}
