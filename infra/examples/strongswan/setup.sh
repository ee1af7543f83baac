#!/bin/sh
# For new machines only. Run once on each node, as root, from this directory.
set -e
if grep -q CHANGE-THIS swanctl.conf; then
  echo "Nothing was changed: replace the sample secret in swanctl.conf first." >&2
  exit 2
fi
# Exit if a configuration file was added or edited, according to dpkg's checksums.
find -L /etc/swanctl /etc/ipsec.conf /etc/strongswan.d/retransmit.conf -type f 2>/dev/null | while read -r file; do
  grep -q "$(md5sum <"$file" | cut -c -32)" /var/lib/dpkg/status && continue
  echo "$file is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
done || exit

apt-get install -y charon-systemd strongswan-swanctl libstrongswan-standard-plugins nftables
# Disable the unit, or both nodes would connect to the remote site. Handoff starts the unit
# on the active node.
systemctl disable --now strongswan
install -m 600 swanctl.conf /etc/swanctl/conf.d/site.conf
cp retransmit.conf /etc/strongswan.d/
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/50-forward.conf
sysctl -p /etc/sysctl.d/50-forward.conf
