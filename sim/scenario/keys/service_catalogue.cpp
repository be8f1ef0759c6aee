#include "sim/scenario/keys/service_catalogue.h"

namespace seedbed::detail {

namespace {

constexpr CatalogueService kCatalogue[] = {
    {.name = "etcd",
     .about = "etcd on port 2379",
     .program = "etcd",
     .installation = "apt-get install etcd-server",
     .prelude = "",
     .install = "",
     .start = R"sh(exec etcd --data-dir /data/etcd --listen-client-urls http://0.0.0.0:2379 \
  --advertise-client-urls "http://$NODE:2379" "$@")sh",
     .health_check = R"sh(bash -c 'exec 3<>/dev/tcp/127.0.0.1/2379 &&
  printf "GET /health HTTP/1.0\r\n\r\n" >&3 && grep -q true <&3')sh"},

    {.name = "mariadb",
     .about = "MariaDB on port 3306; MARIADB_DATABASE, MARIADB_USER, MARIADB_PASSWORD and "
              "MARIADB_ROOT_PASSWORD apply",
     .program = "mariadbd",
     .installation = "apt-get install mariadb-server",
     .prelude = R"sh(options='--no-defaults --datadir=/data/mysql --socket=/run/mysql.sock
  --skip-name-resolve --innodb-log-file-size=4M --innodb-buffer-pool-size=16M'
sql() { mariadb --no-defaults --socket=/run/mysql.sock --user=root "$@"; })sh",
     .install = R"sh(set -e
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
wait $!)sh",
     .start = R"sh(exec mariadbd $options "$@")sh",
     .health_check = "sql -e 'SELECT 1'"},

    {.name = "memcached",
     .about = "Memcached on port 11211",
     .program = "memcached",
     .installation = "apt-get install memcached",
     .prelude = "",
     .install = "",
     .start = R"sh(exec memcached "$@")sh",
     .health_check = "bash -c ': </dev/tcp/127.0.0.1/11211'"},

    {.name = "mongodb",
     .about = "MongoDB on port 27017, without a replica set",
     .program = "mongod",
     .installation = "micromamba install -c conda-forge mongodb=7.0",
     .prelude = "",
     .install = "",
     .start = R"sh(mkdir -p db
exec mongod --dbpath /data/db --bind_ip_all --wiredTigerCacheSizeGB 0.25 \
  --setParameter diagnosticDataCollectionEnabled=false "$@")sh",
     .health_check = "bash -c ': </dev/tcp/127.0.0.1/27017'"},

    {.name = "nats",
     .about = "NATS with JetStream on port 4222",
     .program = "nats-server",
     .installation = "apt-get install nats-server",
     .prelude = "",
     .install = "",
     .start = R"sh(exec nats-server --jetstream --store_dir /data "$@")sh",
     .health_check = "bash -c 'read -r info </dev/tcp/127.0.0.1/4222'"},

    {.name = "postgres",
     .about = "PostgreSQL on port 5432; POSTGRES_USER and POSTGRES_DB apply",
     .program = "postgres",
     .installation = "apt-get install postgresql",
     .prelude = R"sh(for folder in /usr/lib/postgresql/*/bin; do PATH=$folder:$PATH; done
export PGDATA=/data/pg PGHOST=/run PGUSER="${POSTGRES_USER:-postgres}"
export PGDATABASE="${POSTGRES_DB:-$PGUSER}")sh",
     .install = R"sh(set -e
initdb --username "$PGUSER" --auth trust --no-locale --encoding UTF8 --no-sync --wal-segsize 1 \
  >/dev/null
echo 'host all all all trust' >>pg/pg_hba.conf
printf '%s\n' "unix_socket_directories = '/run'" 'shared_buffers = 16MB' >>pg/postgresql.conf
[ "$PGDATABASE" != postgres ] || [ $# != 0 ] || exit 0
pg_ctl start --silent --options "-h '' -F"
[ "$PGDATABASE" = postgres ] || createdb --maintenance-db postgres "$PGDATABASE"
for file; do psql --quiet --no-psqlrc --set ON_ERROR_STOP=1 --file "$file"; done
pg_ctl stop --silent)sh",
     .start = R"sh(exec postgres -h '*' "$@")sh",
     .health_check = "exec pg_isready",
     .stop_signal = "SIGINT"},

    {.name = "rabbitmq",
     .about = "RabbitMQ on port 5672; RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS apply",
     .program = "rabbitmq-server",
     .installation = "apt-get install rabbitmq-server",
     .prelude = "PATH=/usr/lib/rabbitmq/bin:$PATH",
     .install = "",
     .start = R"sh(export RABBITMQ_NODENAME="rabbit@$NODE" RABBITMQ_LOGS=- \
  RABBITMQ_CONFIG_FILE=/tmp/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=/tmp/plugins \
  RABBITMQ_MNESIA_BASE=/data/db RABBITMQ_LOG_BASE=/data/log \
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-setcookie test'
echo '[].' >/tmp/plugins
printf '%s\n' 'loopback_users = none' "default_user = ${RABBITMQ_DEFAULT_USER:-guest}" \
  "default_pass = ${RABBITMQ_DEFAULT_PASS:-guest}" >/tmp/rabbitmq.conf
unset RABBITMQ_DEFAULT_USER RABBITMQ_DEFAULT_PASS
exec rabbitmq-server "$@")sh",
     .health_check = "bash -c ': </dev/tcp/127.0.0.1/5672'"},

    {.name = "redis",
     .about = "Redis on port 6379, which by default takes only rare snapshots",
     .program = "redis-server",
     .installation = "apt-get install redis-server",
     .prelude = "",
     .install = "",
     .start = R"sh(exec redis-server "$@" --protected-mode no)sh",
     .health_check = "redis-cli ping | grep -E 'PONG|NOAUTH'"},
};

}  // namespace

std::span<const CatalogueService> service_catalogue() { return kCatalogue; }

}  // namespace seedbed::detail
