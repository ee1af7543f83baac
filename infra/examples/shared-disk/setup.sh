#!/bin/sh
# For new machines only. Run as root, from this directory, on one node after the other.
# The first run formats the disk if it is empty. The script never mounts it.
set -e
password=CHANGE-THIS-PASSWORD
if echo "$password" | grep -q CHANGE-THIS; then
  echo "Nothing was changed: replace the sample password in setup.sh first." >&2
  exit 2
fi
disk=/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol0aaa
unit=/etc/systemd/system/var-lib-postgresql.mount

# Look for existing user tables. PostgreSQL numbers their files from 16384.
tables=$(pg_lsclusters -h 2>/dev/null | while read -r _ _ _ _ _ data _; do
  find -L "$data/base" -type f -printf '%f\n' 2>/dev/null
done | awk '$1 + 0 >= 16384')
if [ -n "$tables" ] || [ -e $unit ] || mountpoint -q /var/lib/postgresql; then
  echo "PostgreSQL is in use. Nothing was changed: see 'If it runs already'." >&2
  exit 2
fi
if [ ! -b $disk ]; then
  echo "$disk is not attached. Nothing was changed." >&2
  exit 2
fi

apt-get install -y postgresql e2fsprogs
version=$(ls /usr/lib/postgresql) # 17 on Debian 13, and 15 on Debian 12
config=/etc/postgresql/$version/main

systemctl start "postgresql@$version-main"
echo "alter role postgres password '$password'" | (cd / && runuser -u postgres -- psql -q)
systemctl disable --now postgresql
systemctl stop "postgresql@$version-main"

# blkid exits with 2 if it finds neither a file system nor a partition table.
found=0
blkid -p $disk >/dev/null || found=$?
if [ $found = 2 ]; then
  mkfs.ext4 -q -E "root_owner=$(id -u postgres):$(id -g postgres)" -d /var/lib/postgresql $disk
fi
if ! debugfs -R "stat /$version" $disk 2>/dev/null | grep -q "^User: *$(id -u postgres) "; then
  echo "$disk has no data of PostgreSQL $version that belongs to user $(id -u postgres)." >&2
  echo "Both nodes need the same version, and the same result of 'id postgres'." >&2
  exit 1
fi

# Move the local database away, so that PostgreSQL cannot start without the disk.
mv "/var/lib/postgresql/$version" "/var/lib/postgresql-$version-unused"
sed "s,DISK,$disk," var-lib-postgresql.mount >$unit

# Without this, every start of postgresql.service would pull in the server and its disk.
echo manual >"$config/start.conf"
# Keep the unit 'activating' during a long crash recovery.
echo "pg_ctl_options = '-t 3600'" >"$config/pg_ctl.conf"
echo "listen_addresses = '*'" >"$config/conf.d/listen.conf"
echo "host all all 10.0.0.0/16 scram-sha-256" >>"$config/pg_hba.conf"
systemctl daemon-reload
