variable "directory" {
  description = "The directory that `handoff init` wrote, with cluster.yaml and vendor/."
  type        = string
}

variable "name" {
  description = "Name of the installation."
  type        = string
}

variable "region" {
  description = "Region of the instances."
  type        = string
}

variable "controller" {
  description = "All outputs of the `aws` module, so that a later release can use more of them without a change to main.tf."
  type        = any
}

variable "beacon_settings" {
  description = "More keys for the beacon.yaml of every node."
  type        = any
}

variable "dynamodb_route_tables" {
  description = "Route tables that get a gateway endpoint for DynamoDB."
  type        = set(string)
}
