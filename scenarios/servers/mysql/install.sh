#!/bin/sh
# Creates the same database and account on each node, outside the replication log.
cat >/tmp/schema.sql <<END
CREATE DATABASE test;
CREATE TABLE test.registers (id INT PRIMARY KEY, value BIGINT);
CREATE USER test;
GRANT ALL ON *.* TO test;
END
exec "$(dirname "$(command -v ibd2sdi)")/mysqld" --defaults-file=/scenario/my.cnf \
  --initialize-insecure --init-file=/tmp/schema.sql
