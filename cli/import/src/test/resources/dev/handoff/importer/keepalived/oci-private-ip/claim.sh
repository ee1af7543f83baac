#!/bin/bash
[ "$3" = MASTER ] || exit 0
VNIC=$(curl -s http://169.254.169.254/opc/v1/vnics/ | jq -r '.[0].vnicId')
/root/bin/oci network vnic assign-private-ip --auth instance_principal \
  --unassign-if-already-assigned --vnic-id "$VNIC" --ip-address 10.0.1.60
ip addr add 10.0.1.60/24 dev ens3
