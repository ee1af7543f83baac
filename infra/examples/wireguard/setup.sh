#!/bin/sh -e
# For new machines only. Run once on each node, as root, from this
# directory.
if [ -e /etc/wireguard/wg0.conf ]; then
  echo "/etc/wireguard/wg0.conf is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi

apt-get install -y wireguard-tools
install wg-handshake /usr/local/sbin/
install -m 600 wg0.conf /etc/wireguard/
