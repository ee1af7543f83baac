# A user's own Terraform on Oracle Cloud. The test puts the lines of 'handoff init' below the comments that name a block.

terraform {
  required_providers {
    oci = { source = "oracle/oci" }
  }
}

variable "edited" {
  type    = bool
  default = false
}

locals {
  compartment = "ocid1.compartment.oc1..own"
  tags        = { edited = var.edited }
}

resource "oci_core_subnet" "this" {
  compartment_id = local.compartment
  vcn_id         = "ocid1.vcn.oc1..own"
  cidr_block     = "10.0.0.0/24"
}

resource "oci_core_instance" "node" {
  # oci_core_instance of every node
  compartment_id      = local.compartment
  availability_domain = "local:AD-1"
  shape               = "VM.Standard.E4.Flex"

  create_vnic_details {
    subnet_id        = oci_core_subnet.this.id
    assign_public_ip = !var.edited
  }
}

data "oci_core_vnic_attachments" "node" {
  compartment_id = local.compartment
  instance_id    = oci_core_instance.node.id
}

resource "oci_core_private_ip" "this" {
  # oci_core_private_ip
  vnic_id       = data.oci_core_vnic_attachments.node.vnic_attachments[0].vnic_id
  freeform_tags = local.tags
}

resource "oci_core_public_ip" "this" {
  # oci_core_public_ip
  compartment_id = local.compartment
  lifetime       = "RESERVED"
  private_ip_id  = oci_core_private_ip.this.id
  freeform_tags  = local.tags
}

resource "oci_core_route_table" "this" {
  # oci_core_route_table
  compartment_id = local.compartment
  vcn_id         = "ocid1.vcn.oc1..own"
  freeform_tags  = local.tags

  route_rules {
    destination       = "192.168.9.9/32"
    network_entity_id = oci_core_private_ip.this.id
  }
}
