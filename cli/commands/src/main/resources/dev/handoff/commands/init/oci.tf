terraform {
  required_version = ">= 1.10"

  required_providers {
    oci = { source = "oracle/oci" }
  }
}

provider "oci" {
  auth                = var.auth
  config_file_profile = var.config_file_profile
  region              = var.region
}

# Groups and policies are created in the home region of the tenancy.
provider "oci" {
  alias               = "home"
  auth                = var.auth
  config_file_profile = var.config_file_profile
  region              = one([for each in data.oci_identity_region_subscriptions.all.region_subscriptions : each.region_name if each.is_home_region])
}

data "oci_identity_region_subscriptions" "all" {
  tenancy_id = var.tenancy_id
}

variable "config_file_profile" {
  description = "The profile in ~/.oci/config. Null for DEFAULT."
  type        = string
  default     = null
}

variable "auth" {
  description = "SecurityToken for a profile of 'oci session authenticate'. Null for an API key."
  type        = string
  default     = null
}

variable "tenancy_id" {
  description = "OCID of the tenancy."
  type        = string
}

variable "compartment_id" {
  description = "OCID of the compartment with the instances."
  type        = string
}

variable "network_compartment_ids" {
  description = "OCIDs of the compartments of the nodes' subnets, and of the public IPs and route tables in cluster.yaml."
  type        = set(string)
  default     = []
}

variable "viewers" {
  description = "IAM groups that may see the status: GROUP, or DOMAIN/GROUP."
  type        = set(string)
  default     = []
}

variable "operators" {
  description = "IAM groups that may also apply specs and send other commands."
  type        = set(string)
  default     = []
}

variable "iam_delay" {
  description = "Seconds that the first apply waits until Oracle's services know a new compartment or policy."
  type        = number
  default     = 90
}

variable "subnet_id" {
  description = "OCID of the subnet for the function. It must reach Oracle's services through a gateway."
  type        = string
}

variable "image" {
  description = "The image of the function in OCIR, such as fra.ocir.io/NAMESPACE/handoff:1.0."
  type        = string
}

# The controller, in a new compartment: two functions, a bucket, a stream pool, topics and alarms.
module "handoff" {
  source    = "./vendor/terraform/oci"
  providers = { oci = oci, oci.home = oci.home }

  name       = var.name
  tenancy_id = var.tenancy_id
  region     = var.region
  subnet_ids = [var.subnet_id]
  image      = var.image
  emails     = var.emails
  viewers    = var.viewers
  operators  = var.operators
  iam_delay  = var.iam_delay
  fence      = module.clusters.fence
  moves      = module.clusters.moves

  instance_compartment_ids = [var.compartment_id]
  network_compartment_ids  = module.clusters.network_compartment_ids
}

# What the clusters need: a stream and a policy for each node, the peer link, the configuration of the beacons, and each
# deployment.json.
module "clusters" {
  source    = "./vendor/terraform/oci-clusters"
  providers = { oci = oci, oci.home = oci.home }

  directory  = path.module
  name       = var.name
  tenancy_id = var.tenancy_id
  subnet_id  = var.subnet_id
  controller = module.handoff

  beacon_settings         = var.beacon_settings
  network_compartment_ids = var.network_compartment_ids
}
