# Opens the peer link between the members of this group; see docs/explanation/peer-link.md.

locals {
  # For ICMP, "from" is the type and "to" is the code. That message tells a stopped beacon from a lost machine.
  link_rules = var.link == null ? [] : [
    { protocol = "udp", from = var.link.port, to = var.link.port },
    { protocol = "icmp", from = 3, to = 3 },
  ]
  link_name = "handoff-${var.cluster}-link"
}

resource "aws_security_group" "link" {
  # checkov:skip=CKV2_AWS_5:The caller of this module attaches the group.
  count = var.link == null ? 0 : 1

  name_prefix = "${local.link_name}-"
  description = "Handoff peer link: UDP and ICMP port unreachable between the nodes"
  vpc_id      = var.link.vpc_id
  tags        = { Name = local.link_name }

  dynamic "ingress" {
    for_each = local.link_rules
    iterator = rule

    content {
      description = "Handoff peer link"
      protocol    = rule.value.protocol
      from_port   = rule.value.from
      to_port     = rule.value.to
      self        = true
    }
  }

  dynamic "egress" {
    for_each = local.link_rules
    iterator = rule

    content {
      description = "Handoff peer link"
      protocol    = rule.value.protocol
      from_port   = rule.value.from
      to_port     = rule.value.to
      self        = true
    }
  }
}
