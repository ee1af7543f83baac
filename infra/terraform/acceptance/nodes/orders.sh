#!/bin/sh
# Runs an acceptance run's orders on clouds with no fast remote command service. An object in the run's bucket holds one
# order, "order ID WORD", which is replaced by "done ID TIME OUTPUT". Only the commands below are accepted, so a leaked
# URL allows no more than the run itself can do. Usage: orders.sh URL
set -u
url=$1

while sleep 1; do
  # shellcheck disable=SC2046 # words
  set -- $(curl --fail --silent --max-time 5 "$url")
  [ "${1:-}" = order ] || continue
  id=$2
  time=$(date +%s.%N)
  output=
  case $3 in
    kill) systemctl kill --signal=KILL handoff-acceptance ;;
    # Only the beacon is cut off: clients and the metadata service are not.
    cut) systemctl set-property --runtime handoff-beacon IPAddressDeny=any \
      IPAddressAllow=localhost IPAddressAllow=link-local ;;
    join) systemctl set-property --runtime handoff-beacon IPAddressDeny= IPAddressAllow= ;;
    denials) output=$({ getenforce; ausearch --input-logs --message avc,user_avc,selinux_err | tail -c 60000; } 2>&1) ;;
    *) continue ;;
  esac
  curl --fail --silent --max-time 5 --request PUT --data-binary "done $id $time $output" "$url"
done
