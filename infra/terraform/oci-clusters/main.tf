# Connects the existing instances in the specs to the controller.

module "project" {
  source = "../project"

  directory  = var.directory
  name       = var.name
  deployment = var.controller.deployment
  beacons    = { for name, node in module.node : name => node.beacons }

  # Terraform cannot add a security group to a VNIC that it does not manage. 'handoff enroll' does that.
  attachments = { for name, node in module.node : name => node.link_security_group }
}

# A stream, a dynamic group, a policy and the configuration of the beacon for each node.
module "node" {
  source    = "../oci-node"
  providers = { oci = oci, oci.home = oci.home }
  for_each  = module.project.clusters

  deployment = var.controller.deployment
  tenancy_id = var.tenancy_id
  cluster    = each.key
  nodes      = keys(each.value.nodes)
  instances  = { for name, node in each.value.nodes : name => node.instance }
  settings   = var.beacon_settings

  link = each.value.linked ? {
    compartment_id = data.oci_core_subnet.function.compartment_id
    vcn_id         = data.oci_core_subnet.function.vcn_id
    port           = each.value.link_port
  } : null
}

data "oci_core_subnet" "function" {
  subnet_id = var.subnet_id
}
