#!/bin/sh
# Creates f1 to f6. A file is known to be durable once the next one exists. The bug is that the file with the
# number $trusted counts as durable as soon as it exists itself.
for i in 1 2 3 4 5 6; do
  proof=f$((i == ${trusted:?} ? i : i + 1))
  if [ ! -e $proof ]; then
    : >f$i
    sync .
  fi
  echo $i
done
