#!/bin/sh
# Starts one MinIO server. The drives of all nodes form one erasure set.
export MINIO_ROOT_USER=test MINIO_ROOT_PASSWORD=password MINIO_UPDATE=off MINIO_BROWSER=off
export MINIO_CI_CD=on  # Allows a drive on the root file system, and allocates less memory.
export MINIO_FS_OSYNC=on  # By default, a power failure can undo the rename that commits an object.
for peer in $NODES; do set -- "$@" "http://$peer:9000/data/drive"; done
exec minio server --address :9000 "$@"
