# What each type of address needs. Copy only the part for yours.
#
# The address starts on the first node, so it is reachable before the controller takes over. Without `ignore_changes`,
# an apply after a failover would move it back, and the controller would move it again.

# An Elastic IP. Do not use aws_eip_association. Each move replaces the association, and Terraform recreates the old one
# despite `ignore_changes`.
resource "aws_eip" "web" {
  # checkov:skip=CKV2_AWS_19:Handoff associates this address, and Terraform must not undo a failover.
  count = var.address_type == "elastic-ip" ? 1 : 0

  domain            = "vpc"
  network_interface = local.interfaces["srv-lb01"]
  tags              = merge(module.handoff.tag, { Name = "web" })

  lifecycle {
    ignore_changes = [network_interface, instance, associate_with_private_ip]
  }
}

# A route. Both nodes have the address on their loopback interface.
resource "aws_route" "web" {
  count = local.routed ? 1 : 0

  route_table_id         = module.network.route_table
  destination_cidr_block = "${local.address}/32"
  network_interface_id   = local.interfaces["srv-lb01"]

  lifecycle {
    ignore_changes = [network_interface_id]
  }
}

# A private IP. A separate interface outlives its instance, so the address, tag and spec stay valid.
resource "aws_network_interface" "node" {
  for_each = local.private ? local.nodes : {}

  subnet_id       = module.network.subnets[0]
  security_groups = local.security_groups
  tags            = merge(module.handoff.tag, { Name = each.key })

  # The list is ordered: the first entry is the primary IP.
  private_ip_list_enabled = true
  private_ip_list = concat(
    [cidrhost(module.network.cidrs[0], 11 + each.value)],
    each.key == "srv-lb01" ? [local.address] : [],
  )

  # For an aws_instance without a separate interface, use `ignore_changes = [secondary_private_ips]`.
  lifecycle {
    ignore_changes = [private_ip_list, private_ips, private_ips_count]
  }
}

# An Elastic IP or a route points to the instance's own interface, which does not inherit the instance's tags.
resource "aws_ec2_tag" "interface" {
  for_each = local.private ? {} : local.nodes

  resource_id = local.interfaces[each.key]
  key         = "handoff"
  value       = module.handoff.tag.handoff
}
