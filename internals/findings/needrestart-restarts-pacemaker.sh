#!/bin/bash
# After an update needrestart restarts the services that still use an old library. Its
# configuration spares those whose restart hurts: frr, quagga, docker, libvirt. Pacemaker and
# keepalived are not among them. And what an OCF agent has started runs in the control group of
# pacemaker.service: if only such an nginx uses the old libssl, Pacemaker is restarted, which moves
# all groups of the node.
# Remedy: $nrconf{override_rc}->{qr(^(pacemaker|corosync|keepalived)\.service$)} = 0;
# Each service is played by a deleted program; its control group is a file mounted over /proc.
. "$(dirname "$0")/lib.sh"
packages needrestart=3.6-4+deb12u3

look() {
  local unit
  mkdir -p /run/systemd/system
  cp /usr/bin/sleep "$folder/program"
  for unit in pacemaker keepalived frr; do
    setsid "$folder/program" 60 &
    sleep 0.3
    echo "0::/system.slice/$unit.service" >"/run/$unit"
    mount --bind "/run/$unit" "/proc/$!/cgroup"
  done
  rm "$folder/program"
  needrestart -l -r a >/run/log 2>&1 || true
  compare frr.service "left alone" "left alone" "$(fate frr)"
  compare pacemaker.service "left alone" restarted "$(fate pacemaker)"
  compare keepalived.service "left alone" restarted "$(fate keepalived)"
}

fate() { # UNIT
  awk -v unit="$1.service" '
    /deferred/ {deferred = 1}
    /systemctl restart/ && index($0, unit) {print deferred ? "left alone" : "restarted"}' /run/log
}

machine look
