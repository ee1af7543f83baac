#!/bin/sh
# Kills a node's exclusive services when its lease ends, even if the beacon is dead. KillTimer.java starts it.
#
# usage: kill-timer.sh FILE NUMBER     waits until the end that FILE names, unless a timer with a higher number runs
#        kill-timer.sh now TARGET...   kills at once
# A target is unit:NAME/FLAG with a file in $NO_START, or mark:NUMBER/FILE with one in $PIDS.
# named:NAME kills nothing. It is a unit of the spec, which does not end with the unit that triggers it.
trap 'kill $! 2>/dev/null; exit' TERM
file=$1
shift
targets=$*
while [ "$file" != now ]; do
  read -r uptime _ </proc/uptime
  read -r newest end targets <"$file" && [ "$newest" -le "$1" ] || exit 0
  # The uptime has two decimals. The leading 1 keeps 08 and 09 from being read as octal.
  left=$((end - ${uptime%.*} * 100 - 1${uptime#*.} + 100))
  [ "$left" -gt 0 ] || break
  sleep "$((left / 100)).$((left / 10 % 10))$((left % 10))" &
  wait
done 2>/dev/null
trap '' TERM
# Prints the process of a pid file, its descendants, and the members of their groups.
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
# Any user can set the mark. So it counts only in the beacon's control group, if $CGROUP names that.
is_ours() {
  [ -n "$CGROUP" ] || return 0
  while read -r line; do
    case $line/ in "$CGROUP"/*) return ;; esac
  done <"/proc/$1/cgroup"
  false
}
# Prints a property of a unit. systemctl quotes a name that has a backslash.
show() {
  systemctl show --property="$1" -- "$2" | sed 's/^[^=]*=//; s/"//g; s/\\\\/\\/g'
}
is_named() {
  for alias in $(show Names "$1"); do
    case " $targets " in *" named:$alias "*) return ;; esac
  done
  false
}
# Prints what a timer, a socket or a path starts. After a daemon-reload, a socket's Triggers= lacks its instances.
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
# Kills the units that belong to one, as UnitMembers.java finds them. The other arguments are those on the way to it.
kill_members() {
  # A target, or postgresql.service on Debian, has its processes in other units.
  for part in $(show ConsistsOf "$1"); do kill_member "$part" "$@" & done
  for job in $(triggered "$1"); do is_named "$job" || kill_member "$job" "$@" & done
  wait
}
kill_member() {
  member=$1
  shift
  case " $* " in *" $member "*) return ;; esac
  # The stop also cancels a start that still waits for another unit.
  systemctl stop --no-block -- "$member"
  systemctl kill --signal=SIGKILL -- "$member"
  kill_members "$member" "$@"
}
for target in $targets; do
  name=${target#*:}
  name=${name%/*}
  case $target in
    unit:*)
      # Or a socket or a timer would start the unit again, beside the new owner.
      mkdir -p "$NO_START" && true >"$NO_START/${target#*/}"
      systemctl kill --signal=SIGKILL -- "$name"
      # The stop undoes a mount or a oneshot unit, and keeps Restart= from applying.
      systemctl stop --no-block -- "$name"
      kill_members "$name" &
      # Restart= may have been faster than the stop.
      systemctl kill --signal=SIGKILL --kill-who=main -- "$name" &&
        systemctl kill --signal=SIGKILL -- "$name"
      wait ;;
    mark:*)
      # More than once, because a process may fork while it is being killed.
      for _ in 1 2 3; do
        # runuser, su and sudo reset the mark, and a full disk has no pid file.
        for pid in $(family "$PIDS/${target#*/}"); do kill -s KILL -- "-$pid" "$pid"; done
        grep -ls "^Max file locks  *$name " /proc/[0-9]*/limits |
          while IFS=/ read -r _ _ pid _; do is_ours "$pid" && kill -KILL "$pid"; done
      done ;;
  esac 2>/dev/null &
done
wait
