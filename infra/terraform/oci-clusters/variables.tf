variable "directory" {
  description = "The directory that `handoff init` wrote, with cluster.yaml and vendor/."
  type        = string
}

variable "name" {
  description = "Name of the installation."
  type        = string
}

variable "controller" {
  description = "All outputs of the `oci` module, so that a later release can use more of them without a change to main.tf."
  type        = any
}

variable "beacon_settings" {
  description = "More keys for the beacon.yaml of every node."
  type        = any
}

variable "tenancy_id" {
  description = "OCID of the tenancy."
  type        = string
}

variable "subnet_id" {
  description = "OCID of the function's subnet. The peer link is opened in its VCN."
  type        = string
}

variable "network_compartment_ids" {
  description = "OCIDs of the compartments of the nodes' subnets, and of the public IPs and route tables in the specs."
  type        = set(string)
}
