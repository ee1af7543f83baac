# shellcheck shell=bash
# Shared by the scripts of this folder; sourced, not run.
#   packages NAME=VERSION...    downloads Debian packages with what they need, and unpacks them
#   machine FUNCTION            runs the function as root of a machine of its own that has them
#   compare WHAT EXPECTED SURPRISE SEEN    prints all; ends the script if SEEN is not SURPRISE
set -euo pipefail
export LC_ALL=C.UTF-8
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

packages() {
  local wanted
  printf 'Debian package %s\n' "$@"
  wanted=$(apt-get --simulate --yes --allow-downgrades --no-install-recommends install "$@" |
    sed -nE 's/^Inst ([^ ]+) (\[[^]]*\] )?\(([^ ]+) .*/\1=\3/p')
  mkdir -p "$folder/packages"
  # shellcheck disable=SC2046,SC2086 # one word for each package
  unpack "$folder/packages" $(printf '%s\n' $wanted "$@" | sort -u)
}

unpack() { # FOLDER NAME=VERSION...
  local into=$1 archives part
  shift
  archives=$(mktemp -d -p "$folder")
  (cd "$archives" && apt-get -qq -o APT::Sandbox::User=root download "$@")
  for part in "$archives"/*.deb; do dpkg-deb -x "$part" "$into"; done
  for part in bin sbin lib; do # Debian 12 has these folders in /usr
    if [ -d "$into/$part" ]; then
      mkdir -p "$into/usr/$part"
      cp -a "$into/$part/." "$into/usr/$part/"
    fi
  done
}

# Namespaces: an own network with nothing but loopback, own processes, own mounts. What it writes
# to /etc and /var lands in the temporary folder. All of it is gone when the function returns.
machine() {
  unshare --map-root-user --mount --net --pid --fork --kill-child --mount-proc bash -c "
    set -euo pipefail; $(declare -f); folder='$folder'; start_machine; $*"
}

start_machine() {
  local part
  mount -t overlay overlay -o "lowerdir=$folder/packages/usr:/usr" /usr
  for part in etc var; do
    mkdir -p "$folder/packages/$part" "$folder/new/$part" "$folder/work/$part"
    mount -t overlay overlay -o "userxattr,lowerdir=$folder/packages/$part:/$part" \
      -o "upperdir=$folder/new/$part,workdir=$folder/work/$part" "/$part"
  done
  mount -t tmpfs tmpfs /run
  mkdir -p /run/lock /run/resource-agents
  ip link set lo up
  export PATH=/usr/sbin:/usr/bin:/sbin:/bin
}

interface() { # NAME ADDRESS...: an interface that is up; its other end is in the same machine
  local name=$1 address
  shift
  ip link add "$name" type veth peer name "peer-$name"
  ip link set "peer-$name" up
  ip link set "$name" up
  for address; do ip address add "$address" dev "$name"; done
}

agent() { # AGENT ACTION PARAMETER=VALUE...: prints what a resource agent answers
  local agent=$1 action=$2 code=0
  shift 2
  env OCF_ROOT=/usr/lib/ocf HA_RSCTMP=/run/resource-agents OCF_RESOURCE_INSTANCE="$agent" \
    OCF_RESKEY_CRM_meta_interval=0 OCF_RESKEY_CRM_meta_timeout=20000 \
    "${@/#/OCF_RESKEY_}" "/usr/lib/ocf/resource.d/heartbeat/$agent" "$action" \
    </dev/null >>"$folder/agents.log" 2>&1 || code=$?
  case $code in
    0) echo "0 (success)" ;;
    1) echo "1 (failed)" ;;
    5) echo "5 (not installed)" ;;
    7) echo "7 (not running)" ;;
    *) echo "$code" ;;
  esac
}

compare() {
  printf '%s\n  expected: %s\n  seen:     %s\n' "$1" "$2" "$4"
  [ "$3" = "$4" ] || { printf '  changed:  it was "%s"\n' "$3"; exit 1; }
}
