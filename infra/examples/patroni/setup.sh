#!/bin/sh -e
# Run this as root, in this folder, on both nodes and on a third machine, which only votes.
apt-get install -y patroni python3-etcd etcd-server postgresql-15
a=10.0.1.10 b=10.0.1.20 voter=10.0.8.10
own=$(hostname -I | cut -d' ' -f1)

# The packages have each started a server of their own. Its data is left alone.
systemctl disable --now postgresql postgresql@15-main
systemctl stop etcd

cat >/etc/default/etcd <<END
ETCD_NAME=$own
ETCD_DATA_DIR=/var/lib/etcd/patroni
ETCD_INITIAL_CLUSTER=$a=http://$a:2380,$b=http://$b:2380,$voter=http://$voter:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$own:2380
ETCD_LISTEN_PEER_URLS=http://$own:2380
END
# It is ready only once a second member runs.
systemctl start --no-block etcd

if [ "$own" != $voter ]; then
  sed "s/OWN-ADDRESS/$own/; s/OWN-NAME/$(hostname)/" patroni.yml |
    install -o postgres -m 600 /dev/stdin /etc/patroni/config.yml
  systemctl restart patroni
fi
