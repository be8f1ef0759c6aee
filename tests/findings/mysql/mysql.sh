#!/bin/sh
# With `install`, creates the table. Otherwise starts MySQL. MYSQLD names the binary.
set -e
server="$MYSQLD --no-defaults --datadir=/data/db --innodb-buffer-pool-size=16M --skip-log-bin
  --innodb-redo-log-capacity=8M --innodb-use-native-aio=0 --performance-schema=0"
if [ "${1-}" = install ]; then
  cat >/run/init.sql <<END
CREATE DATABASE test;
CREATE TABLE test.lists (id int PRIMARY KEY, val text);
CREATE USER root@'%' IDENTIFIED WITH mysql_native_password BY '';
GRANT ALL ON *.* TO root@'%';
END
  exec $server --initialize-insecure --init-file=/run/init.sql
fi
exec $server --bind-address="$ADDRESS" --socket=/run/mysqld.sock --mysqlx=0 --skip-name-resolve \
  --auto-generate-certs=0 --sha256-password-auto-generate-rsa-keys=0 \
  --caching-sha2-password-auto-generate-rsa-keys=0 --default-authentication-plugin=mysql_native_password
