#!/bin/sh
# For new machines only. Run once on each node, as root, from this directory.
set -e
# Exit if a configuration file was added or edited, according to dpkg's
# checksums.
find -L /etc/unbound -name '*.conf' 2>/dev/null | while read -r file; do
  grep -q "$(md5sum <"$file" | cut -c -32)" /var/lib/dpkg/status && continue
  echo "$file is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
done || exit

apt-get install -y unbound dns-root-data
cp floating.conf /etc/unbound/unbound.conf.d/
# Restart Unbound, because a reload does not bind to new addresses.
systemctl restart unbound
