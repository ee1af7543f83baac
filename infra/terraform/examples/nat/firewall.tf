resource "aws_security_group" "nat" {
  name        = "${var.name}-nat"
  description = "NAT instances"
  vpc_id      = module.network.vpc
  tags        = { Name = "${var.name}-nat" }
}

resource "aws_vpc_security_group_ingress_rule" "inside" {
  security_group_id = aws_security_group.nat.id
  description       = "Clients, the peer link and conntrackd"
  cidr_ipv4         = local.cidr
  ip_protocol       = "-1"
}

# After a failover, replies arrive for connections that this node's security group has never seen. The node's own
# firewall drops whatever belongs to no connection. For ICMP the numbers are the type "unreachable" and any code.
resource "aws_vpc_security_group_ingress_rule" "replies" {
  for_each = { tcp = [8192, 65535], udp = [8192, 65535], icmp = [3, -1] }

  security_group_id = aws_security_group.nat.id
  description       = "Replies to connections that the other node opened"
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = each.key
  from_port         = each.value[0]
  to_port           = each.value[1]
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id = aws_security_group.nat.id
  description       = "Translated traffic, packages and the state store"
  cidr_ipv4         = "0.0.0.0/0"
  ip_protocol       = "-1"
}
