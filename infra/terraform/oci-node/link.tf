# Opens the peer link between the members of this group; see docs/explanation/peer-link.md.

resource "oci_core_network_security_group" "link" {
  count = var.link == null ? 0 : 1

  compartment_id = var.link.compartment_id
  vcn_id         = var.link.vcn_id
  display_name   = "handoff-${var.cluster}-link"
  freeform_tags  = local.tags
}

locals {
  link_group      = one(oci_core_network_security_group.link[*].id)
  link_directions = toset(var.link == null ? [] : ["INGRESS", "EGRESS"])
}

resource "oci_core_network_security_group_security_rule" "datagrams" {
  for_each = local.link_directions

  network_security_group_id = local.link_group
  direction                 = each.key
  protocol                  = "17"
  source                    = each.key == "INGRESS" ? local.link_group : null
  source_type               = each.key == "INGRESS" ? "NETWORK_SECURITY_GROUP" : null
  destination               = each.key == "EGRESS" ? local.link_group : null
  destination_type          = each.key == "EGRESS" ? "NETWORK_SECURITY_GROUP" : null

  udp_options {
    destination_port_range {
      min = var.link.port
      max = var.link.port
    }
  }
}

# This message tells a stopped beacon from a lost machine.
resource "oci_core_network_security_group_security_rule" "port_unreachable" {
  # checkov:skip=CKV2_OCI_2:This rule admits one ICMP message between the nodes, and no port.
  for_each = local.link_directions

  network_security_group_id = local.link_group
  direction                 = each.key
  protocol                  = "1"
  source                    = each.key == "INGRESS" ? local.link_group : null
  source_type               = each.key == "INGRESS" ? "NETWORK_SECURITY_GROUP" : null
  destination               = each.key == "EGRESS" ? local.link_group : null
  destination_type          = each.key == "EGRESS" ? "NETWORK_SECURITY_GROUP" : null

  icmp_options {
    type = 3
    code = 3
  }
}
