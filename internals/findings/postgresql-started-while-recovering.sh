#!/bin/bash
# Debian's postgresql@.service has no start timeout, so that a recovery can take its time.
# But its start command gives up after 60 s, and the unit ignores that failure. So systemd calls
# PostgreSQL active while it refuses every client. Its port is open from the first second.
# "pg_ctl_options = '-t 3600'" in pg_ctl.conf makes the command wait.
# Hurt: units with After=postgresql, and clusters that trust the unit's state or a TCP connect.
# A slow restore_command stands in for a long recovery. The script takes over two minutes.
. "$(dirname "$0")/lib.sh"
packages postgresql-15=15.18-0+deb12u1 postgresql-client-15=15.18-0+deb12u1 \
  postgresql-common=248+deb12u1 postgresql-client-common=248+deb12u1

look() {
  mount -t tmpfs tmpfs /mnt
  export PG_CLUSTER_CONF_ROOT=/mnt/conf PGHOST=127.0.0.1 PGPORT=5432
  mkdir -p /mnt/conf/15/main /run/postgresql
  compare "The unit's start command" "ExecStart=" "ExecStart=-" \
    "$(grep -o '^ExecStart=-' /usr/lib/systemd/system/postgresql@.service)"
  user /usr/lib/postgresql/15/bin/initdb --no-sync -A trust /mnt/data >/dev/null
  cp /mnt/data/pg_{hba,ident}.conf /mnt/conf/15/main
  ln -s /mnt/log /mnt/conf/15/main/log
  : >/mnt/log
  cat >/mnt/conf/15/main/postgresql.conf <<'END'
data_directory = '/mnt/data'
unix_socket_directories = '/mnt'
restore_command = 'mkdir /mnt/slept && sleep 70; false'
END
  compare "The start command, if the recovery takes 70 s" \
    "exits with 0, accepting connections" "exits with 1, rejecting connections" "$(recover)"
  compare "A TCP connect meanwhile" refused accepted \
    "$( (: </dev/tcp/127.0.0.1/5432) && echo accepted || echo refused)"
  user /usr/lib/postgresql/15/bin/pg_ctl -s -D /mnt/data -m immediate stop
  echo "pg_ctl_options = '-t 3600'" >/mnt/conf/15/main/pg_ctl.conf
  compare "The same with -t 3600 in pg_ctl.conf" \
    "exits with 0, accepting connections" "exits with 0, accepting connections" "$(recover)"
}

user() { unshare --map-user=daemon --map-group=daemon "$@"; } # PostgreSQL refuses to run as root

recover() {
  local code=0
  rm -rf /mnt/slept
  : >/mnt/data/recovery.signal
  user pg_ctlcluster --skip-systemctl-redirect 15 main start >/mnt/said 2>&1 || code=$?
  echo "exits with $code, $(/usr/lib/postgresql/15/bin/pg_isready | sed 's/.* - //')"
}

machine look
