# Resources for `handoff acceptance`: an installation and a dedicated network with two nodes, a client and one address of
# each kind. See docs/guides/acceptance.md.

provider "aws" {
  region = var.region

  default_tags {
    tags = { handoff-acceptance = var.run }
  }
}

module "handoff" {
  source = "../../aws"

  name                = var.run
  artifact            = var.artifact
  emails              = var.emails
  deletion_protection = false

  # The run also shows that AWS accepts the optional parts.
  all_alarms = true
  dashboard  = true
}

# One subnet, because a private IP cannot move between subnets.
module "network" {
  source = "../../examples/network"

  name             = var.run
  subnets          = 1
  route_table_tags = module.handoff.tag
}

module "node" {
  source = "../../aws-node"

  deployment = module.handoff.deployment
  policy     = module.handoff.policies.node
  cluster    = local.cluster
  nodes      = local.nodes
  setup      = file("${path.module}/../nodes/service.sh")
  link       = { vpc_id = module.network.vpc }

  package = {
    url    = "s3://${local.bucket}/${local.package}"
    sha256 = filesha256(var.beacon)
  }

  # The run injects faults with Systems Manager Run Command, which needs no open port or key.
  managed_policies = {
    ssm = "arn:${data.aws_partition.this.partition}:iam::aws:policy/AmazonSSMManagedInstanceCore"
  }

  permissions_boundary = module.handoff.permissions_boundary
}

data "aws_partition" "this" {}

data "aws_ssm_parameter" "ami" {
  name = "/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"
}

locals {
  cluster = "acceptance"
  nodes   = ["node-a", "node-b"]
  image   = nonsensitive(data.aws_ssm_parameter.ami.value)

  # Clients reach the first through the route table; the second is an address of the subnet.
  routed     = "192.168.1.1"
  private_ip = cidrhost(module.network.cidrs[0], 100)

  bucket  = "handoff-${var.run}-${module.handoff.deployment.account}"
  package = basename(var.beacon)
}

resource "aws_s3_bucket" "packages" {
  # checkov:skip=CKV2_AWS_6:S3 blocks public access to a new bucket by default.
  # checkov:skip=CKV2_AWS_61:A package must stay for as long as any user data names it.
  # checkov:skip=CKV2_AWS_62:Nothing has to react to an upload.
  # checkov:skip=CKV_AWS_144:Terraform can upload the packages again.
  # checkov:skip=CKV_AWS_145:The packages are no secret, and S3 encrypts them with its own key.
  # checkov:skip=CKV_AWS_18:The bucket holds only packages, which are no secret.
  # checkov:skip=CKV_AWS_21:The bucket lasts for one test run.
  bucket        = local.bucket
  force_destroy = true
}

resource "aws_s3_object" "beacon" {
  bucket      = aws_s3_bucket.packages.bucket
  key         = local.package
  source      = var.beacon
  source_hash = filesha256(var.beacon)
}

resource "aws_instance" "node" {
  # checkov:skip=CKV_AWS_126:Detailed monitoring costs money, and Handoff does not use it.
  # checkov:skip=CKV_AWS_135:Current instance types are EBS-optimized by default.
  for_each = toset(local.nodes)

  ami                    = local.image
  instance_type          = var.instance_type
  subnet_id              = module.network.subnets[0]
  vpc_security_group_ids = [module.network.security_group, module.node.link_security_group]
  iam_instance_profile   = module.node.instance_profile
  user_data              = module.node.user_data[each.key]
  tags                   = merge(module.handoff.tag, { Name = "${var.run}-${each.key}" })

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

  # The controller assigns and unassigns the private IP.
  lifecycle {
    ignore_changes = [ami, secondary_private_ips, root_block_device]
  }

  # The first boot fetches the package.
  depends_on = [aws_s3_object.beacon]
}

# Addresses are assigned to the interface, which does not inherit the instance's tags.
resource "aws_ec2_tag" "interface" {
  for_each = toset(local.nodes)

  resource_id = aws_instance.node[each.key].primary_network_interface_id
  key         = "handoff"
  value       = module.handoff.tag.handoff
}

# The controller assigns it when it starts the group. It also assigns the route and the private IP, which have no
# Terraform resources.
resource "aws_eip" "this" {
  # checkov:skip=CKV2_AWS_19:Handoff associates this address, and Terraform must not undo a failover.
  domain = "vpc"
  tags   = merge(module.handoff.tag, { Name = var.run })

  lifecycle {
    ignore_changes = [network_interface, instance, associate_with_private_ip]
  }
}

# Probes the addresses that are reachable only inside the network.
resource "aws_instance" "client" {
  # checkov:skip=CKV_AWS_126:Detailed monitoring costs money, and Handoff does not use it.
  # checkov:skip=CKV_AWS_135:Current instance types are EBS-optimized by default.
  ami                    = local.image
  instance_type          = var.instance_type
  subnet_id              = module.network.subnets[0]
  vpc_security_group_ids = [module.network.security_group]
  iam_instance_profile   = module.node.instance_profile
  tags                   = { Name = "${var.run}-client" }

  user_data = templatefile("${path.module}/../nodes/client.sh.tftpl", {
    client = file("${path.module}/../nodes/client.py")
    urls   = ["http://${local.routed}/", "http://${local.private_ip}/"]
  })

  root_block_device {
    encrypted   = true
    volume_size = 8
  }

  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 1
  }

  lifecycle {
    ignore_changes = [ami, root_block_device]
  }
}
