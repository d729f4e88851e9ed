#!/usr/bin/env bats
# kubernetes.yaml against a real API server. It needs kube-apiserver and etcd on the PATH, and starts no containers.
# bats file_tags=long
load helpers

teardown() {
  [ -n "${BATS_TEST_COMPLETED:-}" ] || tail -n 5 "$BATS_TEST_TMPDIR"/*.log
  [ -z "${etcd_pid:-}" ] || kill -KILL "$etcd_pid" "$server_pid"
}

api() { curl -sS --fail-with-body --cacert certs/apiserver.crt -H 'Authorization: Bearer test' "https://127.0.0.1:$port$1" "${@:2}"; }

# create PATH: sends the YAML on standard input, and prints the response's headers, which have the warnings.
create() { api "$1?fieldValidation=Strict" -H 'Content-Type: application/yaml' --data-binary @- -D - -o response.log; }

start_server() {
  port=$(port_base 3)
  local store=http://127.0.0.1:$((port + 1))
  etcd --listen-client-urls "$store" --advertise-client-urls "$store" --listen-peer-urls "http://127.0.0.1:$((port + 2))" \
    >etcd.log 2>&1 3>&- &
  etcd_pid=$!
  port=$((port + 3))
  openssl genrsa -out accounts.key 2048
  echo test,admin,1,system:masters >tokens.csv
  kube-apiserver --etcd-servers "$store" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port "$port" \
    --endpoint-reconciler-type none --cert-dir certs --token-auth-file tokens.csv --service-account-issuer test \
    --service-account-key-file accounts.key --service-account-signing-key-file accounts.key >server.log 2>&1 3>&- &
  server_pid=$!
  until_true 120 api /readyz
}

@test "the manifest applies, and meets the Pod Security level restricted" {
  type kube-apiserver etcd || skip "kube-apiserver or etcd is missing"
  cd "$BATS_TEST_TMPDIR"
  start_server
  create /api/v1/namespaces <<<'metadata: {name: strict, labels: {pod-security.kubernetes.io/warn: restricted}}'
  csplit -s --suppress-matched -f part "$ROOT/scripts/packaging/kubernetes.yaml" '/^---$/' '{*}'
  for part in part*; do
    version=$(sed -n 's/^apiVersion: //p' "$part") kind=$(sed -n 's/^kind: //p' "$part")
    [ "$version" = v1 ] && base=/api/v1 || base=/apis/$version
    create "$base/namespaces/strict/${kind,,}s" <"$part" >>headers
  done
  same "" "$(grep -i '^warning.*PodSecurity' headers)" "violations"
  # The server does examine the workloads.
  sed '/seccompProfile/d; s/name: maitre-worker/name: lax/' "$part" | create /apis/apps/v1/namespaces/strict/deployments >headers
  grep 'would violate PodSecurity.*restricted' headers
}
