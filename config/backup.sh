#!/bin/sh
# Copies the data folder of a broker, which may go on running: backup.sh DATA_FOLDER NEW_FOLDER
# docs/operate/backup.md says what the copy contains.
set -eu

fail() {
    echo "backup.sh: $1" >&2
    exit 1
}

[ $# -eq 2 ] || fail "usage: backup.sh DATA_FOLDER NEW_FOLDER"
data=$1
target=${2%/}
copy=$target.partial
[ -f "$data/meta.json" ] || fail "$data is not the data folder of a broker: it has no meta.json"
! grep -Eq '"inCluster" *: *true|"formatVersion" *: *2[^0-9]' "$data/meta.json" ||
    fail "$data belongs to a broker of a cluster; \"Back up a cluster\" in docs/operate/backup.md says how to copy it"
[ ! -e "$target" ] || fail "$target exists already"
[ ! -e "$copy" ] || fail "$copy exists already; delete it if it is the rest of a backup that was killed"
data=$(realpath "$data") # find does not follow a link
links=$data/.backup
case $(realpath -m "$target") in "$data"/*) fail "$target is inside the data directory" ;; esac
symbolic=$(find "$data" -maxdepth 2 -name lost+found -prune -o -type l -print -quit 2>/dev/null || true)
[ -z "$symbolic" ] || fail "$symbolic is a symbolic link, and the copy would lack what it leads to"

# Two backups would delete each other's links.
exec 9<"$data"
flock 9

# Inodes and names of all segments, without those that the broker deletes in this moment.
segments() {
    (cd "$data" && find . -mindepth 2 -maxdepth 2 -name '*.log' ! -path './lost+found/*' -exec ls -i {} + 2>/dev/null | sort)
}

# Links the entries of the data folder that these words of find select. That takes milliseconds, and keeps each file that the
# broker deletes while the copy is made. Fails if a segment is deleted, or replaced by compaction, meanwhile.
# Without the mark of a clean stop, the next start checks the end of each log. A link to origin.mark would make the
# broker take its own folder for a copy. The lost+found of a volume belongs to root. Sets $errors to what could not be linked.
link() {
    { rm -rf "$links" && mkdir -m 700 "$links"; } || fail "cannot create $links; run this as the user of the broker"
    [ "$(id -u)" -ne 0 ] || chown --reference="$data" "$links" # so that the user of the broker can read it
    before=$(segments)
    errors=$(find "$data" -mindepth 1 -maxdepth 1 ! -name clean-shutdown ! -name .lock ! -name .backup \
        ! -name 'origin*' ! -name 'generation.*' ! -name bucket-cache ! -name lost+found "$@" \
        -exec cp -al -t "$links" {} + 2>&1) || return 1
    after=$(segments)
    [ -z "$(printf '%s\n' "$before" "$after" "$after" | sort | uniq -u)" ]
}

# A file may vanish while it is linked, so only the errors of the last attempt count.
count_attempt() {
    attempts=$((attempts + 1))
    [ $attempts -ge 100 ] || return 0
    [ -z "$errors" ] || fail "cannot make hard links to the files of $data: $errors"
    fail "the logs of $data change too quickly; stop the broker, or make a snapshot of the file system"
}

copy() {
    attempts=0
    until link "$@"; do
        count_attempt
    done
    cp -a "$links"/. "$copy"
    rm -rf "$links"
}

has_transactions() {
    [ -n "$(find "$data" -maxdepth 1 -name '__transaction_state-*' -print -quit 2>/dev/null)" ]
}

# Committed offsets come first, so that none of them is past the end of its log in the copy. Schemas come after the records that
# name them. Otherwise the copy could give the id in a record to another schema.
copy_in_order() {
    copy -name '__consumer_offsets-*'
    copy ! -name '__consumer_offsets-*' ! -name '__schemas-*' ! -name '*-checkpoint' ! -name journal
    copy -name '__schemas-*'
}

# Prints the size and the name of each linked segment, in the same order. Fails if a transaction has changed its state meanwhile,
# because some of its partitions may then be measured before its end, and others after it.
measure() (
    cd "$links"
    all=$(printf '%s\n' "$states" "$others" "$states" | grep . | xargs -r -d '\n' stat -c '%s %n')
    count=$(echo "$states" | grep -c . || true)
    [ "$(echo "$all" | head -n "$count")" = "$(echo "$all" | tail -n "$count")" ] && echo "$all"
)

# Cuts all logs at one moment, so that each transaction is in the copy whole or not at all.
copy_at_one_moment() {
    attempts=0
    until link ! -name '*-checkpoint' ! -name journal && find_moment; do
        count_attempt
    done
    cp -a "$links"/. "$copy"
    echo "$sizes" | while read -r size name; do
        [ -z "$name" ] || truncate -s "<$size" "$copy/$name"
    done
}

# Sets $sizes. Fails if a log has begun a segment that is not linked.
find_moment() {
    names=$(echo "$before" | sed 's/^ *[0-9]* //')
    states=$(echo "$names" | grep '^./__transaction_state-' || true)
    others=$(
        echo "$names" | grep '^./__consumer_offsets-' || true
        echo "$names" | grep -Ev '^./__(transaction_state|consumer_offsets|schemas)-' || true
        echo "$names" | grep '^./__schemas-' || true
    )
    for _ in $(seq 20); do
        if sizes=$(measure); then
            [ "$(segments)" = "$before" ]
            return
        fi
    done
    return 1
}

trap 'rm -rf "$links" "$copy"' EXIT
trap '[ -e "$target" ] || echo "backup.sh: interrupted, so there is no backup; run it again" >&2; exit 130' INT TERM
mkdir -p "$copy"

# Checkpoints say up to where logs are on the disk, so they must not be newer than the logs.
copy -name '*-checkpoint'
# Nor may the journal. After a power failure, it has records that the logs lack.
copy -name journal

has_transactions || copy_in_order
if has_transactions; then # also if the first one has begun meanwhile
    find "$copy" -mindepth 1 -maxdepth 1 ! -name '*-checkpoint' ! -name journal -exec rm -rf {} +
    copy_at_one_moment
fi

# A running broker overwrites and reuses the files of its journal. The logs have all that was in one that has changed.
for file in "$copy"/journal/*.journal; do
    cmp -s "$file" "$data/journal/${file##*/}" || rm -f "$file"
done

# The list of topics comes last: it says which producer ids are taken, and must include all that are in the logs.
cp -a "$data/topics.json" "$copy"

# A start takes the directory for a copy, even if it is put onto the files of its original.
: >"$copy/generation.copy.$(date +%s)-$$"
chmod --reference="$copy/meta.json" "$copy"/generation.*
[ "$(id -u)" -ne 0 ] || chown --reference="$data" "$copy"/generation.*

# The copy gets its name only when it is complete and on the disk.
sync -f "$copy"
mv -T "$copy" "$target"
sync -f "$target"
