# Two web servers that share an Elastic IP, a route or a private IP. See the variable `address_type`.

module "handoff" {
  source = "../../aws"

  name                = var.name
  artifact            = var.artifact
  emails              = var.emails
  deletion_protection = var.deletion_protection
}

module "network" {
  source = "../network"

  name             = var.name
  subnets          = local.private ? 1 : 2
  route_table_tags = local.routed ? module.handoff.tag : {}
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

  permissions_boundary = module.handoff.permissions_boundary
}

data "aws_ssm_parameter" "ami" {
  name = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}

locals {
  routed  = var.address_type == "route"
  private = var.address_type == "private-ip"
  address = coalesce(var.address, local.routed ? "192.168.1.1" : "10.0.0.200")

  # Each node and its number.
  nodes           = { srv-lb01 = 0, srv-lb02 = 1 }
  security_groups = [module.network.security_group, module.node.link_security_group]

  interfaces = {
    for name, instance in aws_instance.node :
    name => local.private ? aws_network_interface.node[name].id : instance.primary_network_interface_id
  }
}

resource "aws_instance" "node" {
  # checkov:skip=CKV_AWS_126:Detailed monitoring costs money, and Handoff does not use it.
  # checkov:skip=CKV_AWS_135:Current instance types are EBS-optimized by default.
  for_each = local.nodes

  ami                    = coalesce(var.ami, nonsensitive(data.aws_ssm_parameter.ami.value))
  instance_type          = var.instance_type
  subnet_id              = local.private ? null : module.network.subnets[each.value]
  vpc_security_group_ids = local.private ? null : local.security_groups
  iam_instance_profile   = module.node.instance_profile
  user_data              = module.node.user_data[each.key]
  tags                   = merge(module.handoff.tag, { Name = each.key })

  # Otherwise AWS drops what a route brings for an address that the interface does not have.
  source_dest_check = local.routed ? false : null

  dynamic "primary_network_interface" {
    for_each = local.private ? [aws_network_interface.node[each.key].id] : []

    content {
      network_interface_id = primary_network_interface.value
    }
  }

  root_block_device {
    encrypted   = true
    volume_size = 8
  }

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1 # Containers cannot get the node's credentials.
  }

  # A newer image or another package would stop or replace both nodes in one apply. Renew them one
  # by one: `handoff standby`, `terraform apply -replace`, `handoff apply` for the new instance's and
  # interface's ids, `handoff online`.
  lifecycle {
    ignore_changes = [ami, user_data, root_block_device]
  }
}
