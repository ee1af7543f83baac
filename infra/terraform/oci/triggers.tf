# Corrects drift, such as an address moved by hand or a delayed call.
resource "oci_resource_scheduler_schedule" "hour" {
  count = var.schedule ? 1 : 0

  compartment_id     = local.compartment
  display_name       = var.name
  description        = "Makes Handoff's controller evaluate all clusters."
  action             = "START_RESOURCE"
  recurrence_type    = "CRON"
  recurrence_details = "0 * * * *"
  freeform_tags      = local.tags

  # No parameters, because the provider does not document their type. The function treats an empty body as a scheduled
  # call.
  resources {
    id = oci_functions_function.controller.id
  }
}

# For machines that may not invoke the function.
resource "oci_sch_service_connector" "this" {
  for_each = var.connectors

  compartment_id = local.compartment
  display_name   = "${var.name}-${each.key}"
  description    = "Delivers heartbeats to Handoff's controller."
  freeform_tags  = local.tags

  source {
    kind      = "streaming"
    stream_id = each.value

    cursor {
      kind = "LATEST"
    }
  }

  target {
    kind        = "functions"
    function_id = oci_functions_function.controller.id
  }

  depends_on = [oci_identity_policy.connector]
}
