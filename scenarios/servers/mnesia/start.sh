#!/bin/sh
# Starts one Erlang node. It considers a peer to be down after about two seconds without a response.
epmd -daemon
export ERL_FLAGS="-sname db@$NODE -setcookie test -kernel net_ticktime 2"
exec escript /scenario/node.escript
