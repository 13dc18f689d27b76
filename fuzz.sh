#!/bin/sh
exec "$(dirname "$0")/scripts/fuzz.sh" "$@"
