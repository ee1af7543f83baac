#!/bin/bash
# The manual page shows "priority 100", and that is what an instance without the line gets. But if
# the instance has "state MASTER", which the page describes as only its initial state, it gets 255
# instead. That makes it VRRP's "address owner", whose weighted checks are ignored. So it keeps the
# address while its check fails, whatever priority the backup has.
# Hurt: pairs that set a priority only on the backup. Remedy: always write the priority.
. "$(dirname "$0")/lib.sh"
packages keepalived=1:2.2.7-1+b2

priority() { # STATE: prints the priority of an instance whose check fails
  local keepalived
  cat >/run/keepalived.conf <<END
track_file proxy {
  file /run/proxy-has-failed
  weight -20
}
vrrp_instance web {
  state $1
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    10.0.0.50/24
  }
  track_file {
    proxy
  }
}
END
  TMPDIR=/run keepalived --vrrp --dont-fork --log-console --use-file /run/keepalived.conf >/run/log 2>&1 &
  keepalived=$!
  sleep 4
  kill -USR1 "$keepalived"
  sleep 2
  kill "$keepalived"
  wait "$keepalived" || true
  sed -nE 's/^   (Priority|Effective priority) = /\L\1 /p' /run/keepalived.data | paste -sd,
  rm /run/keepalived.data
}

look() {
  local right="priority 100,effective priority 80"
  echo 1 >/run/proxy-has-failed
  interface eth0 10.0.0.2/24
  compare "state BACKUP" "$right" "$right" "$(priority BACKUP)"
  compare "state MASTER" "$right" "priority 255,effective priority 255" "$(priority MASTER)"
}

machine look
