#!/bin/sh
# Starts one member of a ZooKeeper ensemble.
mkdir -p zookeeper
echo "${NODE#n}" >zookeeper/myid
cat >"$TMPDIR/zoo.cfg" <<END
dataDir=/data/zookeeper
clientPortAddress=$ADDRESS
clientPort=2181
tickTime=500
initLimit=10
syncLimit=4
admin.enableServer=false
$(for peer in $NODES; do echo "server.${peer#n}=$peer:2888:3888"; done)
END
exec java -Xmx256m -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar \
  org.apache.zookeeper.server.quorum.QuorumPeerMain "$TMPDIR/zoo.cfg"
