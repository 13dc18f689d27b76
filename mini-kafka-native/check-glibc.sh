#!/usr/bin/env bash
# Fails if an executable needs a newer glibc than docs/native.md promises: check-glibc.sh EXECUTABLE
set -euo pipefail
promised=2.34
needed=$(readelf --version-info "$1" | sed -n 's/.*Name: GLIBC_\([0-9][0-9.]*\).*/\1/p' | sort -V | tail -n 1)
if ! printf '%s\n' "$needed" $promised | sort -V -C; then
    echo "$1 needs glibc $needed, but the manual promises $promised; build it on an older system" >&2
    exit 2
fi
echo "$1 runs with glibc $promised or newer."
