#!/bin/sh
# Kept for existing callers. Its successor is scripts/fuzz.sh.
exec "$(dirname "$0")/scripts/fuzz.sh" "$@"
