#!/bin/sh
# Copies the data folder of a broker, which may go on running: backup.sh DATA_FOLDER NEW_FOLDER
# docs/operations.md says what the copy contains.
set -eu

fail() {
    echo "backup.sh: $1" >&2
    exit 1
}

[ $# -eq 2 ] || fail "usage: backup.sh DATA_FOLDER NEW_FOLDER"
data=$1
copy=$2
links=$data/.backup
[ -f "$data/meta.json" ] || fail "$data is not the data folder of a broker: it has no meta.json"
! grep -Eq '"inCluster" *: *true|"formatVersion" *: *2[^0-9]' "$data/meta.json" ||
    fail "$data belongs to a broker of a cluster; \"Back up a cluster\" in docs/operations.md says how to copy it"
[ ! -e "$copy" ] || fail "$copy exists already"

# Inodes and names of all segments, without those that the broker deletes in this moment.
segments() {
    (cd "$data" && find . -mindepth 2 -maxdepth 2 -name '*.log' -exec ls -i {} + 2>/dev/null | sort)
}

# Links the entries of the data folder that these words of find select. That takes milliseconds, and keeps each file that the
# broker deletes while the copy is made. Fails if a segment is deleted, or replaced by compaction, meanwhile.
link() {
    rm -rf "$links"
    mkdir -m 700 "$links"
    chown --reference="$data" "$links" # if root makes the backup, the user of the broker can read it
    before=$(segments)
    find "$data" -mindepth 1 -maxdepth 1 "$@" -exec cp -al -t "$links" {} + 2>/dev/null || return 1
    after=$(segments)
    [ -z "$(printf '%s\n' "$before" "$after" "$after" | sort | uniq -u)" ]
}

copy() {
    attempts=0
    until link "$@"; do
        attempts=$((attempts + 1))
        [ $attempts -lt 100 ] || fail "cannot make hard links to the files of $data"
    done
    cp -a "$links"/. "$copy"
    rm -rf "$links"
}

trap 'rm -rf "$links"' EXIT
trap 'exit 130' INT TERM
mkdir -p "$copy"

# Committed offsets come first, so that none of them is past the end of its log in the copy. Checkpoints say up to where logs
# are on the disk, so they must not be newer than the logs.
copy '(' -name '__consumer_offsets-*' -o -name '*-checkpoint' ')'

# Without the mark of a clean stop, the next start checks the end of each log.
copy ! -name '__consumer_offsets-*' ! -name '__schemas-*' ! -name '*-checkpoint' ! -name clean-shutdown ! -name .lock ! -name .backup

# Schemas come after the records that name them. Otherwise the copy could give the id in a record to another schema.
copy -name '__schemas-*'

# The list of topics comes last: it says which producer ids are taken, and must include all that are in the logs.
cp -a "$data/topics.json" "$copy"
