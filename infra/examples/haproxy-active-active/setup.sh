#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y haproxy
cp haproxy.cfg /etc/haproxy/
systemctl reload haproxy
