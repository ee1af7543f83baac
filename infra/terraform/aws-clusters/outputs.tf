output "pools" {
  description = "Whether any cluster has a pool."
  value       = length(local.pools) > 0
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

output "launch_template" {
  description = "For each cluster with pools: what their launch template needs, if your own Terraform manages it."
  value = {
    for name, launch in local.launches : name => {
      user_data              = launch.userData
      security_group         = launch.securityGroup
      network_interface_tags = var.controller.tag
      instance_profile       = module.node[name].instance_profile
    }
  }
}
