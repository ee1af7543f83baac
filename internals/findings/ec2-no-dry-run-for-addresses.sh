#!/bin/bash
# EC2's calls have the parameter "DryRun": the answer says whether the caller has the permission,
# and nothing is changed. So the role of a failover script can be tested before the night when it
# is needed; for an Elastic IP and for a route that works. The four calls that move a private or an
# IPv6 address between machines are among some forty without this parameter.
# Hurt: operators who learn at the first failover that the role lacks AssignPrivateIpAddresses.
# Read from the model of the interface that AWS's own SDK for Python has; nothing is called.
. "$(dirname "$0")/lib.sh"
packages python3-botocore=1.29.27+repack-1

look() {
  /usr/bin/python3 - >/run/calls <<'END'
from botocore.session import Session
model = Session().get_service_model("ec2")
for name in model.operation_names:
    shape = model.operation_model(name).input_shape
    print(name, "DryRun" if shape and "DryRun" in shape.members else "none")
END
  local call
  for call in AssociateAddress DisassociateAddress ReplaceRoute StopInstances; do
    compare "$call" DryRun DryRun "$(dry_run "$call")"
  done
  for call in {Assign,Unassign}{PrivateIp,Ipv6}Addresses; do
    compare "$call" DryRun none "$(dry_run "$call")"
  done
  compare "calls without DryRun" 0 43 "$(grep -c ' none$' /run/calls)"
}

dry_run() { sed -n "s/^$1 //p" /run/calls; }

machine look
