#!/bin/sh
# Performs the steps of 'handoff enroll' on a node. Run this script as root, and pass it the name of
# a function and that function's arguments. The functions are inspect, download_dependencies,
# set_edits_aside, start_beacon, await_drained and remove_beacon.
# 'handoff enroll' passes no arguments, and appends the function call to the script instead.
set -eu
PATH=$PATH:/usr/sbin:/sbin
config=/etc/handoff/beacon.yaml
# A copy of beacon.yaml as this script or the first boot last wrote it, used to detect manual edits.
written=$config.enrolled
# The directory with a copy of the installed package, for comparison and rollback. The package's own
# scripts delete this directory, so no stale copy remains if the beacon is installed another way.
kept=/var/cache/handoff-beacon

fail() {
  echo "$*" >&2
  exit 1
}

# Runs a program, and hides its output. If the program fails, exits with the end of that output.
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

# Updates apt's package lists. Errors are ignored, because a failing repository may not be the one
# that provides Java.
update_apt_lists() {
  apt_get update >/dev/null 2>&1 || :
}

# Prints the SHA-256 of the installed package, or nothing if $kept has no copy of the package.
installed_digest() {
  sha256sum "$kept"/* 2>/dev/null | cut -d ' ' -f 1
}

active_groups() {
  handoff-beacon metrics 2>/dev/null | grep -c '^handoff_group_active{.*} 1\.0$' || :
}

has_stored_heartbeat() {
  handoff-beacon metrics 2>/dev/null | grep -q '^handoff_heartbeats_acknowledged_total [1-9]'
}

# Prints the cluster that beacon.yaml names, or nothing if there is no such file.
configured_cluster() {
  tr -d "\"'" 2>/dev/null <"$config" | sed -n 's/^cluster *: *\([A-Za-z0-9-]*\).*/\1/p' | head -n 1
}

# Prints facts about this node as name=value lines.
# Optional argument: the new content of beacon.yaml. If it is given, the function fails if writing
# that content would overwrite a manual edit.
inspect() {
  format=$(format)
  echo "format=$format"
  echo "machine=$(uname -m)"
  echo "libc=$(getconf GNU_LIBC_VERSION)"
  echo "package=$(installed_digest)"
  echo "groups=$(active_groups)"
  echo "instance=$(cat /var/lib/cloud/data/instance-id 2>/dev/null)"
  echo "heading=$(grep -s -m 1 . "$config")"
  echo "cluster=$(configured_cluster)"
  [ $# = 0 ] || refuse_edits "$1"
}

# Fails if writing the new beacon.yaml would overwrite a manual edit.
# Argument: the new content of beacon.yaml.
refuse_edits() {
  [ -e "$config" ] && [ -e "$written" ] || return 0
  now=$(cat "$config")
  [ "$now" = "$(cat "$written")" ] || [ "$now" = "$(printf %s "$1")" ] ||
    fail "$config was changed by hand:
$(diff -U 0 "$written" "$config" 2>/dev/null | tail -n +3 || :)
Put that into beacon_settings: in terraform.tfvars, followed by 'terraform apply', or in beacon_settings.yaml. Then run
'handoff enroll --overwrite', which keeps the edited file as $config.edited."
}

# Saves a manually edited beacon.yaml as beacon.yaml.edited, and allows it to be overwritten.
set_edits_aside() {
  if [ -e "$config" ] && [ "$(cat "$config")" != "$(cat "$written" 2>/dev/null)" ]; then
    cp -p "$config" "$config.edited" && cp -p "$config" "$written"
  fi
}

# Saves a package in $work, verifies its checksum, and sets $package to the saved file.
# Arguments: the package's file name, its SHA-256, and a command that prints the package's content.
receive_package() {
  package=$work/$1
  (eval "$3") >"$package"
  echo "$2  $package" | sha256sum --check --status || fail "$1 was damaged on its way"
}

# Checks that this node can get a package's dependencies, and prints unavailable=REASON if it
# cannot. Nothing is installed, but the dependencies are downloaded into the package manager's
# cache, because a node may list a repository that it cannot reach.
# Arguments: the same as for receive_package.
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

# Installs a package, and keeps a copy in $kept. The package is reinstalled even if its version is
# already installed, because a rebuild with a newer Java has the same version number.
# Argument: the package file.
install_package() {
  default_java=$(readlink /etc/alternatives/java || :)
  case $1 in
    *.rpm)
      verb=install
      [ "$(rpm --query --package "$1")" != "$(rpm --query handoff-beacon)" ] || verb=reinstall
      # Disable the repositories, because a backup node without the Elastic IP often cannot reach
      # them. Only the noarch package needs a repository, to get the distribution's Java.
      case $1 in *.noarch.rpm) unused= ;; *) unused='--disablerepo=*' ;; esac
      if ! output=$(LC_ALL=C dnf "$verb" --assumeyes ${unused:+"$unused"} "$1" 2>&1); then
        case $output in *'not signed'* | *'GPG check FAILED'*)
          fail "this machine installs only signed packages: import the release's key and give --packages a folder with the release's rpm files, or sign your own build by 'rpmsign --addsign'; as a last resort, set localpkg_gpgcheck=0 in /etc/dnf/dnf.conf" ;;
        esac
        fail "dnf failed: $(echo "$output" | tail -n 15)"
      fi
      ;;
    *)
      # Update the package lists only for the package without Java, because only that package needs
      # a download: the distribution's Java.
      case $1 in *_all.deb) update_apt_lists ;; esac
      quietly apt_get install --reinstall --allow-downgrades --no-install-recommends "$1"
      ;;
  esac
  # If installing the distribution's Java 25 has changed the default Java, restore the previous
  # default, so that other programs keep their Java version.
  if [ -x "$default_java" ] && [ "$default_java" != "$(readlink /etc/alternatives/java)" ]; then
    quietly update-alternatives --set java "$default_java"
  fi
  rm -rf "$kept" && mkdir "$kept" && ln "$1" "$kept"
}

