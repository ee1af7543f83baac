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
        interface = instance.primary_network_interface_id
        zone      = instance.availability_zone
      }
    }
    destination = aws_route.web.destination_cidr_block
    table       = aws_route.web.route_table_id
    topic       = module.handoff.topic
  })
}

output "address" {
  description = "The address that clients use."
  value       = var.address
}
