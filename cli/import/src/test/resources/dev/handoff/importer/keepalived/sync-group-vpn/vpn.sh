#!/bin/bash
up() {
  aws ec2 associate-address --allocation-id eipalloc-0dd --private-ip-address 10.0.1.70 \
    --network-interface-id "$(cat /etc/eni)"
  sudo systemctl restart strongswan.service
}
if [[ "$3" == "MASTER" ]]; then
  up
elif [ "$3" = "STOP" ]; then
  echo bye
else
  service strongswan stop
fi