# Starts or restarts the beacon, and waits for its first heartbeat. A restart of the beacon leaves
# the node's services running.
# Argument: 'start' or 'restart'.
await_beat() {
  # Ignore errors from systemctl, because 'handoff-beacon wait' reports why the beacon did not
  # start.
  systemctl "$1" handoff-beacon 2>/dev/null || :
  handoff-beacon wait
}

# Installs $package if it is set, writes the new configuration, and waits for a heartbeat. The
# package is installed first, because only the new beacon version can validate the new
# configuration.
# Argument: the new content of beacon.yaml.
change() {
  [ -z "$package" ] || install_package "$package" || exit
  (umask 077 && printf %s "$1" >"$config.new") || exit
  problems=$(handoff-beacon validate --config "$config.new" 2>&1) ||
    fail "the beacon does not accept the new configuration:
$problems"
  action=start
  [ "$(cat "$config.new")" = "$(cat "$config" 2>/dev/null)" ] || action=restart
  # If $written does not exist, save the old configuration before replacing it, because it may have
  # been written manually.
  [ -e "$written" ] || [ "$action" = start ] || set_edits_aside || exit
  mv "$config.new" "$config" && cp -p "$config" "$written" || exit
  quietly systemctl enable handoff-beacon
  await_beat "$action"
}

# Restores the previous configuration and package after a failed change, and reports the result.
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

# Installs a configuration and, optionally, a package, and waits for a heartbeat. On failure, a
# previously working beacon is rolled back. A beacon that is not running, or has stored no heartbeat
# since it started, keeps the new files, because it may only be waiting for a permission to take
# effect.
# Arguments: the content of beacon.yaml, optionally followed by the arguments of receive_package.
start_beacon() {
  refuse_edits "$1"
  # Ignore SIGHUP, and print nothing until the end, so that a lost connection cannot abort the
  # change halfway.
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

# Waits until the node serves no group, and fails if it still does after a few seconds. The beacon
# learns of a recent 'handoff standby' or 'handoff destroy' only with its next heartbeat.
await_drained() {
  tries=0
  while [ "$(active_groups)" -gt 0 ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 12 ] ||
      fail "it still serves a group. Run 'handoff standby' for this node, or 'handoff destroy', first."
    sleep 1
  done
}

remove_beacon() {
  # Check again, because removing the beacon stops the node's services, and a failover may have
  # brought a group here since all nodes were checked.
  await_drained
  if command -v handoff-beacon >/dev/null; then
    case $(format) in
      deb) quietly apt_get purge handoff-beacon ;;
      rpm) quietly dnf remove --assumeyes --noautoremove handoff-beacon ;;
    esac
  fi
  rm -rf "$config" "$config.new" "$written" /var/lib/handoff
}

"$@"
