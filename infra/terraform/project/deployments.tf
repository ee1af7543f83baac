# Writes a deployment.json next to each spec.

locals {
  # What the handoff command needs to know in the directory of each cluster. It has no secrets.
  deployments = {
    for name in keys(local.clusters) : name => merge(var.deployment, {
      enrolls    = name
      version    = trimspace(file("${var.directory}/vendor/VERSION"))
      attachment = var.attachments[name]
      beacons    = local.beacons[name]
      launch     = try(var.launches[name], null)
    })
  }

  beacons = {
    for name in keys(local.clusters) : name => {
      for node, text in var.beacons[name] :
      node => "# Node ${node} of ${var.name}. To change this file, set beacon_settings in terraform.tfvars.\n${text}"
    }
  }
}

resource "terraform_data" "deployment_file" {
  for_each = local.clusters

  triggers_replace = [local.deployments[each.key], each.value.directory]

  provisioner "local-exec" {
    command     = "printf '%s\\n' \"$JSON\" >deployment.json"
    working_dir = "${var.directory}/${each.value.directory}"
    environment = { JSON = jsonencode(local.deployments[each.key]) }
  }

  lifecycle {
    precondition {
      condition     = !strcontains(jsonencode(local.specs[each.value.directory]), "FILL-IN")
      error_message = "${each.value.directory}/cluster.yaml still has placeholders. 'handoff validate' lists them."
    }
  }
}
