terraform {
  required_version = ">= 1.10"

  required_providers {
    aws = { source = "hashicorp/aws", version = ">= 6.46, < 7.0" }
  }
}

provider "aws" {
  region = var.region
}

variable "dynamodb_route_tables" {
  description = "Route tables of nodes that would not reach DynamoDB without a public IP. They get a gateway endpoint."
  type        = set(string)
}

variable "deletion_protection" {
  description = "Protects the tables. To remove the installation, apply with false first."
  type        = bool
  default     = true
}

# The controller: one Lambda function, two tables, a topic and alarms.
module "handoff" {
  source = "./vendor/terraform/aws"

  name     = var.name
  artifact = "${path.module}/vendor/handoff-aws-lambda.zip"
  emails   = var.emails
  fence    = module.clusters.fence
  pools    = module.clusters.pools

  deletion_protection = var.deletion_protection

  all_alarms = false # Six more alarms, for 1.20 USD a month.
  dashboard  = false # A CloudWatch dashboard, for 3.00 USD a month.
}

# What the clusters need: tags, roles, the peer link, the configuration of the beacons, and each deployment.json.
module "clusters" {
  source = "./vendor/terraform/aws-clusters"

  directory  = path.module
  name       = var.name
  region     = var.region
  controller = module.handoff

  beacon_settings       = var.beacon_settings
  dynamodb_route_tables = var.dynamodb_route_tables
}

output "launch_template" {
  description = "For each cluster with pools: what their launch template needs, if your own Terraform manages it."
  value       = module.clusters.launch_template
  sensitive   = true # It is long.
}
