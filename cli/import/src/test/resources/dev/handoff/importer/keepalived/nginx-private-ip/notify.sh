#!/bin/sh
STATE=$3
VIP="10.0.1.50"
ENI=`cat /etc/eni`
case $STATE in
  "MASTER") aws ec2 assign-private-ip-addresses --network-interface-id $ENI \
              --private-ip-addresses ${VIP} --allow-reassignment
            exit 0;;
  BACKUP|FAULT) logger "now $STATE; it's fine" ;;
  *) echo "unknown state"; exit 1 ;;
esac
