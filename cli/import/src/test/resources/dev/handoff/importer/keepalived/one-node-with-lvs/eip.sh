#!/bin/bash
export AWS_SECRET_ACCESS_KEY=hunter22
EIP=203.0.113.7
aws ec2 disassociate-address --public-ip $EIP
aws ec2 associate-address --public-ip $EIP --instance-id i-0aaa
mysql -phunter22 -e 'SET GLOBAL read_only=0'
