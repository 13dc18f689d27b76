#!/bin/sh
# Kept for existing callers. Its successor is scripts/soak.sh.
exec "$(dirname "$0")/scripts/soak.sh" "$@"
