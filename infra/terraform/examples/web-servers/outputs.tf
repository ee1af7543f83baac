output "deployment" {
  description = "Installation settings for the CLI."
  value       = module.handoff.deployment
}

output "spec" {
  description = "The cluster: `terraform output -raw spec >cluster.yaml`, then `handoff apply`."
  value = templatefile("${path.module}/cluster.yaml.tftpl", {
    nodes = {
      for name, instance in aws_instance.node : name => {
        instance  = instance.id
        interface = local.interfaces[name]
        zone      = instance.availability_zone
      }
    }
    type       = var.address_type
    allocation = one(aws_eip.web[*].allocation_id)
    address    = local.address
    table      = module.network.route_table
    prefix     = split("/", module.network.cidrs[0])[1]
    topic      = module.handoff.topic
  })
}

output "address" {
  description = "The address that clients use."
  value       = coalesce(one(aws_eip.web[*].public_ip), local.address)
}
