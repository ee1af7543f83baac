#!/bin/sh
echo "$(date) $1 $2 is $3" >> /var/log/vrrp.log
