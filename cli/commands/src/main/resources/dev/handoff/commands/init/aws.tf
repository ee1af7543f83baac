terraform {
  required_version = ">= 1.10"

  required_providers {
    aws = { source = "hashicorp/aws", version = ">= 6.46, < 7.0" }
  }
}

provider "aws" {
  region = var.region
}

variable "dynamodb_route_tables" {
  description = "Route tables of nodes that would not reach DynamoDB without a public IP. They get a gateway endpoint."
  type        = set(string)
}

variable "deletion_protection" {
  description = "Protects the tables. To remove the installation, apply with false first."
  type        = bool
  default     = true
}

# The controller: one Lambda function, two tables, a topic and alarms.
module "handoff" {
  source = "./vendor/terraform/aws"

  name     = var.name
  artifact = "${path.module}/vendor/handoff-aws-lambda.zip"
  emails   = var.emails
  fence    = local.fence
  pools    = length(local.pools) > 0

  deletion_protection = var.deletion_protection

  all_alarms = false # Six more alarms, for 1.20 USD a month.
  dashboard  = false # A CloudWatch dashboard, for 3.00 USD a month.
}

# For each cluster: the configuration of the beacons, and an instance profile for nodes that have none.
module "node" {
  source   = "./vendor/terraform/aws-node"
  for_each = local.clusters

  name       = local.own_profiles[each.key]
  deployment = module.handoff.deployment
  policy     = module.handoff.policies.node
  cluster    = each.key
  nodes      = concat(keys(each.value.nodes), length(each.value.pools) > 0 ? ["auto"] : [])
  settings   = var.beacon_settings
  link       = each.value.linked ? { vpc_id = data.aws_subnet.first[each.key].vpc_id, port = each.value.link_port } : null

  package_files = [for file in local.package_files : file if length(each.value.pools) > 0]

  permissions_boundary = module.handoff.permissions_boundary
}

data "aws_subnet" "first" {
  for_each = local.clusters

  # A group may name zones instead of subnets. Then its members tell.
  id = compact(flatten([
    [for node in keys(each.value.nodes) : data.aws_instance.node["${each.key}/${node}"].subnet_id],
    [for pool in each.value.pools : split(",", data.aws_autoscaling_group.pool[pool].vpc_zone_identifier)],
    [for pool in each.value.pools : [for id in data.aws_instances.pool[pool].ids : data.aws_instance.member[id].subnet_id]],
  ]))[0]
}

data "aws_route_table" "store" {
  for_each = var.dynamodb_route_tables

  route_table_id = each.key
}

resource "aws_vpc_endpoint" "dynamodb" {
  for_each = { for id, table in data.aws_route_table.store : table.vpc_id => id... }

  vpc_id          = each.key
  service_name    = "com.amazonaws.${var.region}.dynamodb"
  route_table_ids = each.value
  tags            = { Name = module.handoff.tag.handoff }

  # A route table has only one endpoint for DynamoDB, so other installations may rely on this one. It is free.
  # To remove the rest and leave it, run: terraform state rm aws_vpc_endpoint.dynamodb
  lifecycle {
    prevent_destroy = true
  }
}

# Opens the peer link between the nodes. They keep their other security groups. If another Terraform configuration
# lists those groups, add this one there. Otherwise it removes the group, and the link goes down.
resource "aws_network_interface_sg_attachment" "link" {
  for_each = { for name, node in local.nodes : name => node.cluster if local.clusters[node.cluster].linked }

  network_interface_id = data.aws_instance.node[each.key].network_interface_id
  security_group_id    = module.node[each.value].link_security_group

  depends_on = [aws_ec2_tag.managed] # Only the installation that owns a node may change it.
}

# The controller may change only resources with this tag. If another Terraform configuration manages them, add
# ignore_tags { keys = ["handoff"] } to its provider. Otherwise it removes the tag, and failovers stop working.
resource "aws_ec2_tag" "managed" {
  for_each = toset(flatten([
    [for node in local.nodes : try(node.interface, [])],
    [for node in local.nodes : node.instance if local.clusters[node.cluster].fence],
    [for resource in local.resources : try(resource.allocation, resource.tables, [])],
  ]))

  resource_id = each.key
  key         = "handoff"
  value       = module.handoff.tag.handoff

  lifecycle {
    precondition {
      condition     = try(local.tags[each.key].handoff, var.name) == var.name
      error_message = "${each.key} belongs to another installation, whose failovers would stop working. See its tag 'handoff'."
    }
  }
}

data "aws_network_interface" "managed" {
  for_each = toset(flatten([for node in local.nodes : try(node.interface, [])]))

  id = each.key
}

# A misspelt key must fail the plan here. Otherwise Terraform would take the tag off the address.
data "aws_eip" "managed" {
  for_each = toset([for resource in local.resources : resource.allocation if resource.type == "elastic-ip"])

  id = each.key
}

data "aws_route_table" "managed" {
  for_each = toset(flatten([for resource in local.resources : resource.tables if resource.type == "route"]))

  route_table_id = each.key
}

data "aws_instance" "node" {
  for_each = { for name, node in local.nodes : name => node.instance }

  instance_id = each.value
}

