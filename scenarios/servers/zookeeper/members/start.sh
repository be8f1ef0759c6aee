#!/bin/sh
# Starts one member of an ensemble that can be reconfigured. ZooKeeper rewrites the configuration.
# A new server soon stores one without itself, and cannot restart from that until it has been added.
is_configured() {
  dynamic=$(sed -n 's/^dynamicConfigFile=//p' zoo.cfg)
  [ -z "$ADDED" ] || grep -q "^server\.${NODE#n}=" "${dynamic:-zoo.cfg}"
}
if [ ! -f zoo.cfg ] || ! is_configured; then
  mkdir -p zookeeper && echo "${NODE#n}" >zookeeper/myid
  cat >new.cfg <<END
dataDir=/data/zookeeper
tickTime=500
initLimit=10
syncLimit=4
admin.enableServer=false
reconfigEnabled=true
standaloneEnabled=false
skipACL=yes
$(for peer in $MEMBERS; do echo "server.${peer#n}=$peer:2888:3888;$peer:2181"; done)
END
  sync new.cfg zookeeper/myid zookeeper && mv new.cfg zoo.cfg && sync .
fi
exec java -Xmx256m -cp /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar \
  org.apache.zookeeper.server.quorum.QuorumPeerMain /data/zoo.cfg
