#!/bin/sh
# For new machines only. Run once on each node, as root, from this directory.
set -e
# Exit if Postfix is already configured, holds mail or has sent mail.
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
# Never list the floating address here, or Postfix cannot start on the backup.
postconf -e inet_interfaces=all
# Send only from the floating address. A node without that address keeps mail in its queue.
postconf -e smtp_bind_address=10.0.1.50 smtp_bind_address_enforce=yes
# Disable IPv6, or mail could still be sent from the node's own IPv6 address.
postconf -e inet_protocols=ipv4
# Retry queued mail within 90 s, so it is sent soon after the address returns.
postconf -e queue_run_delay=30s minimal_backoff_time=30s maximal_backoff_time=60s
# On Debian 12, the server's unit is postfix@-. systemd needs the PID file to detect a crash.
if grep -q bookworm /etc/os-release; then
  mkdir -p /etc/systemd/system/postfix@-.service.d
  printf '[Service]\nPIDFile=/var/spool/postfix/pid/master.pid\n' \
    >/etc/systemd/system/postfix@-.service.d/pid.conf
  systemctl daemon-reload
  systemctl restart postfix@-
else
  systemctl restart postfix
fi
