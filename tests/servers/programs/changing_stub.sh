#!/bin/sh
# A stub that responds with 200 until it is restarted. $AFTER_RESTART is its status from then on, or
# `hangs`, or `never-listens`.
[ -e up ] || AFTER_RESTART=200
: >up
case $AFTER_RESTART in
  hangs) exec /.seedbed/http stub --delay-ms 99000 ;;
  never-listens) exec sleep 999 ;;
  *) exec /.seedbed/http stub --status "$AFTER_RESTART" ;;
esac
