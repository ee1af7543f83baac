#!/bin/sh
# For new machines only. Run as root on both nodes and on a third machine that only provides quorum
# for Sentinel.
set -e
password=CHANGE-THIS-PASSWORD
if echo "$password" | grep -q CHANGE-THIS; then
  echo "Nothing was changed: replace the sample password in setup.sh first." >&2
  exit 2
fi
refuse() {
  echo "Nothing was changed: $1. See 'If it runs already' in the recipe." >&2
  exit 2
}
# Exit if Redis is already configured. redis.conf is compared with dpkg's checksum. Sentinel
# rewrites its own file, so its settings are checked instead.
if [ -e /etc/redis/redis.conf ]; then
  dpkg-query -W -f '${Conffiles}\n' redis-server | awk '$1 == "/etc/redis/redis.conf" { print $2, $1 }' |
    md5sum --check --status || refuse "/etc/redis/redis.conf has been changed"
fi
if grep -Eis '^(sentinel (monitor|auth-pass|known-)|requirepass)' /etc/redis/sentinel.conf |
  grep -qvx 'sentinel monitor mymaster 127.0.0.1 6379 2'; then
  refuse "/etc/redis/sentinel.conf has been changed"
fi
[ ! -e /etc/redis/password ] || refuse "/etc/redis/password exists"
# Exit if Redis has data. The dump of an unused Redis is about 90 bytes.
if redis-cli info keyspace 2>/dev/null | grep -q '^db\|NOAUTH' ||
  find /var/lib/redis -type f -size +100c 2>/dev/null | grep -q .; then
  refuse "Redis has data"
fi

apt-get install -y redis-server redis-sentinel
first=10.0.1.10 voter=10.0.8.10
own=$(hostname -I | cut -d' ' -f1)
systemctl stop redis-server redis-sentinel

cat >/etc/redis/sentinel.conf <<END
dir /var/lib/redis
requirepass $password
sentinel monitor main $first 6379 2
sentinel auth-pass main $password
sentinel down-after-milliseconds main 5000
sentinel failover-timeout main 10000
END
systemctl start redis-sentinel

if [ "$own" = $voter ]; then
  systemctl disable redis-server
  exit
fi
cat >>/etc/redis/redis.conf <<END
# Listen on all addresses, including the floating address.
bind 0.0.0.0
requirepass $password
masterauth $password
END
[ "$own" = $first ] || echo "replicaof $first 6379" >>/etc/redis/redis.conf
systemctl start redis-server

echo "$password" | install -m 600 -o redis /dev/stdin /etc/redis/password
