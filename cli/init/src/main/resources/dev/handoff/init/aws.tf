terraform {
  required_version = ">= 1.9"

  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

provider "aws" {
  region = var.region
}

variable "artifact" {
  description = "Path of handoff-aws-lambda.zip."
  type        = string
}

# The controller: one Lambda function, two tables, a topic and alarms.
module "handoff" {
  source = "{{home}}/infra//terraform/aws"

  name     = var.name
  artifact = var.artifact
  emails   = var.emails
  fence    = local.fence

  all_alarms = false # Six more alarms, for 1.20 USD a month.
  dashboard  = false # A CloudWatch dashboard, for 3.00 USD a month.
}

# The configuration of the beacons, and an instance profile for nodes that have none.
module "node" {
  source = "{{home}}/infra//terraform/aws-node"

  name       = local.profile
  deployment = module.handoff.deployment
  policy     = module.handoff.policies.node
  cluster    = local.spec.cluster
  nodes      = keys(local.spec.nodes)
  package    = var.package
  settings   = var.beacon_settings
  link       = local.linked ? { vpc_id = data.aws_subnet.first.vpc_id, port = local.link_port } : null
}

data "aws_subnet" "first" {
  id = values(data.aws_instance.node)[0].subnet_id
}

# Opens the peer link between the nodes. They keep their other security groups. If another Terraform configuration
# lists those groups, add this one there. Otherwise it removes the group, and the link goes down.
resource "aws_network_interface_sg_attachment" "link" {
  for_each = { for name, node in data.aws_instance.node : name => node.network_interface_id if local.linked }

  network_interface_id = each.value
  security_group_id    = module.node.link_security_group
}

# The controller may change only resources with this tag. If another Terraform configuration manages them, add
# ignore_tags { keys = ["handoff"] } to its provider. Otherwise it removes the tag, and failovers stop working.
resource "aws_ec2_tag" "managed" {
  for_each = toset(flatten([
    [for node in local.spec.nodes : try(node.interface, [])],
    [for node in local.spec.nodes : node.instance if local.fence],
    [for resource in local.resources : try(resource.allocation, resource.tables, [])],
  ]))

  resource_id = each.key
  key         = "handoff"
  value       = module.handoff.tag.handoff
}

data "aws_instance" "node" {
  for_each = { for name, node in local.spec.nodes : name => node.instance }

  instance_id = each.value
}

locals {
  profile = "${var.name}-node"

  # The profile name of each instance, without a path. It is empty if the instance has none.
  profiles = { for node in data.aws_instance.node : node.id => regex("[^/]*$", node.iam_instance_profile) }
}

data "aws_iam_instance_profile" "existing" {
  for_each = setsubtract(values(local.profiles), ["", local.profile])

  name = each.key
}

# A node keeps its role, which gets the permission to send heartbeats.
resource "aws_iam_role_policy_attachment" "existing" {
  for_each = toset([for profile in data.aws_iam_instance_profile.existing : profile.role_name])

  role       = each.key
  policy_arn = module.handoff.policies.node
}

output "todo" {
  description = "Commands to run. Terraform cannot attach a profile to an instance that it does not manage."
  value = [
    for instance, profile in local.profiles : join(" ", [
      "aws ec2 associate-iam-instance-profile --region ${var.region} --instance-id ${instance}",
      "--iam-instance-profile Name=${module.node.instance_profile}",
    ]) if profile == ""
  ]
}
