#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y charon-systemd strongswan-swanctl libstrongswan-standard-plugins
# Otherwise both nodes would call the site when they read the file. Handoff starts the unit.
systemctl disable --now strongswan
install -m 600 swanctl.conf /etc/swanctl/conf.d/site.conf
cp retransmit.conf /etc/strongswan.d/
echo net.ipv4.ip_forward=1 >/etc/sysctl.d/50-forward.conf
sysctl -p /etc/sysctl.d/50-forward.conf
