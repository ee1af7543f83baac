# Two web servers in two zones with the same address on their loopback interface, and a route that points to one of
# them.

module "handoff" {
  source = "../../aws"

  name                = var.name
  artifact            = var.artifact
  runtime             = var.runtime
  emails              = var.emails
  deletion_protection = var.deletion_protection
}

module "network" {
  source = "../network"

  name             = var.name
  route_table_tags = module.handoff.tag
}

module "node" {
  source = "../../aws-node"

  deployment = module.handoff.deployment
  policy     = module.handoff.policies.node
  cluster    = "web"
  nodes      = keys(local.nodes)
  package    = var.package
  link       = { vpc_id = module.network.vpc }
  setup      = "dnf install --assumeyes nginx"
}

data "aws_ssm_parameter" "ami" {
  name = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}

locals {
  # Each node and its subnet.
  nodes = { srv-lb01 = 0, srv-lb02 = 1 }
}

resource "aws_instance" "node" {
  for_each = local.nodes

  ami                    = coalesce(var.ami, nonsensitive(data.aws_ssm_parameter.ami.value))
  instance_type          = var.instance_type
  subnet_id              = module.network.subnets[each.value]
  vpc_security_group_ids = [module.network.security_group, module.node.link_security_group]
  iam_instance_profile   = module.node.instance_profile
  user_data              = module.node.user_data[each.key]
  tags                   = merge(module.handoff.tag, { Name = each.key })

  # Otherwise AWS drops traffic for addresses that the interface does not have.
  source_dest_check = false

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1 # Containers cannot get the node's credentials.
  }

  # A newer image or another package would stop or replace both nodes in one apply. Renew them one
  # by one: `handoff standby`, `terraform apply -replace`, `handoff apply` for the new instance's and
  # interface's ids, `handoff online`.
  lifecycle {
    ignore_changes = [ami, user_data]
  }
}

# The route points to the interface, which does not inherit the instance's tags.
resource "aws_ec2_tag" "interface" {
  for_each = local.nodes

  resource_id = aws_instance.node[each.key].primary_network_interface_id
  key         = "handoff"
  value       = module.handoff.tag.handoff
}

# The route starts on the first node, so it works before the controller takes over. Without `ignore_changes`, an apply
# after a failover would move it back, and the controller would move it again.
resource "aws_route" "web" {
  route_table_id         = module.network.route_table
  destination_cidr_block = "${var.address}/32"
  network_interface_id   = aws_instance.node["srv-lb01"].primary_network_interface_id

  lifecycle {
    ignore_changes = [network_interface_id]
  }
}
