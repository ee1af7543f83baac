#!/bin/sh
# For new machines only. Run as root, from this directory, on both nodes and on a third machine that
# only provides quorum for etcd.
set -e
if grep -q CHANGE-THIS patroni.yml; then
  echo "Nothing was changed: replace the sample passwords in patroni.yml first." >&2
  exit 2
fi
# Look for existing user tables. PostgreSQL numbers their files from 16384.
tables=$(pg_lsclusters -h 2>/dev/null | while read -r _ _ _ _ _ data _; do
  find -L "$data/base" -type f -printf '%f\n'
done | awk '$1 + 0 >= 16384')
if [ -n "$tables" ] || [ -e /etc/patroni/config.yml ] || grep -qs '^ETCD' /etc/default/etcd; then
  echo "PostgreSQL or etcd is in use. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi

apt-get install -y patroni python3-etcd etcd-server postgresql
a=10.0.1.10 b=10.0.1.20 voter=10.0.8.10
own=$(hostname -I | cut -d' ' -f1)
version=$(ls /usr/lib/postgresql) # 17 on Debian 13, and 15 on Debian 12

# Stop the default servers that the packages started. Their data is kept.
systemctl disable --now postgresql "postgresql@$version-main"
systemctl stop etcd

cat >/etc/default/etcd <<END
ETCD_NAME=$own
ETCD_DATA_DIR=/var/lib/etcd/patroni
ETCD_INITIAL_CLUSTER=$a=http://$a:2380,$b=http://$b:2380,$voter=http://$voter:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$own:2380
ETCD_LISTEN_PEER_URLS=http://$own:2380
END
# Do not wait for etcd, which is not ready until a second member starts.
systemctl start --no-block etcd

if [ "$own" != $voter ]; then
  sed "s/OWN-ADDRESS/$own/; s/OWN-NAME/$(hostname)/; s/VERSION/$version/" patroni.yml |
    install -o postgres -m 600 /dev/stdin /etc/patroni/config.yml
  systemctl restart patroni
fi
