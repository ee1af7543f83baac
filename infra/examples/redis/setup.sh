#!/bin/sh -e
# Run this as root, in this folder, on both nodes and on a third machine, which only votes.
apt-get install -y redis-server redis-sentinel
first=10.0.1.10 voter=10.0.8.10 password=CHANGE-THIS-PASSWORD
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
# This includes the floating address, whenever the node has it.
bind 0.0.0.0
requirepass $password
masterauth $password
END
[ "$own" = $first ] || echo "replicaof $first 6379" >>/etc/redis/redis.conf
systemctl start redis-server

echo "$password" | install -m 600 /dev/stdin /etc/redis/password
install redis-is-primary /usr/local/bin/
