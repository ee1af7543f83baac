#!/bin/bash
# In VRRP (RFC 5798) a router whose own address is the virtual one is the "address owner", with
# priority 255. Many hardware routers are set up so. keepalived's config test accepts the same. But
# at its start it removes "its" virtual addresses from the interface, and that was the machine's
# only one: the default route goes with it, the instance stays in FAULT, as its interface has no
# address, and the end of keepalived does not bring the address back.
# Hurt: operators who replace a router's VRRP one to one, over ssh.
. "$(dirname "$0")/lib.sh"
packages keepalived=1:2.2.7-1+b2

look() {
  local keepalived
  interface eth0 10.0.0.2/24
  ip route add default via 10.0.0.1
  cat >/run/keepalived.conf <<'END'
vrrp_instance gateway {
  interface eth0
  virtual_router_id 51
  priority 255
  virtual_ipaddress {
    10.0.0.2/24
  }
}
END
  compare "keepalived --config-test" accepted accepted "$(keepalived --config-test \
    --use-file /run/keepalived.conf >/dev/null 2>&1 && echo accepted || echo refused)"
  local right="address 10.0.0.2/24, gateway 10.0.0.1" wrong="address none, gateway none"
  compare "before its start" "$right" "$right" "$(network)"
  keepalived --dont-fork --log-console --log-detail --use-file /run/keepalived.conf >/run/log 2>&1 &
  keepalived=$!
  sleep 5
  compare "while it runs" "$right" "$wrong" "$(network)"
  compare "state" MASTER FAULT \
    "$(sed -nE 's/.*[Ee]ntering ([A-Z]+) STATE.*/\1/Ip' /run/log | tail -1)"
  kill "$keepalived"
  wait "$keepalived" || true
  compare "after its end" "$right" "$wrong" "$(network)"
}

network() {
  local address gateway
  address=$(ip -4 -o address show dev eth0 | awk '{print $4}')
  gateway=$(ip route show default | awk '{print $3}')
  echo "address ${address:-none}, gateway ${gateway:-none}"
}

machine look
