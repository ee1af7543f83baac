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
# Mail that has waited for the address is tried again within 90 s.
postconf -e queue_run_delay=30s minimal_backoff_time=30s maximal_backoff_time=60s
# With this, systemd knows the master process, and sees its crash at once.
mkdir -p /etc/systemd/system/postfix@-.service.d
printf '[Service]\nPIDFile=/var/spool/postfix/pid/master.pid\n' \
  >/etc/systemd/system/postfix@-.service.d/pid.conf
systemctl daemon-reload
systemctl restart postfix@-
