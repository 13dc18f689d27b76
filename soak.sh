#!/bin/sh
exec "$(dirname "$0")/scripts/soak.sh" "$@"
