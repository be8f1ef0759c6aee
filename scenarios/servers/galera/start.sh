#!/bin/sh
# Starts one member of a MariaDB Galera cluster. SYNC_WAIT is the value of wsrep_sync_wait.
cat >/tmp/my.cnf <<END
[mysqld]
datadir = /var/lib/mysql
socket = /run/mysql.sock
bind_address = $ADDRESS
skip_name_resolve
innodb_buffer_pool_size = 16M
innodb_log_file_size = 4M
binlog_format = ROW
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = "gcache.size=4M; evs.suspect_timeout=PT4S"
wsrep_cluster_address = gcomm://$(echo "$NODES" | tr ' ' ,)
wsrep_node_address = $ADDRESS
wsrep_sync_wait = $SYNC_WAIT
END
# At the first boot, n1 founds the cluster, and the others join it in turn.
if [ ! -f /var/lib/mysql/grastate.dat ]; then
  if [ "$NODE" = n1 ]; then set -- --wsrep-new-cluster; else sleep "${NODE#n}"; fi
fi
exec /usr/sbin/mariadbd --defaults-file=/tmp/my.cnf "$@"
