#!/bin/sh
exec "$(dirname "$0")/scripts/attack.sh" "$@"
