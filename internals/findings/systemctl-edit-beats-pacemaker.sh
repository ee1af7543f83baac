#!/bin/bash
# Pacemaker switches a unit's Restart= off while it manages it, by a drop-in, so that systemd does
# not hide crashes from it. An administrator once set Restart=always by "systemctl edit". One
# expects the cluster's file to win; but systemd sorts drop-ins of all folders by name, and
# "override.conf" comes after "50-pacemaker.conf". systemd restarts the service by itself, the
# monitor finds it running, migration-threshold is never reached, and the service keeps crashing
# on this node.
# systemd is asked in its test mode, which starts nothing.
. "$(dirname "$0")/lib.sh"
packages pacemaker=2.1.5-1+deb12u1
echo "Debian package systemd=252.39-1~deb12u2"
unpack "$folder/systemd" systemd=252.39-1~deb12u2 libsystemd-shared=252.39-1~deb12u2

library=$(find "$folder/packages" -name 'libcrmservice.so.*' -type f)
compare "name of Pacemaker's drop-in" 50-pacemaker.conf 50-pacemaker.conf \
  "$(grep -aoE '[0-9a-z-]+pacemaker\.conf' "$library" | sort -u)"
compare "what it says" Restart=no Restart=no "$(grep -aoE 'Restart=[a-z]+' "$library" | sort -u)"

export XDG_CONFIG_HOME="$folder/config" XDG_RUNTIME_DIR="$folder/run"
mkdir -p "$XDG_CONFIG_HOME/systemd/user/shop.service.d"
mkdir -p "$XDG_RUNTIME_DIR/systemd/user/shop.service.d"
printf '[Service]\nExecStart=/bin/sleep 60\n' >"$XDG_CONFIG_HOME/systemd/user/shop.service"
printf '[Service]\nRestart=no\n' >"$XDG_RUNTIME_DIR/systemd/user/shop.service.d/50-pacemaker.conf"

restart() {
  LD_LIBRARY_PATH="$folder/systemd/usr/lib/x86_64-linux-gnu/systemd" \
    unshare --user --map-user=1000 "$folder/systemd/usr/lib/systemd/systemd" \
    --test --user --unit=shop.service --log-target=console 2>&1 |
    sed -n '/-> Unit shop.service/,/-> Unit /s/^[[:space:]]*Restart: //p'
}

compare "Restart= with Pacemaker's drop-in" no no "$(restart)"
printf '[Service]\nRestart=always\n' >"$XDG_CONFIG_HOME/systemd/user/shop.service.d/override.conf"
compare "Restart= with that of systemctl edit, too" no always "$(restart)"
