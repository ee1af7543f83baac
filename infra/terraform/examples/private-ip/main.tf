# Two web servers in one subnet, and a secondary private IP that one of them has.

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

  name    = var.name
  subnets = 1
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
  # Each node and its own address.
  nodes = {
    srv-lb01 = cidrhost(module.network.cidrs[0], 11)
    srv-lb02 = cidrhost(module.network.cidrs[0], 12)
  }
}

# A separate interface outlives its instance, so the address, tag and spec stay valid.
resource "aws_network_interface" "node" {
  for_each = local.nodes

  subnet_id       = module.network.subnets[0]
  security_groups = [module.network.security_group, module.node.link_security_group]
  tags            = merge(module.handoff.tag, { Name = each.key })

  # The list is ordered: the first entry is the primary IP. The shared address starts on the first node, so it is
  # reachable before the controller takes over.
  private_ip_list_enabled = true
  private_ip_list         = each.key == "srv-lb01" ? [each.value, var.address] : [each.value]

  # Without this, an apply after a failover would move the address back to the first node. For an aws_instance without a
  # separate interface, use `ignore_changes = [secondary_private_ips]`.
  lifecycle {
    ignore_changes = [private_ip_list, private_ips, private_ips_count]
  }
}

resource "aws_instance" "node" {
  for_each = local.nodes

  ami                  = coalesce(var.ami, nonsensitive(data.aws_ssm_parameter.ami.value))
  instance_type        = var.instance_type
  iam_instance_profile = module.node.instance_profile
  user_data            = module.node.user_data[each.key]
  tags                 = merge(module.handoff.tag, { Name = each.key })

  # Deprecated since provider 6.0, but 5.x lacks the replacement block.
  network_interface {
    device_index         = 0
    network_interface_id = aws_network_interface.node[each.key].id
  }

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1 # Containers cannot get the node's credentials.
  }

  # A newer image or another package would stop or replace both nodes in one apply. Renew them one
  # by one: `handoff standby`, `terraform apply -replace`, `handoff apply` for the new instance's id,
  # `handoff online`.
  lifecycle {
    ignore_changes = [ami, user_data]
  }
}
