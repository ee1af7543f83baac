#!/bin/sh -e
# For new machines. Run this once on each node, as root, in this folder.
# dpkg knows the checksum of each configuration file that a package has brought.
find -L /etc/swanctl /etc/ipsec.conf /etc/strongswan.d/retransmit.conf -type f 2>/dev/null | while read -r file; do
  grep -q "$(md5sum <"$file" | cut -c -32)" /var/lib/dpkg/status && continue
  echo "$file is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
done || exit

apt-get install -y charon-systemd strongswan-swanctl libstrongswan-standard-plugins
# Otherwise both nodes would call the site when they read the file. Handoff starts the unit.
systemctl disable --now strongswan
install -m 600 swanctl.conf /etc/swanctl/conf.d/site.conf
cp retransmit.conf /etc/strongswan.d/
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/50-forward.conf
sysctl -p /etc/sysctl.d/50-forward.conf
