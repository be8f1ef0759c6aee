#!/bin/sh
for folder in /v /s; do
  echo a >>$folder/seed
  mkdir $folder/d
  ln -s /etc/group $folder/d/link
done
sync
exec sleep 99
