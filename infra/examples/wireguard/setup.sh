#!/bin/sh -e
# For new machines. Run this once on each node, as root, in this folder.
if [ -e /etc/wireguard/wg0.conf ]; then
  echo "/etc/wireguard/wg0.conf is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi

apt-get install -y wireguard-tools
install wg-handshake /usr/local/sbin/
install -m 600 wg0.conf /etc/wireguard/
