#!/bin/sh
# Runs a compiler, and fails if it warns. SEEDBED_WERROR uses this instead of -Werror, because ccache
# includes that flag in its key but replays warnings: builds with and without the option share objects.
#
#   cmake/fail_on_warnings.sh COMPILER ARGUMENT...

# While an old precompiled header exists, ccache may take it for the headers that have changed since.
for word in "$@"; do
  case $word in */cmake_pch.hxx.gch) rm -f -- "$word" ;; esac
done
diagnostics=$("$@" 2>&1)
status=$?
[ -z "$diagnostics" ] || printf '%s\n' "$diagnostics" >&2
case $diagnostics in
  *'warning: '* | *'[-W'*) echo 'error: warnings are errors, because SEEDBED_WERROR is on' >&2 && exit 1 ;;
esac
exit "$status"
