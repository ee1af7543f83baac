# Tests the policies with a mock provider.

mock_provider "oci" {
  source = "../mocks/oci"
}

mock_provider "oci" {
  alias  = "home"
  source = "../mocks/oci"
}

variables {
  name           = "duty"
  tenancy_id     = "ocid1.tenancy.oc1..t"
  region         = "eu-frankfurt-1"
  compartment_id = "ocid1.compartment.oc1..c"
  subnet_ids     = ["ocid1.subnet.oc1.eu-frankfurt-1.s"]
  image          = "fra.ocir.io/axexample/handoff:1.0"
  iam_delay      = 0
}

# Both functions would have one OCID.
override_resource {
  target = oci_functions_function.operators
  values = {
    id              = "ocid1.fnfunc.oc1.eu-frankfurt-1.o"
    invoke_endpoint = "https://operators.eu-frankfurt-1.functions.oci.oraclecloud.com"
  }
}

run "the_controller_is_its_two_functions_and_no_other" {
  assert {
    condition = oci_identity_dynamic_group.function.matching_rule == join("", [
      "ANY {resource.id = 'ocid1.fnfunc.oc1.eu-frankfurt-1.f', resource.id = 'ocid1.fnfunc.oc1.eu-frankfurt-1.o'}",
    ])
    error_message = "By its compartment, every function in it would be the controller."
  }

  assert {
    condition     = oci_identity_dynamic_group.function.compartment_id == "ocid1.tenancy.oc1..t"
    error_message = "Dynamic groups belong to the tenancy."
  }
}

run "it_may_keep_state_hear_alert_and_move_private_ips" {
  assert {
    condition = [
      for statement in oci_identity_policy.function.statements : regex("to ([a-z]+ [a-z-]+|{.*}) in", statement)[0]
      ] == [
      "manage objects", "inspect streams", "use stream-pull", "use ons-topics", "use metrics",
      "{ SUBNET_READ, ROUTE_TABLE_READ, NAT_GATEWAY_READ }",
      "use private-ips", "use vnics", "use subnets",
    ]
    error_message = "What it has without being asked for anything."
  }

  assert {
    condition = oci_identity_policy.function.statements[1] == join("", [
      "Allow dynamic-group duty-function to inspect streams in compartment id ocid1.compartment.oc1..c",
    ])
    error_message = "A statement is one line, without its name."
  }
}

run "what_else_it_may_move_is_asked_for" {
  variables {
    moves = ["public-ip", "route", "ipv6"]
    fence = true
  }

  assert {
    condition = setintersection(
      toset(flatten([for s in oci_identity_policy.function.statements : regexall("to [a-z]+ ([a-z0-9-]+) in", s)])),
      ["public-ips", "route-tables", "ipv6s", "instances"]
    ) == toset(["public-ips", "route-tables", "ipv6s", "instances"])
    error_message = "A kind of address, or powering off, without its right."
  }
}

run "a_public_ip_brings_the_rights_to_the_private_ip_that_it_travels_with" {
  variables {
    moves = ["public-ip"]
  }

  assert {
    condition = anytrue([
      for s in oci_identity_policy.function.statements :
      strcontains(s, "to use vnics") && strcontains(s, "request.operation = 'UpdatePrivateIp'")
    ])
    error_message = "The private IP below it could not be moved."
  }

  assert {
    condition     = length(distinct(oci_identity_policy.function.statements)) == length(oci_identity_policy.function.statements)
    error_message = "A statement twice."
  }
}

run "only_operators_invoke_the_function_for_commands" {
  variables {
    operators  = ["oncall"]
    connectors = { one = "ocid1.stream.oc1.eu-frankfurt-1.one" }
  }

  assert {
    condition = {
      for name, policy in {
        people    = oci_identity_policy.people[0]
        schedule  = oci_identity_policy.schedule[0]
        connector = oci_identity_policy.connector[0]
      } : name => join(" ", flatten([for s in policy.statements : regexall("target.function.id = '([^']+)'", s)]))
      } == {
      people    = "ocid1.fnfunc.oc1.eu-frankfurt-1.o"
      schedule  = "ocid1.fnfunc.oc1.eu-frankfurt-1.f"
      connector = "ocid1.fnfunc.oc1.eu-frankfurt-1.f"
    }
    error_message = "Each caller has its function."
  }
}

