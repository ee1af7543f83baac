#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y unbound dns-root-data
cp floating.conf /etc/unbound/unbound.conf.d/
# A reload does not open new interfaces.
systemctl restart unbound
