# Connects the existing instances and addresses in the specs to the controller.

module "project" {
  source = "../project"

  directory  = var.directory
  name       = var.name
  deployment = var.controller.deployment
  beacons    = { for name, node in module.node : name => node.beacons }
  launches   = local.launches

  # Terraform cannot attach a profile to an instance that it does not manage. 'handoff enroll' does that.
  attachments = { for name, node in module.node : name => node.instance_profile }
}

# For each cluster: the configuration of the beacons, and an instance profile for nodes that have none.
module "node" {
  source   = "../aws-node"
  for_each = module.project.clusters

  name       = local.own_profiles[each.key]
  deployment = var.controller.deployment
  policy     = var.controller.policies.node
  cluster    = each.key
  nodes      = concat(keys(each.value.nodes), length(each.value.pools) > 0 ? ["auto"] : [])
  settings   = var.beacon_settings
  link       = each.value.linked ? { vpc_id = data.aws_subnet.first[each.key].vpc_id, port = each.value.link_port } : null

  package_files = [for file in local.package_files : file if length(each.value.pools) > 0]

  permissions_boundary = var.controller.permissions_boundary
}

data "aws_subnet" "first" {
  for_each = { for name, cluster in module.project.clusters : name => cluster if cluster.linked }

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
  tags            = { Name = var.controller.tag.handoff }

  # A route table has only one endpoint for DynamoDB, so other installations may rely on this one. It is free.
  # To remove the rest and leave it, run: terraform state rm module.clusters.aws_vpc_endpoint.dynamodb
  lifecycle {
    prevent_destroy = true
  }
}

# Opens the peer link between the nodes. They keep their other security groups. If another Terraform configuration
# lists those groups, add this one there. Otherwise it removes the group, and the link goes down.
resource "aws_network_interface_sg_attachment" "link" {
  for_each = { for name, node in module.project.nodes : name => node.cluster if module.project.clusters[node.cluster].linked }

  network_interface_id = data.aws_instance.node[each.key].network_interface_id
  security_group_id    = module.node[each.value].link_security_group

  depends_on = [aws_ec2_tag.managed] # Only the installation that owns a node may change it.
}

# The controller may change only resources with this tag. If another Terraform configuration manages them, add
# ignore_tags { keys = ["handoff"] } to its provider. Otherwise it removes the tag, and failovers stop working.
resource "aws_ec2_tag" "managed" {
  for_each = toset(flatten([
    [for node in module.project.nodes : try(node.interface, [])],
    [for node in module.project.nodes : node.instance if module.project.clusters[node.cluster].fence],
    [for resource in module.project.resources : try(resource.allocation, resource.tables, [])],
  ]))

  resource_id = each.key
  key         = "handoff"
  value       = var.controller.tag.handoff

  lifecycle {
    precondition {
      condition     = try(local.tags[each.key].handoff, var.name) == var.name
      error_message = "${each.key} belongs to another installation, whose failovers would stop working. See its tag 'handoff'."
    }
  }
}

data "aws_network_interface" "managed" {
  for_each = toset(flatten([for node in module.project.nodes : try(node.interface, [])]))

  id = each.key
}

# A misspelt key must fail the plan here. Otherwise Terraform would take the tag off the address.
data "aws_eip" "managed" {
  for_each = toset([for resource in module.project.resources : resource.allocation if resource.type == "elastic-ip"])

  id = each.key
}

data "aws_route_table" "managed" {
  for_each = toset(flatten([for resource in module.project.resources : resource.tables if resource.type == "route"]))

  route_table_id = each.key
}

data "aws_instance" "node" {
  for_each = { for name, node in module.project.nodes : name => node.instance }

  instance_id = each.value
}

locals {
  tags = merge(
    { for id, found in data.aws_network_interface.managed : id => found.tags },
    { for id, found in data.aws_eip.managed : id => found.tags },
    { for id, found in data.aws_route_table.managed : id => found.tags },
  )

  own_profiles = {
    for name, cluster in module.project.clusters :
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
  policy_arn = var.controller.policies.node
}
