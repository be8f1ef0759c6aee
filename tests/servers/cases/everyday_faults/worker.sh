#!/bin/sh
sleep 3
for i in 1 2 3; do
  echo "charged $i"
  echo "marked $i"
done
sleep 99
