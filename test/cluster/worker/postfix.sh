#!/usr/bin/env bash
# For worker_postfix.bats, inside its namespaces: starts a private Postfix and a node, and runs postfix.mjs.
set -euo pipefail
here=$(dirname "$0")
ip link set lo up
mount -t tmpfs -o mode=755 none /mnt # Postfix's user must be able to reach its folders
if [ ! -f /usr/share/postfix/main.cf.debian ]; then # installed in overlays, so that the machine gets no mail server
  mount -t tmpfs none /run
  for folder in etc usr var; do
    mkdir -p "/mnt/overlay/$folder"/{upper,work}
    mount -t overlay -o "lowerdir=/$folder,upperdir=/mnt/overlay/$folder/upper,workdir=/mnt/overlay/$folder/work" none "/$folder"
  done
  debconf-set-selections <<<'postfix postfix/main_mailer_type select No configuration'
  DEBIAN_FRONTEND=noninteractive dpkg --install --force-conflicts --force-overwrite "${DEBS:?}"/*.deb
  make-ssl-cert generate-default-snakeoil --force-overwrite
fi
export MAIL_CONFIG=/mnt/etc
mkdir "$MAIL_CONFIG" /mnt/queue
cat /usr/share/postfix/main.cf.debian /usr/share/postfix/main.cf.tls >"$MAIL_CONFIG/main.cf"
cp /usr/share/postfix/master.cf.dist "$MAIL_CONFIG/master.cf"
# Only the folders and the name differ from a new installation, and mail stays in the queue.
postconf -e queue_directory=/mnt/queue data_directory=/mnt/data meta_directory=/etc/postfix myhostname=mail.example.test \
  alias_maps= inet_protocols=ipv4 defer_transports=smtp,local maillog_file=/mnt/log maillog_file_prefixes=/mnt
postconf -F '*/*/chroot = n'
trap 'cat /mnt/log' EXIT
postfix start
"$here/../../../scripts/cluster" up --bin "$BIN" --dir /mnt/cluster --nodes 1 --shards 2
MAITRE_TOKEN=$(cat /mnt/cluster/admin.token) MAITRE_CLUSTER=/mnt/cluster/cluster.client node --test --test-reporter=tap "$here/postfix.mjs"
