terraform {
  required_version = ">= 1.9"

  required_providers {
    oci = { source = "oracle/oci" }
  }
}

provider "oci" {
  region = var.region
}

provider "oci" {
  alias  = "home"
  region = coalesce(var.home_region, var.region)
}

variable "home_region" {
  description = "Home region of the tenancy, if the instances are in another region."
  type        = string
  default     = null
}

variable "tenancy_id" {
  description = "OCID of the tenancy."
  type        = string
}

variable "compartment_id" {
  description = "OCID of the compartment with the instances and their network."
  type        = string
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
  source    = "{{home}}/infra//terraform/oci"
  providers = { oci = oci, oci.home = oci.home }

  name                   = var.name
  tenancy_id             = var.tenancy_id
  region                 = var.region
  network_compartment_id = var.compartment_id
  subnet_ids             = [var.subnet_id]
  image                  = var.image
  emails                 = var.emails
  fence                  = local.fence
  moves                  = setintersection(local.resources[*].type, ["private-ip", "public-ip", "route"])
}

# A stream, a dynamic group, a policy and the configuration of the beacon for each node.
module "node" {
  source    = "{{home}}/infra//terraform/oci-node"
  providers = { oci = oci, oci.home = oci.home }

  deployment = module.handoff.deployment
  tenancy_id = var.tenancy_id
  cluster    = local.spec.cluster
  nodes      = keys(local.spec.nodes)
  instances  = { for name, node in local.spec.nodes : name => node.instance }
  package    = var.package
  settings   = var.beacon_settings

  link = local.linked ? {
    compartment_id = var.compartment_id
    vcn_id         = data.oci_core_subnet.first[0].vcn_id
    port           = local.link_port
  } : null
}

data "oci_core_vnic" "linked" {
  for_each = { for name, node in local.spec.nodes : name => node.interface if local.linked }

  vnic_id = each.value
}

data "oci_core_subnet" "first" {
  count = local.linked ? 1 : 0

  subnet_id = values(data.oci_core_vnic.linked)[0].subnet_id
}

output "todo" {
  description = "Commands that open the peer link. Terraform cannot add a group to a VNIC that it does not manage."
  value = join("", [
    for vnic in data.oci_core_vnic.linked : format(
      "oci network vnic update --region %s --vnic-id %s --nsg-ids '%s'\n",
      var.region, vnic.vnic_id, jsonencode(concat(vnic.nsg_ids, [module.node.link_security_group])),
    ) if !contains(vnic.nsg_ids, module.node.link_security_group)
  ])
}
