#!/bin/sh -e
# For new machines. Run this once on each node, as root, in this folder.
# dpkg knows the checksum of each configuration file that a package has brought.
find -L /etc/unbound -name '*.conf' 2>/dev/null | while read -r file; do
  grep -q "$(md5sum <"$file" | cut -c -32)" /var/lib/dpkg/status && continue
  echo "$file is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
done || exit

apt-get install -y unbound dns-root-data
cp floating.conf /etc/unbound/unbound.conf.d/
# A reload does not open new interfaces.
systemctl restart unbound
