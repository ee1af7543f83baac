#!/bin/bash
source /etc/keepalived/ids.env
function claim {
  oci network public-ip update --force --public-ip-id "$PUBLIC" --private-ip-id "$1"
}
claim "$@"
