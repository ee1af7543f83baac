#!/bin/bash
# Behind a load balancer of Azure, ocf:heartbeat:azure-lb opens the port that the balancer probes,
# so that the active node gets the traffic. It runs "nc -l -k PORT". On Debian "nc" is usually
# netcat-traditional, which wants "-l -p PORT", and so listens on a random port. The agent looks
# only at the process: start and monitor succeed. The balancer finds the port closed on both nodes
# and sends traffic to neither, while the cluster reports no fault.
# Remedy: install netcat-openbsd, or set nc=/usr/bin/socat.
. "$(dirname "$0")/lib.sh"
packages netcat-traditional=1.10-47 netcat-openbsd=1.219-1 resource-agents=1:4.12.0-2

look() {
  probe_port /usr/bin/nc.openbsd open
  probe_port /usr/bin/nc.traditional closed
}

probe_port() { # PROGRAM SURPRISE
  local parameters=(nc="$1" port=61000)
  echo "azure-lb with $1"
  compare start "0 (success)" "0 (success)" "$(agent azure-lb start "${parameters[@]}")"
  sleep 1
  compare monitor "0 (success)" "0 (success)" "$(agent azure-lb monitor "${parameters[@]}")"
  compare "port 61000" open "$2" \
    "$( (: </dev/tcp/127.0.0.1/61000) 2>/dev/null && echo open || echo closed)"
  agent azure-lb stop "${parameters[@]}" >/dev/null
}

machine look
