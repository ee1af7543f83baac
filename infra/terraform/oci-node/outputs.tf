output "user_data" {
  description = "First-boot setup script for each node. Pass it to the instance in base64."
  value       = local.user_data
}

output "beacons" {
  description = "Each node's /etc/handoff/beacon.yaml, for other provisioning tools."
  value       = local.beacons
}

output "streams" {
  description = "Stream OCIDs by CLUSTER.NODE, for `connectors` of the oci module."
  value       = { for node, stream in oci_streaming_stream.node : "${var.cluster}.${node}" => stream.id }
}

output "statements" {
  description = "Policy statements for each node's beacon."
  value       = { for node, policy in oci_identity_policy.node : node => policy.statements }
}

output "link_security_group" {
  description = "ID of the security group to add to each node's primary interface. Null without `link`."
  value       = one(oci_core_network_security_group.link[*].id)
}
