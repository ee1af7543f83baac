output "deployment" {
  description = "Installation settings for the CLI."
  value       = module.handoff.deployment
}

output "spec" {
  description = "The cluster."
  value = templatefile("${path.module}/cluster.yaml.tftpl", {
    cluster = local.cluster
    nodes = {
      for name, instance in aws_instance.node : name => {
        instance  = instance.id
        interface = instance.primary_network_interface_id
      }
    }
    allocation  = aws_eip.this.allocation_id
    destination = "${local.routed}/32"
    table       = module.network.route_table
    private_ip  = local.private_ip
    prefix      = split("/", module.network.cidrs[0])[1]
    topic       = module.handoff.topic
  })
}

output "public_ip" {
  description = "The Elastic IP, reachable from this machine."
  value       = aws_eip.this.public_ip
}

output "alerts" {
  description = "URL of the queue that gets a copy of each alert."
  value       = aws_sqs_queue.alerts.url
}

output "pages" {
  description = "URL of the queue whose subscription has the manual's filter for pages."
  value       = aws_sqs_queue.pages.url
}

output "client" {
  description = "ID of the instance that probes the other addresses."
  value       = aws_instance.client.id
}
