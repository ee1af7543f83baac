#!/bin/bash
# A failover script announces the address that it has taken with "arping -A" or "arping -U", so
# that neighbours forget the old node's MAC address. Debian has two programs of that name. The one
# of the package "arping" accepts the same options, but sends ordinary requests from the machine's
# own address: -A means something else there, and -U does not "update the neighbours' ARP caches",
# as its manual says. Neighbours keep sending to the old node until their entries expire.
# Hurt: users of keepalived's notify scripts, or of own ones, who ran "apt install arping".
. "$(dirname "$0")/lib.sh"
packages arping=2.23-1
echo "Debian package iputils-arping=3:20221126-1+deb12u1"
unpack "$folder/iputils" iputils-arping=3:20221126-1+deb12u1

look() {
  local option
  ip netns add client
  ip link add eth0 type veth peer name eth0 netns client
  ip link set eth0 up
  ip address add 10.0.0.2/24 dev eth0
  ip address add 10.0.0.5/24 dev eth0
  ip -n client link set eth0 up
  ip -n client address add 10.0.0.9/24 dev eth0
  for option in -A -U; do
    compare "iputils-arping $option: the neighbour" "learns the new MAC" "learns the new MAC" \
      "$(announce "$folder/iputils/usr/bin/arping" "$option")"
    compare "arping $option: the neighbour" "learns the new MAC" "keeps the old MAC" \
      "$(announce /usr/sbin/arping "$option")"
  done
}

announce() { # PROGRAM OPTION
  ip -n client neighbour replace 10.0.0.5 lladdr 02:00:00:00:00:01 dev eth0 nud stale
  "$1" "$2" -c 2 -I eth0 10.0.0.5 >/dev/null 2>&1 || true
  if ip -n client neighbour show 10.0.0.5 | grep -q 02:00:00:00:00:01; then
    echo "keeps the old MAC"
  else
    echo "learns the new MAC"
  fi
}

machine look
