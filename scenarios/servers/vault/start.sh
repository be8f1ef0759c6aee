#!/bin/sh
# Starts one Vault server with integrated Raft storage, and unseals it.
# These variables keep its plugins from looking for a cloud platform and for a desktop's key ring.
export SNOWFLAKE_DISABLE_PLATFORM_DETECTION=true AWS_EC2_METADATA_DISABLED=true \
  DBUS_SESSION_BUS_ADDRESS=/dev/null
mkdir -p raft
cat >/tmp/vault.hcl <<END
disable_mlock = true
api_addr = "http://$NODE:8200"
cluster_addr = "https://$NODE:8201"
listener "tcp" {
  address = "$ADDRESS:8200"
  tls_disable = true
}
storage "raft" {
  path = "/data/raft"
  node_id = "$NODE"
  performance_multiplier = 1
  autopilot_reconcile_interval = "1s"
  autopilot_update_interval = "500ms"
  retry_join { leader_api_addr = "http://n1:8200" }
}
END
/usr/bin/python3 /scenario/unseal.py &
exec vault server -config /tmp/vault.hcl
