#!/bin/sh
# about: MariaDB on port 3306; MARIADB_DATABASE, MARIADB_USER, MARIADB_PASSWORD and MARIADB_ROOT_PASSWORD apply
# program: mariadbd
# installation: apt-get install mariadb-server
# shellcheck disable=SC2086 # The options are a list of words.
options='--no-defaults --datadir=/data/mysql --socket=/run/mysql.sock
  --skip-name-resolve --innodb-log-file-size=4M --innodb-buffer-pool-size=16M'
sql() { mariadb --no-defaults --socket=/run/mysql.sock --user=root "$@"; }
prepare() {
  set -e
  mariadb-install-db $options --skip-test-db --auth-root-authentication-method=normal >/dev/null
  mariadbd $options --skip-networking &
  until sql -e '' 2>/dev/null; do kill -0 $!; sleep 0.1; done
  sql -e "CREATE USER root@'%' IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';
    GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION"
  [ -z "$MARIADB_DATABASE" ] || sql -e "CREATE DATABASE \`$MARIADB_DATABASE\`"
  [ -z "$MARIADB_USER" ] ||
    sql -e "GRANT ALL ON *.* TO '$MARIADB_USER'@'%' IDENTIFIED BY '$MARIADB_PASSWORD'"
  for file; do sql ${MARIADB_DATABASE:+"$MARIADB_DATABASE"} <"$file"; done
  kill $!
  wait $!
}
start() { exec mariadbd $options "$@"; }
check() { sql -e 'SELECT 1'; }
