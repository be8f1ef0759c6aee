#!/bin/sh
# With `install`, creates the table. Otherwise starts MariaDB, with the further OPTIONS.
set -e
server="/usr/sbin/mariadbd --no-defaults --datadir=/data/db --innodb-buffer-pool-size=16M
  --innodb-log-file-size=4M --innodb-use-native-aio=0 --key-buffer-size=64K --aria-pagecache-buffer-size=1M"
if [ "${1-}" = install ]; then
  mkdir -p db/mysql db/test
  echo 'CREATE TABLE test.lists (id int PRIMARY KEY, val text) ENGINE=InnoDB;' | $server --bootstrap
  exit
fi
# shellcheck disable=SC2086 # lists of words
exec $server --bind-address="$ADDRESS" --socket=/run/mysqld.sock --skip-grant-tables --skip-name-resolve $OPTIONS
