#!/usr/bin/env bash
set -eu
TABLES=("rtb-0aa" "rtb-0bb")
for table in "${TABLES[@]}"; do
  aws --region eu-west-1 ec2 replace-route --route-table-id "$table" \
    --destination-cidr-block 0.0.0.0/0 --instance-id "$(ec2-metadata -i | cut -d' ' -f2)"
done
