#!/usr/bin/env bats
# Photos, short names and archived offers on the command line, and through a backup.
load helpers

setup_file() { cluster_new 1; }
teardown_file() { cluster_end; }
setup() { FIRST=$CLUSTER; cd "$BATS_TEST_TMPDIR" || return 1; }
teardown() {
  show_logs
  [ "$CLUSTER" = "$FIRST" ] || cluster_end
}

picture() { # FILE [HEIGHT]
  node --input-type=module -e "import { png } from '$BATS_TEST_DIRNAME/gateway/pictures.mjs';
    process.stdout.write (png (1000, ${2:-200}));" >"$1" 3>&-
}

@test "recipes: photos, a short name, a sale window and an archived offer" {
  picture front.png
  picture room.png
  block client/manual/developers/recipes.md "Photos, short names and archiving" sh >examples
  # shellcheck source=/dev/null
  (set -e; . ./examples) >said
  matches '*short name: harbour-house*' "$(cat said)"
  matches '*state: archived*state: open*' "$(cat said)"
  same "The sea view" "$(ask photos.0.caption photo list Harbour/Double)"
  refused 2 BAD_PICTURE photo add Harbour examples

  # A new offer may have the name of an archived one.
  old=$(ask id catalog archive Harbour/Double)
  new=$(new_offer Harbour --name Double)
  same "$new" "$(ask offer.offer catalog get Harbour/Double)"
  same "$old" "$(ask id catalog restore Harbour/Double)"
}

@test "a photo and a short name are in the backup, and are served after a restart" {
  picture sent.png
  provider=$(new_provider hotel Kept)
  call photo add Kept sent.png
  call catalog set-short-name Kept kept
  maitre snapshot save backup
  cluster_files 1 8
  maitre snapshot restore backup --config "$CLUSTER/node-1.conf"
  cluster up --nodes 1
  cluster_use
  maitre photo save Kept 1 saved.png
  cmp sent.png saved.png
  same "$provider" "$(ask provider catalog find kept)"
  same kept "$(ask provider.short_name catalog get Kept)"
  refused 4 SHORT_NAME_TAKEN catalog set-short-name "$(new_provider)" kept
  call photo delete Kept 1
  maitre cluster reconcile
}

# bats test_tags=long
@test "a shard whose recount takes longer than one attempt of a call is reconciled" {
  picture large.png 8000
  new_provider hotel Large
  for _ in $(seq 12); do call photo add Large large.png >/dev/null; done
  maitre cluster reconcile
}
