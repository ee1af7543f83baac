output "moves" {
  description = "The kinds of address that the specs need the controller to move."
  value = setintersection(["private-ip", "public-ip", "route", "ipv6"], [
    for resource in module.project.resources : strcontains(try(resource.address, ""), ":") ? "ipv6" : resource.type
  ])
}

output "network_compartment_ids" {
  description = "The variable of the same name, and the compartment of the function's subnet."
  value       = setunion(var.network_compartment_ids, [data.oci_core_subnet.function.compartment_id])
}

output "fence" {
  description = "Whether any cluster fences its nodes."
  value       = module.project.fence
}

output "deployment" {
  description = "The content of the first cluster's deployment.json."
  value       = module.project.deployment
}

output "deployments" {
  description = "The content of each cluster's deployment.json, by the cluster's name."
  value       = module.project.deployments
}
