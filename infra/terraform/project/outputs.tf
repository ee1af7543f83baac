output "clusters" {
  description = "The directory, nodes, pools, fencing and peer link of each cluster, by its name."
  value       = local.clusters
}

output "nodes" {
  description = "The nodes of all clusters, by CLUSTER/NODE."
  value       = local.nodes
}

output "resources" {
  description = "The resources of all groups of all clusters."
  value       = local.resources
}

output "fence" {
  description = "Whether any cluster fences its nodes."
  value       = anytrue([for cluster in local.clusters : cluster.fence])
}

output "beacons" {
  description = "The variable `beacons`, with the first line by which `handoff enroll` recognises each file."
  value       = local.beacons
}

output "deployment" {
  description = "The content of the first cluster's deployment.json."
  value       = local.deployments[local.specs["."].cluster]
}

output "deployments" {
  description = "The content of each cluster's deployment.json, by the cluster's name."
  value       = local.deployments
}
