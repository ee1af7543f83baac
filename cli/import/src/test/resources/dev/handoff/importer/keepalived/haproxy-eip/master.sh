#!/bin/bash
ALLOCATION=eipalloc-0a1b2c3d
ME=$(curl -s http://169.254.169.254/latest/meta-data/instance-id)
/usr/local/bin/aws ec2 associate-address --allow-reassociation \
  --allocation-id "$ALLOCATION" --instance-id "$ME" >>/var/log/failover.log 2>&1
