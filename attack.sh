#!/bin/sh
# Kept for existing callers. Its successor is scripts/attack.sh.
exec "$(dirname "$0")/scripts/attack.sh" "$@"
