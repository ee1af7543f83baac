#!/bin/sh -e
# For new machines. Run this once on each node, as root, in this folder.
# A new Postfix relays for nobody, and has neither had nor sent mail.
own='^(relayhost|relay_domains|smtp_bind_address|virtual_.*|.*transport_maps|home_mailbox) = .'
if postconf -n 2>/dev/null | grep -E "$own|^mynetworks = (.* )?([^1[]|1[^2])" ||
  find /var/mail /var/spool/postfix/deferred -type f -size +0 2>/dev/null | grep -m 1 . ||
  journalctl --quiet --identifier postfix/smtp --lines 1 2>/dev/null | grep .; then
  echo "This Postfix is in use. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi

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
# On Debian 12 the server is the unit postfix@-, whose crash systemd sees only with this line.
if grep -q bookworm /etc/os-release; then
  mkdir -p /etc/systemd/system/postfix@-.service.d
  printf '[Service]\nPIDFile=/var/spool/postfix/pid/master.pid\n' \
    >/etc/systemd/system/postfix@-.service.d/pid.conf
  systemctl daemon-reload
  systemctl restart postfix@-
else
  systemctl restart postfix
fi
