#!/bin/sh
until aws ec2 assign-private-ip-addresses --allow-reassignment \
  --network-interface-id "$(cat /etc/eni)" --private-ip-addresses "$1"
do sleep 1; done
