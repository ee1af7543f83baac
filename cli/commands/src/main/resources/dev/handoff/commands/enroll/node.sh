#!/bin/sh
# The steps of 'handoff enroll' on a node. Run it as root, with a function and its arguments:
# inspect, download_dependencies, set_edits_aside, start_beacon or remove_beacon.
# 'handoff enroll' appends that call to this text instead.
set -eu
PATH=$PATH:/usr/sbin:/sbin
config=/etc/handoff/beacon.yaml
# The configuration as it was last written here or at the first boot. It shows edits by hand.
written=$config.enrolled
# Holds the package that was installed last. Any other installation deletes this folder.
kept=/var/cache/handoff-beacon

fail() {
  echo "$*" >&2
  exit 1
}

# Shows a program's output only if it fails.
quietly() {
  output=$("$@" 2>&1) || fail "$1 failed: $(echo "$output" | tail -n 15)"
}

format() {
  if command -v apt-get >/dev/null; then
    echo deb
  elif command -v dnf >/dev/null; then
    echo rpm
  else
    fail "this machine has neither apt-get nor dnf"
  fi
}

apt_get() {
  DEBIAN_FRONTEND=noninteractive apt-get --yes -o DPkg::Lock::Timeout=300 "$@"
}

# Ignores errors, because the repository that fails may not be the one that has Java.
update_apt_lists() {
  apt_get update >/dev/null 2>&1 || :
}

