#!/bin/sh
# Kills a node's exclusive services when its lease expires, even if the beacon is dead.
# KillTimer.java starts this script.
#
# usage: kill-timer.sh FILE NUMBER     waits until the lease in FILE expires, and kills the targets in FILE.
#                                      Exits instead if FILE is gone or has a timer number above NUMBER.
#        kill-timer.sh now TARGET...   kills the targets immediately
#
# A target is one of:
#   unit:NAME/FLAG     a systemd unit. FLAG is the file in $NO_START that keeps the unit from starting.
#   mark:NUMBER/FILE   a supervised process. NUMBER is its ProcessMark, and FILE is its pid file in $PIDS.
#   named:NAME         a unit in the spec. This target kills nothing. It keeps the unit from being killed
#                      together with a timer, socket or path unit that triggers it.
trap 'kill $! 2>/dev/null; exit' TERM
file=$1
shift
targets=$*
while [ "$file" != now ]; do
  read -r uptime _ </proc/uptime
  read -r newest end targets <"$file" && [ "$newest" -le "$1" ] || exit 0
  # Compute the remaining time in hundredths of a second. Prefix the two decimals of the uptime with 1, and
  # compensate with 100, because the shell would read 08 and 09 as octal.
  left=$((end - ${uptime%.*} * 100 - 1${uptime#*.} + 100))
  [ "$left" -gt 0 ] || break
  sleep "$((left / 100)).$((left / 10 % 10))$((left % 10))" &
  wait
done 2>/dev/null
trap '' TERM
# Prints the pids of the process in pid file $1, of its descendants, and of the members of their process groups.
# Prints nothing if the file is from another boot or the pid has been reused.
family() {
  read -r leader started boot <"$1" && read -r booted </proc/sys/kernel/random/boot_id &&
    [ "$boot" = "$booted" ] || return
  grep -Has '' /proc/[0-9]*/stat | awk -v leader="$leader" -v started="$started" '
    {
      split($0, path, "/"); pid = path[3]; sub(/.*[)] /, "")
      parent[pid] = $2; group[pid] = $3; since[pid] = $20
    }
    END {
      if (leader in since && since[leader] != started) exit
      ours[leader]
      do {
        more = 0
        for (pid in parent) if (!(pid in ours) && (parent[pid] in ours || group[pid] in ours)) {
          ours[pid]; more = 1
        }
      } while (more)
      for (pid in ours) print pid
    }'
}
# Succeeds if process $1 is in the beacon's control group, or if $CGROUP is empty. The ProcessMark alone
# does not prove that a process belongs to a service, because any user can set the mark.
is_ours() {
  [ -n "$CGROUP" ] || return 0
  while read -r line; do
    case $line/ in "$CGROUP"/*) return ;; esac
  done <"/proc/$1/cgroup"
  false
}
# Prints property $1 of unit $2. Removes the quoting that systemctl adds to a name that contains a backslash.
show() {
  systemctl show --property="$1" -- "$2" | sed 's/^[^=]*=//; s/"//g; s/\\\\/\\/g'
}
is_named() {
  for alias in $(show Names "$1"); do
    case " $targets " in *" named:$alias "*) return ;; esac
  done
  false
}
# Prints the units that the timer, socket or path unit $1 starts. Finds a socket's per-connection instances
# by name, because Triggers= no longer lists them after a daemon-reload.
triggered() {
  case $1 in *.timer | *.socket | *.path) ;; *) return ;; esac
  if [ "$(show Accept "$1")" = yes ]; then
    prefix=${1%.socket}
    systemctl list-units --plain --no-legend --full --state=active,activating,deactivating,reloading,inactive \
      -- "${prefix%%@*}@[0-9]*.service" | awk '{ print $1 }'
  else
    show Triggers "$1"
  fi
}
# Kills the units that are part of unit $1 or triggered by it, which are the units that UnitMembers.java finds.
# The other arguments are the units through which the recursion reached $1. They are skipped to avoid cycles.
kill_members() {
  # Kill the PartOf= units, because a systemd target, or postgresql.service on Debian, has its processes there.
  for part in $(show ConsistsOf "$1"); do kill_member "$part" "$@" & done
  for job in $(triggered "$1"); do is_named "$job" || kill_member "$job" "$@" & done
  wait
}
kill_member() {
  member=$1
  shift
  case " $* " in *" $member "*) return ;; esac
  # Stop the unit as well as killing it, because the stop cancels a start that is still waiting for another unit.
  systemctl stop --no-block -- "$member"
  systemctl kill --signal=SIGKILL -- "$member"
  kill_members "$member" "$@"
}
for target in $targets; do
  name=${target#*:}
  name=${name%/*}
  case $target in
    unit:*)
      # Create the no-start flag first. Otherwise a socket or timer unit could start the unit again
      # while the new owner is running the service.
      mkdir -p "$NO_START" && true >"$NO_START/${target#*/}"
      systemctl kill --signal=SIGKILL -- "$name"
      # Also stop the unit, because only a stop undoes a mount or a oneshot unit, and keeps Restart= from applying.
      systemctl stop --no-block -- "$name"
      kill_members "$name" &
      # Kill the unit again if it has a main process, because Restart= may have restarted it before the stop.
      systemctl kill --signal=SIGKILL --kill-who=main -- "$name" &&
        systemctl kill --signal=SIGKILL -- "$name"
      wait ;;
    mark:*)
      # Kill the processes three times, because a process may fork while it is being killed.
      for _ in 1 2 3; do
        # Find the processes both by the pid file and by the ProcessMark, because either can be missing:
        # runuser, su and sudo reset the mark, and the pid file cannot be written to a full disk.
        for pid in $(family "$PIDS/${target#*/}"); do kill -s KILL -- "-$pid" "$pid"; done
        grep -ls "^Max file locks  *$name " /proc/[0-9]*/limits |
          while IFS=/ read -r _ _ pid _; do is_ours "$pid" && kill -KILL "$pid"; done
      done ;;
  esac 2>/dev/null &
done
wait
