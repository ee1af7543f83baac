# Installs Handoff for the existing instances in cluster.yaml, and in clusters/NAME/cluster.yaml for further clusters.
# It does not create, replace or restart an instance.
# Apply it again after you change nodes, addresses, fencing or the link in one of these files.

locals {
  specs = {
    for name in setunion(["cluster.yaml"], fileset(path.module, "clusters/*/cluster.yaml")) :
    dirname(name) => yamldecode(file("${path.module}/${name}"))
  }

  clusters = {
    for directory, spec in local.specs : spec.cluster => {
      directory = directory
      nodes     = try(spec.nodes, {})
      pools     = [for pool in try(spec.pools, {}) : pool["auto-scaling-group"]]
      fence     = try(spec.fence, "none") != "none"
      linked    = can(spec.link)
      link_port = try(spec.link.port, null)
    }
  }

  # Of all clusters together.
  resources = flatten([for spec in local.specs : [for group in values(spec.groups) : values(group.resources)]])
  nodes = merge([
    for name, cluster in local.clusters :
    { for node, keys in cluster.nodes : "${name}/${node}" => merge(keys, { cluster = name }) }
  ]...)
  fence = anytrue([for cluster in local.clusters : cluster.fence])

  # What the handoff command needs to know in the directory of each cluster. It has no secrets.
  deployments = {
    for name in keys(local.clusters) : name => merge(module.handoff.deployment, {
      enrolls    = name
      version    = trimspace(file("${path.module}/vendor/VERSION"))
      attachment = local.attachments[name]
      beacons    = local.beacons[name]
      launch     = try(local.launches[name], null)
    })
  }

  beacons = {
    for name in keys(local.clusters) : name => {
      for node, text in module.node[name].beacons :
      node => "# Node ${node} of ${var.name}. To change this file, set beacon_settings in terraform.tfvars.\n${text}"
    }
  }
}

variable "name" {
  description = "Name of the installation. It must be unique in the account."
  type        = string
}

variable "region" {
  description = "Region of the instances."
  type        = string
}

variable "emails" {
  description = "Addresses that get alerts. Each must confirm its subscription."
  type        = set(string)
}

variable "beacon_settings" {
  description = "More keys for beacon.yaml, such as { allow = { agents = [\"heartbeat:apache\"] } }."
  type        = any
  default     = {}
}

resource "terraform_data" "deployment_file" {
  for_each = local.clusters

  triggers_replace = [local.deployments[each.key], each.value.directory]

  provisioner "local-exec" {
    command     = "printf '%s\\n' \"$JSON\" >deployment.json"
    working_dir = "${path.module}/${each.value.directory}"
    environment = { JSON = jsonencode(local.deployments[each.key]) }
  }

  lifecycle {
    precondition {
      condition     = !strcontains(jsonencode(local.specs[each.value.directory]), "FILL-IN")
      error_message = "${each.value.directory}/cluster.yaml still has placeholders. 'handoff validate' lists them."
    }
  }
}

output "deployment" {
  description = "If Terraform ran on another machine: terraform output -json deployment >deployment.json"
  value       = local.deployments[local.specs["."].cluster]
  sensitive   = true # It is long.
}

output "deployments" {
  description = "The same for each cluster: terraform output -json deployments | jq .NAME >clusters/NAME/deployment.json"
  value       = local.deployments
  sensitive   = true
}
