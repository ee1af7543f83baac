#!/bin/sh
# Run this on each node, as root, once the beacon is installed.
set -e
apt-get install -y nftables conntrack conntrackd
# The arguments are the network to translate and both nodes'
# private IPs.
/usr/lib/handoff-beacon/nat/setup 10.0.0.0/16 10.0.1.10 10.0.2.10
