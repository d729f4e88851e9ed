# Scheduled backups and the log archive for `maitred setup`: the service maitre-archive.
# shellcheck shell=bash disable=SC2154

ARCHIVE_UNIT=maitre-archive
ARCHIVE_DROP_IN=/etc/systemd/system/$ARCHIVE_UNIT.service.d
ARCHIVE_PUBLIC_KEY=encrypt-to.pub # the archiver keeps it in an encrypted archive

archive_ends_encryption() { grep -qx backups-encrypt-to <<<"${given[unset]:-}"; }

# The service's user will own the folder and all that is in it, so it must not be one that has anything else.
archive_check() {
  local folder=${settings[backups]:-} name
  if [ -z "$folder" ]; then
    for name in backups-every backups-keep backups-encrypt-to; do
      [ -z "${given[$name]:-}" ] || refuse "--$name needs --backups"
    done
    return 0
  fi
  folder=$(realpath -m -- "$folder")
  [[ $folder =~ ^/[A-Za-z0-9._/-]+$ ]] || refuse "--backups needs a folder whose path has only letters, digits and ._-"
  case $folder/ in
    /home/* | /root/* | /run/* | /tmp/* | /var/tmp/* | /etc/* | /usr/* | "$DATA_DIR"/*)
      refuse "--backups: the service cannot use $folder; choose another disk, such as /mnt/backup/maitred" ;;
  esac
  [ -d "$(dirname "$folder")" ] || refuse "--backups: there is no folder $(dirname "$folder"); is its disk mounted?"
  [[ ! -e $folder || -f $folder/LOCK && ! -e $folder/CURRENT || -d $folder && -z $(ls -A -I lost+found "$folder") ]] ||
    refuse "--backups: $folder is neither empty nor an archive; name a new folder in it"
  settings[backups]=$folder
  for name in backups-every backups-keep; do
    [[ ${settings[$name]:-1d} =~ ^[1-9][0-9]{0,3}[smhd]$ ]] || refuse "--$name needs a time such as 12h or 30d"
  done
  if ! has backups-encrypt-to && ! archive_ends_encryption && [ -e "$folder/$ARCHIVE_PUBLIC_KEY" ]; then
    settings[backups-encrypt-to]=$(head -c 200 "$folder/$ARCHIVE_PUBLIC_KEY" | tr -d '\0')
    [[ ${settings[backups-encrypt-to]} = 'maitre-backup-public-key '* ]] ||
      refuse "--backups: the archive is encrypted, but its $ARCHIVE_PUBLIC_KEY is corrupt; add --backups-encrypt-to"
  fi
  ! has backups-encrypt-to || [[ ${settings[backups-encrypt-to]} = 'maitre-backup-public-key '* ]] ||
    refuse "--backups-encrypt-to needs the public key, FILE.pub, of 'maitre snapshot keygen FILE'"
}

archive_options() {
  local prefix=/run/credentials/$ARCHIVE_UNIT.service/file_
  printf '%s\n' "${settings[backups]}" --token-file "${prefix}key"
  ! has backups-every || printf '%s\n' --every "${settings[backups-every]}"
  ! has backups-keep || printf '%s\n' --keep "${settings[backups-keep]}"
  ! has backups-encrypt-to || printf '%s\n' --encrypt-to "${prefix}encrypt-to"
}

archive_summary() {
  if ! has backups; then
    echo "none from this machine (see --backups)"
  elif has backups-encrypt-to; then
    echo "${settings[backups]}, encrypted"
  else
    echo "${settings[backups]}, not encrypted"
  fi
}

archive_has_backup() { compgen -G "${settings[backups]}/[0-9]*_*Z" >/dev/null; }
archive_has_begun() { archive_has_backup || ! systemctl --quiet is-active "$ARCHIVE_UNIT"; }

archive_start() {
  local folder=${settings[backups]:-}
  if [ -z "$folder" ]; then
    note_exists "started-$ARCHIVE_UNIT" || return 0
    systemctl --quiet disable --now "$ARCHIVE_UNIT"
    note_remove "started-$ARCHIVE_UNIT"
    return 0
  fi
  mkdir -p "$folder" "$ARCHIVE_DIR"
  [ "$(stat -c %U "$folder")" = "$ARCHIVE_UNIT" ] || chown -R "$ARCHIVE_UNIT:" "$folder" ||
    fail "the user $ARCHIVE_UNIT must own $folder"
  key_create "$ARCHIVE_DIR/key" backups '' --scope backup
  if has backups-encrypt-to; then
    write_file "$ARCHIVE_DIR/encrypt-to" "${settings[backups-encrypt-to]}"
  else
    rm -f "$ARCHIVE_DIR/encrypt-to"
    ! archive_ends_encryption || rm -f "$folder/$ARCHIVE_PUBLIC_KEY"
  fi
  write_file "$ARCHIVE_DIR/setup.env" "$(archive_options | environment_text)"
  install -d -m 0755 "$ARCHIVE_DROP_IN"
  (umask 022 && write_file "$ARCHIVE_DROP_IN/setup.conf" "# Written by 'maitred setup'.
[Unit]
RequiresMountsFor=$folder
[Service]
ReadWritePaths=$folder")
  service_start "$ARCHIVE_UNIT" "$ARCHIVE_DIR"
  wait_until $((WAIT_S / 4)) archive_has_begun || step "The first backup is still being taken"
  systemctl --quiet is-active "$ARCHIVE_UNIT" || unit_fail "$ARCHIVE_UNIT" "$ARCHIVE_UNIT has stopped"
}
