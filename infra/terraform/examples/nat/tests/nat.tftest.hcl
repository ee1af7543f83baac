# Two NAT instances. The provider is a mock: nothing is created.

mock_provider "aws" {
  source = "../../mocks"
}

variables {
  name = "duty"
  # Any file works. It is never run.
  artifact = "main.tf"
  # The newest runtime that the oldest supported provider knows.
}

# These IDs have the real format, because ModulesTest validates the rendered spec.
override_resource {
  target = aws_instance.node["nat-a"]
  values = { id = "i-0a", primary_network_interface_id = "eni-0a" }
}

override_resource {
  target = aws_instance.node["nat-b"]
  values = { id = "i-0b", primary_network_interface_id = "eni-0b" }
}

override_resource {
  target = aws_eip.nat
  values = { allocation_id = "eipalloc-0a" }
}

override_resource {
  target = aws_route_table.private
  values = { id = "rtb-0a" }
}

override_resource {
  target = aws_nat_gateway.fallback
  values = { id = "nat-0123456789abcdef0" }
}

run "the_spec_moves_the_route_and_the_elastic_ip_with_the_hook" {
  assert {
    condition = [
      yamldecode(output.spec).groups.gateway.resources.public,
      yamldecode(output.spec).groups.gateway.resources.default,
      yamldecode(output.spec).groups.gateway.resources.flows.start,
      ] == [
      { type = "elastic-ip", allocation = aws_eip.nat.allocation_id },
      { type = "route", destination = "0.0.0.0/0", tables = [aws_route_table.private.id] },
      ["/usr/lib/handoff-beacon/nat/flows", "start"],
    ]
    error_message = "Connections survive only if all three move together."
  }

  assert {
    condition     = length(aws_nat_gateway.fallback) == 0
    error_message = "A NAT gateway costs money, so it must be asked for."
  }
}

run "each_node_is_set_up_with_both_addresses" {
  assert {
    condition = alltrue([
      for node in aws_instance.node :
      endswith(node.user_data, "/nat/setup 10.0.0.0/16 10.0.0.10 10.0.1.10") &&
      strcontains(node.user_data, "\"/usr/lib/handoff-beacon/nat/flows\"") &&
      contains(["10.0.0.10", "10.0.1.10"], node.private_ip) && !node.source_dest_check
    ])
    error_message = "A node would not forward, not find its peer, or not be allowed to run the hook."
  }
}

run "replies_of_unknown_connections_may_enter" {
  assert {
    condition = alltrue([
      for protocol in ["tcp", "udp"] : [
        aws_vpc_security_group_ingress_rule.replies[protocol].cidr_ipv4,
        aws_vpc_security_group_ingress_rule.replies[protocol].from_port,
        aws_vpc_security_group_ingress_rule.replies[protocol].to_port,
      ] == ["0.0.0.0/0", 8192, 65535]
    ])
    error_message = "The new owner's security group would drop the replies."
  }
}

run "what_moves_and_where_it_may_go_carries_the_tag" {
  assert {
    condition = alltrue(concat(
      [aws_eip.nat.tags.handoff == "duty", aws_route_table.private.tags.handoff == "duty"],
      [for tag in aws_ec2_tag.interface : tag.value == "duty"],
    ))
    error_message = "Without the tag the controller may not move it."
  }
}

run "the_route_falls_back_to_a_nat_gateway_if_wanted" {
  variables {
    fallback = true
  }

  assert {
    condition     = yamldecode(output.spec).groups.gateway.resources.default.fallback == "nat-0123456789abcdef0"
    error_message = "The spec must name the gateway that was made."
  }
}