locals {
  tags = merge(
    { for id, found in data.aws_network_interface.managed : id => found.tags },
    { for id, found in data.aws_eip.managed : id => found.tags },
    { for id, found in data.aws_route_table.managed : id => found.tags },
  )

  # Terraform cannot attach a profile to an instance that it does not manage. 'handoff enroll' does that.
  attachments = { for name, node in module.node : name => node.instance_profile }
  own_profiles = {
    for name, cluster in local.clusters :
    name => cluster.directory == "." ? "${var.name}-node" : substr("${var.name}-node-${name}", 0, 64)
  }

  # The profile name of each instance, without a path. It is empty if the instance has none.
  profiles = { for node in data.aws_instance.node : node.id => regex("[^/]*$", node.iam_instance_profile) }
}

data "aws_iam_instance_profile" "existing" {
  for_each = setsubtract(flatten([values(local.profiles), values(local.pool_profiles)]), concat([""], values(local.own_profiles)))

  name = each.key
}

# A node keeps its role, which gets the permission to send heartbeats.
resource "aws_iam_role_policy_attachment" "existing" {
  for_each = toset([for profile in data.aws_iam_instance_profile.existing : profile.role_name])

  role       = each.key
  policy_arn = module.handoff.policies.node
}

# The rest applies only to pools. Their members come and go, so Terraform changes none of them.
# 'handoff enroll' sets up today's members, and with --launch-template the later ones.
locals {
  pools         = toset(flatten([for cluster in local.clusters : cluster.pools]))
  package_files = [for name in fileset("${path.module}/vendor", "beacon/*.{deb,rpm}") : "${path.module}/vendor/${name}"]

  # For each group: the ID of its launch template, if it has one.
  templates = {
    for name, group in data.aws_autoscaling_group.pool : name => compact(flatten([
      group.launch_template[*].id,
      try(group.mixed_instances_policy[0].launch_template[0].launch_template_specification[0].launch_template_id, []),
    ]))
  }

  # For each cluster: the instance profiles that its members have today, or get from their launch template.
  pool_profiles = {
    for name, cluster in local.clusters : name => [
      for profile in compact(flatten([
        for pool in cluster.pools : [
          [for id in data.aws_instances.pool[pool].ids : data.aws_instance.member[id].iam_instance_profile],
          [for id in local.templates[pool] : [for p in data.aws_launch_template.pool[id].iam_instance_profile : [p.name, p.arn]]],
        ]
      ])) : regex("[^/]*$", profile)
    ]
  }

  launches = {
    for name, node in module.node : name => {
      installation  = var.name
      userData      = replace(node.user_data["auto"], node.beacons["auto"], local.beacons[name]["auto"])
      packageCheck  = node.package_check
      securityGroup = node.link_security_group
      profiles      = distinct(concat([local.own_profiles[name]], local.pool_profiles[name]))
    } if length(local.clusters[name].pools) > 0
  }
}

data "aws_autoscaling_group" "pool" {
  for_each = local.pools

  name = each.key

  lifecycle {
    precondition {
      condition     = length(local.package_files) > 0
      error_message = "vendor/beacon has no package for new members of ${each.key}. Run 'handoff init --upgrade'."
    }
  }
}

data "aws_launch_template" "pool" {
  for_each = toset(flatten(values(local.templates)))

  id = each.key
}

data "aws_instances" "pool" {
  for_each = local.pools

  instance_tags = { "aws:autoscaling:groupName" = each.key }
}

data "aws_instance" "member" {
  for_each = toset(flatten([for found in data.aws_instances.pool : found.ids]))

  instance_id = each.key
}

# A member keeps its role, which gets the permission to download the beacon.
resource "aws_iam_role_policy" "package" {
  for_each = merge([
    for name, profiles in local.pool_profiles : {
      for profile, found in data.aws_iam_instance_profile.existing :
      "${name}/${profile}" => { cluster = name, role = found.role_name } if contains(profiles, profile)
    }
  ]...)

  name   = "${var.name}-${each.value.cluster}-package"
  role   = each.value.role
  policy = module.node[each.value.cluster].package_policy

  depends_on = [aws_ec2_tag.managed] # Only the installation that owns a pool may change its role.
}

resource "aws_autoscaling_group_tag" "pool" {
  for_each = local.pools

  autoscaling_group_name = each.key

  tag {
    key                 = "handoff"
    value               = module.handoff.tag.handoff
    propagate_at_launch = true
  }

  lifecycle {
    precondition {
      condition = alltrue([
        for tag in data.aws_autoscaling_group.pool[each.key].tag : tag.value == var.name if tag.key == "handoff"
      ])
      error_message = "${each.key} belongs to another installation, whose failovers would stop working. See its tag 'handoff'."
    }
  }
}

output "launch_template" {
  description = "For each cluster with pools: what their launch template needs, if your own Terraform manages it."
  sensitive   = true # It is long.
  value = {
    for name, launch in local.launches : name => {
      user_data              = launch.userData
      security_group         = launch.securityGroup
      network_interface_tags = module.handoff.tag
      instance_profile       = module.node[name].instance_profile
    }
  }
}
