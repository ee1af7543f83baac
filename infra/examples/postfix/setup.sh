#!/bin/sh -e
# Run this on each node, as root, in this folder.
apt-get install -y postfix
postconf -e myhostname=relay.example.com mydestination= \
  'mynetworks=127.0.0.0/8 10.0.0.0/16' 'relayhost=[10.0.8.10]'
# Never name the floating address here: Postfix would not start without it.
postconf -e inet_interfaces=all
# A node without the address keeps its mail in the queue, and does not send it from its own.
postconf -e smtp_bind_address=10.0.1.50 smtp_bind_address_enforce=yes
# Otherwise mail could still leave from the node's own IPv6 address.
postconf -e inet_protocols=ipv4
cp postfix-flush.service /etc/systemd/system/
systemctl daemon-reload
systemctl restart postfix@-
