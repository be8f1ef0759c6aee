#!/bin/sh
# Starts one member of a RabbitMQ cluster.
export RABBITMQ_NODENAME="rabbit@$NODE" RABBITMQ_LOGS=- RABBITMQ_CONFIG_FILE=/tmp/rabbitmq.conf \
  RABBITMQ_ENABLED_PLUGINS_FILE=/tmp/plugins RABBITMQ_MNESIA_BASE=/data/db RABBITMQ_LOG_BASE=/data/log \
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-setcookie test'
echo '[].' >/tmp/plugins
{
  echo 'loopback_users = none'
  echo 'cluster_formation.peer_discovery_backend = classic_config'
  for peer in $NODES; do echo "cluster_formation.classic_config.nodes.${peer#n} = rabbit@$peer"; done
} >/tmp/rabbitmq.conf
# At the first boot, n1 founds the cluster, and the others join it in turn.
[ -d db ] || sleep $((5 * (${NODE#n} - 1)))
exec /usr/lib/rabbitmq/bin/rabbitmq-server
