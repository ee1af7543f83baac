# Two NAT instances in two zones, whose connections survive a failover, and private subnets behind them.
# See docs/recipes/nat.md.

module "handoff" {
  source = "../../aws"

  name                = var.name
  artifact            = var.artifact
  emails              = var.emails
  deletion_protection = var.deletion_protection
}

module "network" {
  source = "../network"

  name = var.name
  cidr = local.cidr
}

module "node" {
  source = "../../aws-node"

  deployment = module.handoff.deployment
  policy     = module.handoff.policies.node
  cluster    = "nat"
  nodes      = keys(local.nodes)
  package    = var.package
  settings   = { allow = { commands = [for verb in ["start", "stop", "monitor", "check"] : ["/usr/lib/handoff-beacon/nat/flows", verb]] } }

  setup = <<-EOT
    export DEBIAN_FRONTEND=noninteractive
    apt-get -o DPkg::Lock::Timeout=300 update
    apt-get -o DPkg::Lock::Timeout=300 install --yes nftables conntrack conntrackd
  EOT

  permissions_boundary = module.handoff.permissions_boundary
}

data "aws_ssm_parameter" "ami" {
  count = var.ami == null ? 1 : 0

  name = "/aws/service/debian/release/12/latest/amd64"
}

locals {
  cidr = "10.0.0.0/16"

  # Each node and its subnet. The addresses are fixed, because each node must know the other's at its first boot.
  nodes     = { nat-a = 0, nat-b = 1 }
  addresses = { for name, subnet in local.nodes : name => cidrhost(module.network.cidrs[subnet], 10) }
}

resource "aws_instance" "node" {
  # checkov:skip=CKV_AWS_126:Detailed monitoring costs money, and Handoff does not use it.
  # checkov:skip=CKV_AWS_135:Current instance types are EBS-optimized by default.
  for_each = local.nodes

  ami                    = var.ami == null ? nonsensitive(data.aws_ssm_parameter.ami[0].value) : var.ami
  instance_type          = var.instance_type
  subnet_id              = module.network.subnets[each.value]
  private_ip             = local.addresses[each.key]
  vpc_security_group_ids = [aws_security_group.nat.id]
  iam_instance_profile   = module.node.instance_profile
  tags                   = merge(module.handoff.tag, { Name = each.key })

  user_data = join("\n", [
    module.node.user_data[each.key],
    "/usr/lib/handoff-beacon/nat/setup ${local.cidr} ${join(" ", values(local.addresses))}",
  ])

  # Otherwise AWS drops traffic for addresses that the interface does not have.
  source_dest_check = false

  root_block_device {
    encrypted   = true
    volume_size = 8
  }

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1
  }

  # A newer image or another package would replace both nodes in one apply. See docs/guides/replace-node.md.
  lifecycle {
    ignore_changes = [ami, user_data, root_block_device]
  }
}

# The addresses move to the interface, which does not inherit the instance's tags.
resource "aws_ec2_tag" "interface" {
  for_each = local.nodes

  resource_id = aws_instance.node[each.key].primary_network_interface_id
  key         = "handoff"
  value       = module.handoff.tag.handoff
}

# It moves with the route, so servers see the same address after a failover. The controller associates it.
resource "aws_eip" "nat" {
  # checkov:skip=CKV2_AWS_19:Handoff associates this address, and Terraform must not undo a failover.
  domain = "vpc"
  tags   = merge(module.handoff.tag, { Name = var.name })

  lifecycle {
    ignore_changes = [network_interface, instance, associate_with_private_ip]
  }
}
