#!/bin/sh
EC2="aws ec2 --output text"
$EC2 replace-route --destination-cidr-block=$1/32 --route-table-id=$2 --network-interface-id=$3
