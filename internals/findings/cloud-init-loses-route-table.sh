#!/bin/bash
# A machine with two interfaces needs policy routing: replies from the second address leave by its
# own gateway, by a rule and a table. cloud-init takes network data in netplan's format, which has
# "routing-policy" and "table". But for ifupdown, its first choice where that is installed, and for
# systemd-networkd it drops the rule, the table and the metric without a word. What is left is a
# second default route for all traffic of the machine. For ifupdown it is set by "route" of
# net-tools, which cloud-init does not depend on, and "|| true" hides that it is missing.
. "$(dirname "$0")/lib.sh"
packages cloud-init=22.4.2-1+deb12u4

look() {
  cat >/run/network.yaml <<'END'
version: 2
ethernets:
  eth1:
    addresses: [10.0.1.5/24]
    routes:
      - {to: 0.0.0.0/0, via: 10.0.1.1, table: 101, metric: 50}
    routing-policy:
      - {from: 10.0.1.5, table: 101}
END
  local form
  for form in eni networkd; do
    # For networkd it then fails to give the file to a user that this machine does not have.
    cloud-init devel net-convert --network-data /run/network.yaml --kind yaml --distro debian \
      --output-kind "$form" --directory "/run/$form" >/run/log 2>&1 || true
    find "/run/$form" -type f -not -path '*udev*' -exec cat {} + | grep -v '^#' >"/run/$form.txt"
    grep -iE 'route|gateway|destination' "/run/$form.txt"
    compare "$form: the default route" written written "$(has "$form" 10.0.1.1)"
    compare "$form: its table 101" written lost "$(has "$form" 101)"
    compare "$form: its metric" written lost "$(has "$form" 50)"
  done
}

has() { grep -qwF -- "$2" "/run/$1.txt" && echo written || echo lost; }

machine look