run "the_network_may_be_in_a_compartment_of_its_own" {
  variables {
    network_compartment_ids = ["ocid1.compartment.oc1..net"]
  }

  assert {
    condition = alltrue([
      for s in oci_identity_policy.function.statements : strcontains(
        s, can(regex("(private-ips|vnics|subnets|SUBNET_READ)", s)) ? "in compartment id ocid1.compartment.oc1..net" : "in compartment id ocid1.compartment.oc1..c"
      )
    ])
    error_message = "State here, addresses there."
  }

  assert {
    condition     = oci_identity_policy.function.compartment_id == "ocid1.tenancy.oc1..t"
    error_message = "A policy has to be above both."
  }
}

run "each_right_is_granted_where_its_resources_are" {
  variables {
    network_compartment_ids  = ["ocid1.compartment.oc1..net", "ocid1.compartment.oc1..edge"]
    instance_compartment_ids = ["ocid1.tenancy.oc1..t"]
    fence                    = true
  }

  assert {
    condition = toset(flatten([
      for s in oci_identity_policy.function.statements : regexall("use ((?:private-ips|instances) in .*) where", s)
      ])) == toset([
      "private-ips in compartment id ocid1.compartment.oc1..net",
      "private-ips in compartment id ocid1.compartment.oc1..edge",
      "instances in tenancy",
    ])
    error_message = "Addresses move in each network compartment, and the root compartment is called the tenancy."
  }
}

run "people_get_what_their_groups_are_named_for" {
  variables {
    viewers   = ["watchers"]
    operators = ["corp/oncall"]
  }

  assert {
    condition = toset([
      for s in oci_identity_policy.people[0].statements : regex("group (.+) to", s)[0] if strcontains(s, "fn-invocation")
    ]) == toset(["'corp'/'oncall'"])
    error_message = "Only operators command."
  }

  assert {
    condition = toset([
      for s in oci_identity_policy.people[0].statements : regex("group (.+) to", s)[0] if strcontains(s, "read objects")
    ]) == toset(["'corp'/'oncall'", "'watchers'"])
    error_message = "Operators see as well."
  }
}

run "the_schedule_may_wake_this_function_only" {
  assert {
    condition = alltrue([
      for s in oci_identity_policy.schedule[0].statements :
      strcontains(s, "request.principal.id = 'ocid1.resourceschedule.oc1.eu-frankfurt-1.s'")
    ])
    error_message = "any-user means anybody: the schedule has to be named."
  }
}

run "nothing_is_left_to_fill_in_and_no_name_of_a_statement_is_left_over" {
  variables {
    moves      = ["private-ip", "public-ip", "route", "ipv6"]
    fence      = true
    viewers    = ["watchers"]
    operators  = ["oncall"]
    connectors = { one = "ocid1.stream.oc1.eu-frankfurt-1.one", two = "ocid1.stream.oc1.eu-frankfurt-1.two" }
  }

  assert {
    condition = alltrue([
      for s in concat(
        oci_identity_policy.function.statements, oci_identity_policy.lifecycle.statements,
        oci_identity_policy.schedule[0].statements, oci_identity_policy.people[0].statements,
        oci_identity_policy.connector[0].statements
      ) : startswith(s, "Allow ") && !strcontains(s, "#") && !strcontains(s, "$") && !strcontains(s, "\n")
    ])
    error_message = "Oracle Cloud would refuse it."
  }

  assert {
    condition = length([
      for s in oci_identity_policy.connector[0].statements : s if strcontains(s, "STREAM_CONSUME")
    ]) == 2
    error_message = "Each stream is granted, and each only once."
  }
}
