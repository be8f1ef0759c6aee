#!/bin/sh
# about: RabbitMQ on port 5672; RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS apply
# program: rabbitmq-server
# installation: apt-get install rabbitmq-server
PATH=/usr/lib/rabbitmq/bin:$PATH
start() {
  export RABBITMQ_NODENAME="rabbit@$NODE" RABBITMQ_LOGS=- \
    RABBITMQ_CONFIG_FILE=/tmp/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=/tmp/plugins \
    RABBITMQ_MNESIA_BASE=/data/db RABBITMQ_LOG_BASE=/data/log \
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-setcookie test'
  echo '[].' >/tmp/plugins
  printf '%s\n' 'loopback_users = none' "default_user = ${RABBITMQ_DEFAULT_USER:-guest}" \
    "default_pass = ${RABBITMQ_DEFAULT_PASS:-guest}" >/tmp/rabbitmq.conf
  unset RABBITMQ_DEFAULT_USER RABBITMQ_DEFAULT_PASS
  exec rabbitmq-server "$@"
}
check() { bash -c ': </dev/tcp/127.0.0.1/5672'; }
