#!/bin/sh
# For new machines only. Run once on each node, as root, from this
# directory.
set -e
if [ -e /etc/wireguard/wg0.conf ]; then
  echo "/etc/wireguard/wg0.conf is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi

apt-get install -y wireguard-tools nftables
install wg-handshake /usr/local/sbin/
install -m 600 wg0.conf /etc/wireguard/
install -D -m 644 -t /etc/systemd/system/wg-quick@wg0.service.d handshake.conf
systemctl daemon-reload
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/50-forward.conf
sysctl -p /etc/sysctl.d/50-forward.conf
