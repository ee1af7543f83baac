# Installs Handoff for the existing instances in cluster.yaml, and in clusters/NAME/cluster.yaml for further clusters.
# It does not create, replace or restart an instance.
# Apply it again after you change nodes, addresses, fencing or the link in one of these files.
# This file is yours. 'handoff init --upgrade' replaces only vendor/, so change nothing there.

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

output "deployment" {
  description = "If Terraform ran on another machine: terraform output -json deployment >deployment.json"
  value       = module.clusters.deployment
  sensitive   = true # It is long.
}

output "deployments" {
  description = "The same for each cluster: terraform output -json deployments | jq .NAME >clusters/NAME/deployment.json"
  value       = module.clusters.deployments
  sensitive   = true
}
