#!/bin/sh
# Starts one member of a MySQL group in which every member accepts writes. CONSISTENCY is the value of
# group_replication_consistency.
seeds=
for peer in $NODES; do seeds=$seeds${seeds:+,}$peer:33061; done
cat >/tmp/my.cnf <<END
!include /scenario/my.cnf
[mysqld]
bind_address = $ADDRESS
server_id = ${NODE#n}
gtid_mode = ON
enforce_gtid_consistency = ON
plugin_load_add = group_replication.so
group_replication_group_name = 00000000-0000-0000-0000-000000000001
group_replication_local_address = $NODE:33061
group_replication_group_seeds = $seeds
group_replication_ip_allowlist = $ADDRESS/16
group_replication_single_primary_mode = OFF
group_replication_enforce_update_everywhere_checks = ON
# A member that has restarted can join only after the others have expelled it.
group_replication_member_expel_timeout = 0
group_replication_consistency = $CONSISTENCY
init_file = /tmp/recovery.sql
END
echo "CHANGE REPLICATION SOURCE TO SOURCE_USER = 'test' FOR CHANNEL 'group_replication_recovery';" \
  >/tmp/recovery.sql
# At the first boot, n1 founds the group, and the others join it in turn.
if [ ! -f /var/lib/mysql/binlog.index ]; then
  if [ "$NODE" = n1 ]; then set -- --group-replication-bootstrap-group; else sleep "${NODE#n}"; fi
fi
# MariaDB also has a mysqld, but only MySQL has ibd2sdi.
exec "$(dirname "$(command -v ibd2sdi)")/mysqld" --defaults-file=/tmp/my.cnf "$@"
