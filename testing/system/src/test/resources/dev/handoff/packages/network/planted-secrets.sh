# shellcheck shell=sh
# Installs the programs of planted-secrets.yaml. Each quotation begins with "said-", by which the
# test knows that it has arrived.
program() {
  mkdir -p "${1%/*}"
  { echo '#!/bin/sh'; cat; } >"$1"
  chmod 755 "$1"
}

program /srv/say <<'END'
[ "$1" != value ] || exec echo said-value:token=planted-output
[ -e /srv/fail ] || exit 0
echo "said-$1 $(cat "/srv/$1")"
exit 1
END

program /srv/echo <<'END'
[ -e /srv/fail ] || exec echo 1
echo "said-$1 ${2#*=}"
exit 1
END

program /srv/server <<'END'
until [ -e /srv/fail ]; do sleep 0.2; done
echo "said-process $LOGIN $API_TOKEN"
exit 1
END

program /srv/hook <<'END'
case $1 in
  start) touch /run/hook ;;
  stop) exec rm -f /run/hook ;;
  monitor) [ -e /run/hook ] || exit 7 ;;
esac
exec /srv/echo hook "$2"
END

program /usr/lib/ocf/resource.d/test/talker <<'END'
case $1 in
  start) touch /run/talker ;;
  stop) exec rm -f /run/talker ;;
  monitor) [ -e /run/talker ] || exit 7 ;;
esac
[ -e /srv/fail ] || exit 0
echo "ocf-exit-reason:said-agent $OCF_RESKEY_login $OCF_RESKEY_old_password $OCF_RESKEY_url"
exit 1
END

# The pause lets the journal attribute the line to the unit before the unit ends.
program /srv/unit <<'END'
until [ -e /srv/fail ]; do sleep 0.2; done
echo 'FATAL: said-unit PGPASSWORD=planted-output'
sleep 1
exit 1
END
printf '[Service]\nExecStart=/srv/unit\n' >/etc/systemd/system/talker.service
systemctl daemon-reload
