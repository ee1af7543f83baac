# Controller alerts and alarms, for operators.
resource "oci_ons_notification_topic" "alerts" {
  compartment_id = local.compartment
  name           = "${var.name}-alerts"
  description    = "Alerts of Handoff's controller."
  freeform_tags  = local.tags
}

# Sends the heartbeats-missing alarm to the function. A separate topic avoids a mail every minute for an unreachable node.
resource "oci_ons_notification_topic" "alarms" {
  compartment_id = local.compartment
  name           = "${var.name}-alarms"
  description    = "Wakes Handoff's controller when heartbeats are absent."
  freeform_tags  = local.tags
}

resource "oci_ons_subscription" "email" {
  for_each = var.emails

  compartment_id = local.compartment
  topic_id       = oci_ons_notification_topic.alerts.id
  protocol       = "EMAIL"
  endpoint       = each.value
  freeform_tags  = local.tags
}

# Notifications requires that the user who applies this may invoke the function.
resource "oci_ons_subscription" "function" {
  compartment_id = local.compartment
  topic_id       = oci_ons_notification_topic.alarms.id
  protocol       = "ORACLE_FUNCTIONS"
  endpoint       = oci_functions_function.controller.id
  freeform_tags  = local.tags
}