# Prints nothing if the beacon was not installed by this script.
installed_digest() {
  sha256sum "$kept"/* 2>/dev/null | cut -d ' ' -f 1
}

active_groups() {
  handoff-beacon metrics 2>/dev/null | grep -c '^handoff_group_active{.*} 1\.0$' || :
}

has_stored_heartbeat() {
  handoff-beacon metrics 2>/dev/null | grep -q '^handoff_heartbeats_acknowledged_total [1-9]'
}

# Argument, if an edit by hand is to fail this step: the next content of beacon.yaml.
inspect() {
  format=$(format)
  echo "format=$format"
  echo "machine=$(uname -m)"
  echo "libc=$(getconf GNU_LIBC_VERSION)"
  echo "package=$(installed_digest)"
  echo "groups=$(active_groups)"
  echo "instance=$(cat /var/lib/cloud/data/instance-id 2>/dev/null)"
  echo "heading=$(grep -s -m 1 . "$config")"
  [ $# = 0 ] || refuse_edits "$1"
}

# Argument: the next content of beacon.yaml. Fails if writing it would lose an edit.
refuse_edits() {
  [ -e "$config" ] && [ -e "$written" ] || return 0
  now=$(cat "$config")
  [ "$now" = "$(cat "$written")" ] || [ "$now" = "$(printf %s "$1")" ] ||
    fail "$config was changed by hand:
$(diff -U 0 "$written" "$config" 2>/dev/null | tail -n +3 || :)
Put that into beacon_settings: in terraform.tfvars, followed by 'terraform apply', or in beacon_settings.yaml. Then run
'handoff enroll --overwrite', which keeps the edited file as $config.edited."
}

# Gives up the edits, but keeps a copy of them.
set_edits_aside() {
  if [ -e "$config" ] && [ "$(cat "$config")" != "$(cat "$written" 2>/dev/null)" ]; then
    cp -p "$config" "$config.edited" && cp -p "$config" "$written"
  fi
}

# Saves a package in $work, and sets $package to that file. Arguments: the package's name, its
# SHA-256, and a command that prints it.
receive_package() {
  package=$work/$1
  (eval "$3") >"$package"
  echo "$2  $package" | sha256sum --check --status || fail "$1 was damaged on its way"
}

# Prints unavailable=REASON unless this node can get what a package depends on, and installs nothing.
# It downloads the dependencies into the package manager's cache, because a node may list a repository
# that it cannot reach. Arguments: those of receive_package.
download_dependencies() {
  work=$(mktemp -d "$kept.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  receive_package "$@"
  case $package in
    *.rpm) output=$(dnf install --assumeyes --downloadonly "$package" 2>&1) ;;
    *)
      update_apt_lists
      output=$(apt_get install --download-only --allow-downgrades --no-install-recommends "$package" 2>&1)
      ;;
  esac || echo "unavailable=$(echo "${output:-no reason}" | tail -n 4 | tr -s '\n ' ' ')"
}

# Argument: the file. A rebuild with a newer Java has the installed version, and must still arrive.
install_package() {
  default_java=$(readlink /etc/alternatives/java || :)
  case $1 in
    *.rpm)
      verb=install
      [ "$(rpm --query --package "$1")" != "$(rpm --query handoff-beacon)" ] || verb=reinstall
      # The backup of an Elastic IP often reaches no repository. Only the distribution's Java needs one.
      case $1 in *.noarch.rpm) unused= ;; *) unused='--disablerepo=*' ;; esac
      if ! output=$(LC_ALL=C dnf "$verb" --assumeyes ${unused:+"$unused"} "$1" 2>&1); then
        case $output in *'not signed'* | *'GPG check FAILED'*)
          fail "this machine installs only signed packages: import the release's key and give --packages a folder with the release's rpm files, or sign your own build by 'rpmsign --addsign'; as a last resort, set localpkg_gpgcheck=0 in /etc/dnf/dnf.conf" ;;
        esac
        fail "dnf failed: $(echo "$output" | tail -n 15)"
      fi
      ;;
    *)
      # Only this package needs another one, and so the current lists: the distribution's Java.
      case $1 in *_all.deb) update_apt_lists ;; esac
      quietly apt_get install --reinstall --allow-downgrades --no-install-recommends "$1"
      ;;
  esac
  # If the distribution's Java 25 has made itself the default, give other programs their Java back.
  if [ -x "$default_java" ] && [ "$default_java" != "$(readlink /etc/alternatives/java)" ]; then
    quietly update-alternatives --set java "$default_java"
  fi
  rm -rf "$kept" && mkdir "$kept" && ln "$1" "$kept"
}

# Arguments: 'start' or 'restart'. A restart of the beacon leaves its services running.
await_beat() {
  # If it does not start, 'wait' gives the reason.
  systemctl "$1" handoff-beacon 2>/dev/null || :
  handoff-beacon wait
}

# Argument: the content of beacon.yaml. The package comes first, because only its own version of
# the beacon can judge the new configuration.
change() {
  [ -z "$package" ] || install_package "$package" || exit
  (umask 077 && printf %s "$1" >"$config.new") || exit
  problems=$(handoff-beacon validate --config "$config.new" 2>&1) ||
    fail "the beacon does not accept the new configuration:
$problems"
  action=start
  [ "$(cat "$config.new")" = "$(cat "$config" 2>/dev/null)" ] || action=restart
  # Without a record of what was written, the old file may be anybody's work.
  [ -e "$written" ] || [ "$action" = start ] || set_edits_aside || exit
  mv "$config.new" "$config" && cp -p "$config" "$written" || exit
  quietly systemctl enable handoff-beacon
  await_beat "$action"
}

# Undoes a change that has failed, and says what the node runs now.
restore() {
  action=start
  if [ "$(cat "$work/beacon.yaml")" != "$(cat "$config")" ]; then
    mv "$work/beacon.yaml" "$config" && cp -p "$config" "$written" || exit
    action=restart
  fi
  restored="the previous configuration"
  if [ -n "$package" ] && [ -d "$work/previous" ]; then
    install_package "$work"/previous/* || exit
    restored="the previous package and configuration"
  elif [ -n "$package" ]; then
    echo "The previous package cannot be restored, because it was installed in another way."
  fi
  await_beat "$action" >/dev/null && echo "The beacon runs with $restored."
}

# Gives the node a configuration, and perhaps a package. If no beat follows, a beacon that worked
# before gets both back. One that never worked keeps them: it may only be waiting for a permission.
# Arguments: the content of beacon.yaml; then the package's name, its SHA-256, and a command that
# prints it.
start_beacon() {
  refuse_edits "$1"
  # A lost connection must not end this halfway. So nothing is printed before the end, either.
  trap '' HUP
  work=$(mktemp -d "$kept.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  package=
  if [ $# -gt 1 ] && [ "$3" != "$(installed_digest)" ]; then
    receive_package "$2" "$3" "$4"
  fi
  if has_stored_heartbeat; then
    cp -p "$config" "$work/beacon.yaml"
    [ ! -d "$kept" ] || cp -al "$kept" "$work/previous"
  fi
  if said=$(change "$1" 2>&1); then
    echo "$said"
  elif [ ! -e "$work/beacon.yaml" ]; then
    fail "$said"
  elif undone=$(restore 2>&1); then
    fail "$said
$undone"
  else
    fail "$said
Going back has failed too, so this node cannot take over: $undone"
  fi
}

remove_beacon() {
  # Removal stops what the node serves. A beacon learns of 'standby' or 'destroy' with its next beat.
  tries=0
  while [ "$(active_groups)" -gt 0 ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 12 ] ||
      fail "it still serves a group. Run 'handoff standby' for this node, or 'handoff destroy', first."
    sleep 1
  done
  if command -v handoff-beacon >/dev/null; then
    case $(format) in
      deb) quietly apt_get purge handoff-beacon ;;
      rpm) quietly dnf remove --assumeyes --noautoremove handoff-beacon ;;
    esac
  fi
  rm -rf "$config" "$config.new" "$written" /var/lib/handoff
}

"$@"
