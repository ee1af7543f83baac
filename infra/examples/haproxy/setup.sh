#!/bin/sh -e
# Run this once on each node, as root, in this folder.
apt-get install -y haproxy
cat web.cfg >>/etc/haproxy/haproxy.cfg
systemctl reload haproxy
