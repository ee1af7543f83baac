# All permissions come from infra/policies/oci. None are added here.
locals {
  policy_folder = "${path.module}/../../policies/oci"

  # Both functions, and no other of the compartment.
  controller = "${var.name}-function"

  values = {
    compartment = local.compartment
    bucket      = var.name
    controller  = local.controller
    function    = oci_functions_function.controller.id
    operators   = oci_functions_function.operators.id
  }

  # Policy files for each kind of address. A public IP moves with its private IP.
  kinds = {
    "private-ip" = ["private-ips"]
    "public-ip"  = ["private-ips", "public-ips"]
    "route"      = ["routes"]
    "ipv6"       = ["ipv6s"]
  }

  # The controller's policies, one per task.
  duties = distinct(concat(
    ["function"],
    flatten([for kind, files in local.kinds : files if contains(var.moves, kind)]),
    var.fence ? ["fence"] : [],
  ))

  groups = merge(
    { for group in setunion(var.viewers, var.operators) : "viewer ${group}" => { file = "viewer", group = group } },
    { for group in var.operators : "operator ${group}" => { file = "operator", group = group } },
  )

  # The files without their comments, with each statement on one line. Every policy fills in its own values, so that it
  # waits only for the resources that it names.
  templates = {
    for file in fileset(local.policy_folder, "*.txt") : trimsuffix(file, ".txt") => [
      for block in split("\n\n", trimspace(file("${local.policy_folder}/${file}"))) :
      join(" ", [for line in split("\n", block) : trimspace(line) if !startswith(line, "#")])
    ]
  }

  # A policy that names several compartments must be above all of them.
  policy_compartment = (
    length(var.network_compartment_ids) + length(var.instance_compartment_ids) == 0 ? local.compartment : var.tenancy_id
  )
  root = "in compartment id ${var.tenancy_id}"
}

resource "oci_identity_dynamic_group" "function" {
  provider = oci.home

  compartment_id = var.tenancy_id
  name           = local.controller
  description    = "Handoff's controller."
  matching_rule = format("ANY {%s}", join(", ", [
    for function in [oci_functions_function.controller, oci_functions_function.operators] : "resource.id = '${function.id}'"
  ]))
  freeform_tags = local.tags
}

resource "oci_identity_policy" "function" {
  provider = oci.home

  compartment_id = local.policy_compartment
  name           = "${var.name}-function"
  description    = "Permissions for Handoff's controller."
  freeform_tags  = local.tags

  statements = distinct(flatten([
    for duty in local.duties : [
      for pair in setproduct(duty == "fence" ? local.instances : local.networks, local.templates[duty]) :
      replace(templatestring(pair[1], merge(local.values, { network = pair[0], instances = pair[0] })), local.root, "in tenancy")
    ]
  ]))

  depends_on = [oci_identity_dynamic_group.function]
}

# Oracle asks for this policy in the root compartment.
resource "oci_identity_policy" "lifecycle" {
  provider = oci.home

  compartment_id = var.tenancy_id
  name           = "${var.name}-lifecycle"
  description    = "Lets Object Storage remove old entries of Handoff's journals."
  freeform_tags  = local.tags

  statements = [
    for template in local.templates.lifecycle :
    templatestring(template, { region = var.region, compartment = local.compartment_in_iam, bucket = var.name })
  ]
}

# Object Storage rejects a lifecycle rule until it has learnt of that policy. This wait runs beside the compartment's.
resource "terraform_data" "lifecycle_policy_known" {
  triggers_replace = oci_identity_policy.lifecycle.id

  provisioner "local-exec" {
    command = "sleep ${var.iam_delay}"
  }
}

resource "oci_identity_policy" "schedule" {
  count    = var.schedule ? 1 : 0
  provider = oci.home

  compartment_id = local.compartment
  name           = "${var.name}-schedule"
  description    = "Lets the hourly schedule wake Handoff's controller."
  freeform_tags  = local.tags

  statements = [
    for template in local.templates.schedule :
    templatestring(template, merge(local.values, { schedule = oci_resource_scheduler_schedule.hour[0].id }))
  ]
}

resource "oci_identity_policy" "connector" {
  count    = length(var.connectors) > 0 ? 1 : 0
  provider = oci.home

  compartment_id = local.compartment
  name           = "${var.name}-connector"
  description    = "Lets connectors deliver heartbeats to Handoff's controller."
  freeform_tags  = local.tags

  statements = distinct([
    for pair in setproduct(values(var.connectors), local.templates.connector) :
    templatestring(pair[1], merge(local.values, { stream = pair[0] }))
  ])
}

resource "oci_identity_policy" "people" {
  count    = length(local.groups) > 0 ? 1 : 0
  provider = oci.home

  compartment_id = local.policy_compartment
  name           = "${var.name}-people"
  description    = "Permissions for Handoff's viewers and operators."
  freeform_tags  = local.tags

  statements = distinct(flatten([
    for each in values(local.groups) : [
      for pair in setproduct(local.networks, local.templates[each.file]) :
      replace(templatestring(pair[1], merge(local.values, {
        network = pair[0]
        # A group outside the default identity domain needs the domain as a prefix, both quoted.
        group = join("/", [for part in split("/", each.group) : "'${part}'"])
      })), local.root, "in tenancy")
    ]
  ]))
}
