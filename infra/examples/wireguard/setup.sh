#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y wireguard-tools
install wg-handshake /usr/local/sbin/
install -m 600 wg0.conf /etc/wireguard/
