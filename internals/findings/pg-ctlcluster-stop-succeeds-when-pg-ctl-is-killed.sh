#!/bin/bash
# pg_ctlcluster runs pg_ctl as a child, and takes only its exit code, not the signal that ended it.
# If that child is killed, "pg_ctlcluster stop" exits with 0 although PostgreSQL is still running.
# Hurt: a cluster manager that kills the processes of a stop at its timeout, one after another. If
# the child dies first, the stop seems to have succeeded, and a second server may be started.
# Do not trust the exit code of a stop that was killed.
# A smart shutdown, which waits for an open session, stands in for a long one.
. "$(dirname "$0")/lib.sh"
packages postgresql-15=15.18-0+deb12u1 postgresql-client-15=15.18-0+deb12u1 \
  postgresql-common=248+deb12u1 postgresql-client-common=248+deb12u1

look() {
  local bin=/usr/lib/postgresql/15/bin stop code=0
  mount -t tmpfs tmpfs /mnt
  export PG_CLUSTER_CONF_ROOT=/mnt/conf PGHOST=127.0.0.1 PGPORT=5432
  mkdir -p /mnt/conf/15/main /run/postgresql
  user $bin/initdb --no-sync -A trust /mnt/data >/dev/null
  cp /mnt/data/pg_{hba,ident}.conf /mnt/conf/15/main
  ln -s /mnt/log /mnt/conf/15/main/log
  : >/mnt/log
  printf '%s\n' "data_directory = '/mnt/data'" "unix_socket_directories = '/mnt'" \
    >/mnt/conf/15/main/postgresql.conf
  user pg_ctlcluster --skip-systemctl-redirect 15 main start >/dev/null 2>&1

  $bin/psql -qU daemon -c '\! touch /mnt/connected' -c 'SELECT pg_sleep(60)' postgres >/dev/null 2>&1 &
  until [ -e /mnt/connected ]; do sleep 0.1; done
  user pg_ctlcluster --skip-systemctl-redirect -m smart 15 main stop >/dev/null 2>&1 &
  stop=$!
  while $bin/pg_isready -q; do sleep 0.1; done
  kill -KILL "$(grep -lsx pg_ctl /proc/[0-9]*/comm | cut -d / -f 3)"
  wait $stop || code=$?
  compare "The stop command, after its pg_ctl was killed" "fails" "exits with 0" \
    "$([ $code = 0 ] && echo "exits with 0" || echo fails)"
  compare "PostgreSQL afterwards" "rejecting connections" "rejecting connections" \
    "$($bin/pg_isready | sed 's/.* - //')"
  user $bin/pg_ctl -s -D /mnt/data -m immediate stop
}

user() { unshare --map-user=daemon --map-group=daemon "$@"; } # PostgreSQL refuses to run as root

machine look
