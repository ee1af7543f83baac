#!/bin/bash
# The manual page says that a comment can start anywhere. But a comment line inside a parameter of
# several lines ends its value, and the daemon starts without the lines after it. Only its log and
# "keepalived --config-test" show that something is wrong.
# Hurt: configurations with templates, here one whose second address is never added.
# Remedy: put such a comment above the definition.
. "$(dirname "$0")/lib.sh"
packages keepalived=1:2.2.7-1+b2

addresses() { # COMMENT: prints the result of the test, and the addresses that the daemon adds
  local keepalived code=0
  sed "s/COMMENT/$1/; /^ *$/d" >/run/keepalived.conf <<'END'
$ADDRESSES= \
  10.0.0.50/24 \
  COMMENT
  10.0.0.51/24
vrrp_instance web {
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    $ADDRESSES
  }
}
END
  keepalived --config-test --use-file /run/keepalived.conf >/run/log 2>&1 || code=$?
  TMPDIR=/run keepalived --vrrp --dont-fork --log-console --use-file /run/keepalived.conf >/run/log 2>&1 &
  keepalived=$!
  sleep 7
  echo "test $code, addresses $(ip address show eth0 | grep -o '10\.0\.0\.5[01]' | paste -sd' ')"
  kill "$keepalived"
  wait "$keepalived" || true
}

look() {
  local right="test 0, addresses 10.0.0.50 10.0.0.51"
  interface eth0 10.0.0.2/24
  compare "without a comment" "$right" "$right" "$(addresses '')"
  compare "with a comment line" "$right" "test 5, addresses 10.0.0.50" "$(addresses '# the shop')"
}

machine look
