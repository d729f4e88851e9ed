# The gateway's certificate for `maitred setup`: the operator's own, or a self-signed one.
# shellcheck shell=bash disable=SC2154

SELF_SIGNED=$STATE_DIR/self-signed.pem # its key and its certificate
SELF_SIGNED_DAYS=825                   # Apple's systems accept no longer time
RENEW_S=$((60 * 86400))

own_certificate() { openssl x509 -noout "$@" <<<"${settings[tls-cert]}" 2>/dev/null; }

tls_check() {
  local of_certificate of_key
  has tls-cert || has tls-key || return 0
  { has tls-cert && has tls-key; } || refuse "--tls-cert and --tls-key belong together"
  ! has proxy || refuse "with --proxy, the proxy has the certificate; remove it here with --unset tls-cert --unset tls-key"
  of_certificate=$(own_certificate -pubkey) || refuse "--tls-cert: the file has no certificate in PEM"
  of_key=$(openssl pkey -pubout -passin pass: <<<"${settings[tls-key]}" 2>/dev/null) ||
    refuse "--tls-key: the file has no private key in PEM, or the key has a passphrase"
  [ "$of_certificate" = "$of_key" ] || refuse "the key of --tls-key does not belong to the certificate of --tls-cert"
  [ -n "${given[tls-cert]:-}" ] || return 0
  own_certificate -checkend 0 >/dev/null || refuse "--tls-cert: the certificate has expired"
}

is_ip_address() { [[ $1 =~ ^[0-9.]+$ || $1 == *:* ]]; }

# The site's name and this machine's address, in the form of a certificate.
tls_names() {
  local endpoint name
  endpoint=$(node_endpoint)
  for name in "$(site_host)" "${endpoint%:*}"; do
    name=${name//[\[\]]/}
    if is_ip_address "$name"; then echo "IP:$name"; else echo "DNS:$name"; fi
  done | uniq | paste -s -d ,
}

tls_generate() {
  local names
  names=$(tls_names)
  if [ "$(note_get self-signed-names)" = "$names" ] &&
    openssl x509 -in "$SELF_SIGNED" -noout -checkend "$RENEW_S" >/dev/null 2>&1; then
    return 0
  fi
  step "Generating a self-signed certificate"
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days "$SELF_SIGNED_DAYS" \
    -subj "/O=maitred/CN=$(site_host | cut -c 1-64)" -addext "subjectAltName=$names" \
    -addext basicConstraints=critical,CA:FALSE -addext extendedKeyUsage=serverAuth \
    -keyout "$scratch/key" -out "$scratch/certificate" 2>"$scratch/openssl" ||
    fail "openssl could not generate a certificate: $(tail -n 1 "$scratch/openssl")"
  write_file "$SELF_SIGNED" "$(cat "$scratch/key" "$scratch/certificate")"
  note_set self-signed-names "$names"
}

tls_install() {
  if has proxy; then
    rm -f "$GATEWAY_DIR/tls-cert" "$GATEWAY_DIR/tls-key"
  elif has tls-cert; then
    write_file "$GATEWAY_DIR/tls-cert" "${settings[tls-cert]}"
    write_file "$GATEWAY_DIR/tls-key" "${settings[tls-key]}"
  else
    tls_generate
    write_file "$GATEWAY_DIR/tls-cert" "$(openssl x509 -in "$SELF_SIGNED")"
    write_file "$GATEWAY_DIR/tls-key" "$(openssl pkey -in "$SELF_SIGNED")"
  fi
}

tls_print_note() {
  local host check=-checkhost
  host=$(site_host | tr -d '[]')
  ! is_ip_address "$host" || check=-checkip
  if has proxy; then
    say "Let your proxy send the requests for $host to http://$(gateway_listen), with the headers Host," \
      "X-Forwarded-For and X-Forwarded-Proto."
  elif ! has tls-cert; then
    say "The certificate is self-signed, so browsers will warn. Before guests use the site, run setup with --name," \
      "--tls-cert and --tls-key. Until then, accept it only if the browser shows this SHA-256 fingerprint:"
    openssl x509 -in "$SELF_SIGNED" -noout -fingerprint -sha256 | cut -d = -f 2 | fold -w 48 | sed 's/^/  /'
  elif [[ $(own_certificate "$check" "$host") != *"does match"* ]]; then
    say "The certificate is not for $host, so browsers will warn. Give the name that it is for with --name."
  else
    say "The certificate expires on $(date -u -d "$(own_certificate -enddate | cut -d = -f 2)" +%F). To renew it," \
      "run setup with --tls-cert and --tls-key."
  fi
  echo
}
