#!/bin/bash
# ocf:heartbeat:Delay puts a pause into a group. Its meta-data say that mondelay defaults to
# startdelay, and advise a monitor timeout of 30 s. But the monitor sleeps for 30 s whatever
# startdelay is, also while the resource is stopped. So with the advised timeout every probe fails.
# Hurt: who sets only startdelay. Remedy: set mondelay=0 and stopdelay=0.
. "$(dirname "$0")/lib.sh"
packages resource-agents=1:4.12.0-2

look() {
  agent Delay meta-data >/dev/null
  compare "documented default of mondelay" startdelay startdelay \
    "$(grep -A4 'name="mondelay"' "$folder/agents.log" | sed -n 's/.*Defaults to "\(.*\)".*/\1/p')"
  compare "advised timeout of the monitor" 30s 30s \
    "$(sed -n 's/.*name="monitor".*timeout="\([^"]*\)".*/\1/p' "$folder/agents.log")"
  SECONDS=0
  agent Delay monitor startdelay=1 >/dev/null
  compare "a probe with startdelay=1 takes" "1 s" "30 s or more" \
    "$([ "$SECONDS" -ge 30 ] && echo "30 s or more" || echo "$SECONDS s")"
}

machine look
