#!/bin/sh
# Creates the same database on each node. A node that joins replaces it with a copy from the cluster.
set -e
cat >/tmp/schema.sql <<END
FLUSH PRIVILEGES;
CREATE DATABASE test;
CREATE TABLE test.registers (id INT PRIMARY KEY, value BIGINT);
CREATE USER test;
GRANT ALL ON test.* TO test;
END
mariadb-install-db --no-defaults --datadir=/var/lib/mysql --innodb-log-file-size=4M --skip-test-db \
  --skip-name-resolve --extra-file=/tmp/schema.sql
