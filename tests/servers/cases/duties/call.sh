#!/bin/bash
# Succeeds if the host responds with "ok" within $WAIT seconds.
exec 3<>"/dev/tcp/$1/${PORT:-7000}" && echo ping >&3 && read -t "${WAIT:-1}" -r reply <&3 && [ "$reply" = ok ]
