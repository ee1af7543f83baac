#!/bin/sh -e
# For new machines. Run this once on each node, as root, in this folder.
# dpkg knows the checksum of each configuration file that a package has brought.
for file in $(find /etc/haproxy -type f 2>/dev/null); do
  grep -q "$(md5sum <"$file" | cut -c -32)" /var/lib/dpkg/status && continue
  echo "$file is yours. Nothing was changed: see 'If it runs already'." >&2
  exit 2
done

apt-get install -y haproxy
cp haproxy.cfg /etc/haproxy/
systemctl reload haproxy
