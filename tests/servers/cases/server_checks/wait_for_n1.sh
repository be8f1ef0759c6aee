#!/bin/bash
# n1 starts late, and the other servers exit as long as they cannot connect to it.
if [ "$NODE" = n1 ]; then
  sleep 3.5
else
  true </dev/tcp/n1/7000 || exit 1
fi
python3 -S /project/troubled.py
