# The members of a pool come and go, so Terraform changes none of them.
# 'handoff enroll' sets up today's members, and with --launch-template the later ones.

locals {
  pools         = toset(flatten([for cluster in module.project.clusters : cluster.pools]))
  package_files = [for name in fileset("${var.directory}/vendor", "beacon/*.{deb,rpm}") : "${var.directory}/vendor/${name}"]

  # For each group: the ID of its launch template, if it has one.
  templates = {
    for name, group in data.aws_autoscaling_group.pool : name => compact(flatten([
      group.launch_template[*].id,
      try(group.mixed_instances_policy[0].launch_template[0].launch_template_specification[0].launch_template_id, []),
    ]))
  }

  # For each cluster: the instance profiles that its members have today, or get from their launch template.
  pool_profiles = {
    for name, cluster in module.project.clusters : name => [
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
      userData      = replace(node.user_data["auto"], node.beacons["auto"], module.project.beacons[name]["auto"])
      packageCheck  = node.package_check
      securityGroup = node.link_security_group
      profiles      = distinct(concat([local.own_profiles[name]], local.pool_profiles[name]))
    } if length(module.project.clusters[name].pools) > 0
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
    value               = var.controller.tag.handoff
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
