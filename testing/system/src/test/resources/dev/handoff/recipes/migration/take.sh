#!/bin/sh
aws ec2 assign-private-ip-addresses --allow-reassignment --private-ip-addresses 10.0.1.50 --network-interface-id @INTERFACE@
