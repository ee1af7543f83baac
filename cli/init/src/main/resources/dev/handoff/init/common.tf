# Installs Handoff for the existing instances in cluster.yaml. It does not create, replace or restart an instance.
# Apply it again after you change nodes, addresses, fencing or the link in cluster.yaml.

locals {
  spec      = yamldecode(file("${path.module}/cluster.yaml"))
  resources = flatten([for group in values(local.spec.groups) : values(group.resources)])
  fence     = try(local.spec.fence, "none") == "stop"
  linked    = can(local.spec.link)
  link_port = try(local.spec.link.port, null)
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

variable "package" {
  description = "HTTPS URL and SHA-256 of the handoff-beacon package, if node_setup should install it."
  type        = object({ url = string, sha256 = string })
  default     = null
}

variable "beacon_settings" {
  description = "More keys for beacon.yaml, such as { allow = { agents = [\"heartbeat:apache\"] } }."
  type        = any
  default     = {}
}

output "deployment" {
  description = "Save this as JSON for the option --deployment of handoff."
  value       = module.handoff.deployment
}

output "alerts" {
  description = "The line to append to cluster.yaml. It is empty if the file already has it."
  value       = can(local.spec.alerts) ? "" : "\nalerts: {topic: \"${module.handoff.topic}\"}\n"

  precondition {
    condition     = !strcontains(jsonencode(local.spec), "FILL-IN")
    error_message = "cluster.yaml still has placeholders. 'handoff validate cluster.yaml' lists them."
  }
}

output "node_setup" {
  description = "A script that writes beacon.yaml and starts the beacon. Run it as root with the name of the node."
  sensitive   = true # The script is long, and beacon_settings can contain a key.
  value = join("\n", concat(
    ["case \"$1\" in"],
    [for node, script in module.node.user_data : "'${node}')\n${script};;"],
    ["*) echo \"'$1' is not a node in cluster.yaml\" >&2; exit 2 ;;", "esac", ""],
  ))
}
