locals {
  # Covers both functions. The CLI also reports a failed command.
  functions = "${oci_functions_function.controller.id}|${oci_functions_function.operators.id}"

  of_each_cluster = "{installation = \"${var.name}\"}.groupBy(cluster)"

  # Alarms about the controller, for operators.
  alarms = merge(
    {
      controller-fails = {
        what      = "A controller function has failed or been throttled for three minutes in a row."
        then      = "Check the log ${var.name}."
        namespace = "oci_faas"
        query = join("", [
          "FunctionResponseCount[1m]{resourceId =~ \"${local.functions}\", ",
          "responseType =~ \"Error|Throttled\"}.groupBy(resourceId).sum() > 0",
        ])
        pending = "PT3M", repeat = "PT6H"
      }
      # The function posts these three metrics about once a minute. The window bridges a minute without a value.
      groups-down = {
        what      = "A group that should be served is not."
        then      = "`handoff explain GROUP` shows the cause and the fix."
        namespace = "handoff"
        query     = "GroupsDown[2m]${local.of_each_cluster}.min() > 0"
        pending   = "PT2M", repeat = "PT6H"
      }
      clusters-held = {
        what      = "A cluster is on hold until an operator acts or there is better evidence."
        then      = "`handoff status` shows why."
        namespace = "handoff"
        query     = "ClustersHeld[2m]${local.of_each_cluster}.min() > 0"
        pending   = "PT5M", repeat = "PT6H"
      }
      evaluation-errors = {
        what      = "The controller runs, but some calls keep failing. Alerts may not be sent."
        then      = "See `errors` in the lines of the log ${var.name} with the event evaluated."
        namespace = "handoff"
        query     = "EvaluationErrors[2m]${local.of_each_cluster}.max() > 0"
        pending   = "PT4M", repeat = "PT6H"
      }
      heartbeats-throttled = {
        what      = "Streaming is throttling heartbeats."
        then      = "Increase `heartbeat: interval`, or check for other writers to the streams."
        namespace = "oci_streaming"
        query     = "PutMessagesThrottling.Count[1m].groupBy(resourceId).sum() > 0"
        pending   = "PT3M", repeat = "PT6H"
      }
    },
    var.silence == 0 ? {} : {
      controller-silent = {
        what      = "The controller has not been invoked for ${var.silence} minutes, though every beacon does so each minute."
        then      = "Nothing fails over meanwhile. Look at the beacons' logs, then at the function."
        namespace = "oci_faas"
        # After three days without a cluster, Monitoring treats the function as unused.
        query = join("", [
          "FunctionInvocationCount[${var.silence}m]{resourceId = \"${oci_functions_function.controller.id}\"}",
          ".groupBy(resourceId).absent(3d)",
        ])
        pending = "PT1M", repeat = "PT6H"
      }
    }
  )

  # An alarm allows one destination per service, so each topic has its own alarms. The first topic's alarms have no name
  # suffix.
  notified = merge(
    { for name, alarm in local.alarms : name => merge(alarm, { topic = oci_ons_notification_topic.alerts.id }) },
    {
      for pair in setproduct(keys(local.alarms), var.alarm_topics) :
      "${pair[0]}-${substr(sha256(pair[1]), 0, 8)}" => merge(local.alarms[pair[0]], { topic = pair[1] })
    },
  )
}

# Fallback for when no node is left to report a failure. Checks each stream in the compartment separately. Invokes the
# controller every minute while a stream has no beats.
resource "oci_monitoring_alarm" "heartbeats_missing" {
  compartment_id        = local.compartment
  metric_compartment_id = local.compartment
  display_name          = "${var.name}-heartbeats-missing"
  is_enabled            = true
  severity              = "WARNING"
  body                  = "Invokes Handoff's controller. Lost nodes are reported on ${var.name}-alerts."

  namespace = "oci_streaming"
  # After three days, Monitoring treats a stream as gone.
  query                        = "PutMessagesSuccess.Count[1m].groupBy(resourceId).absent(3d)"
  pending_duration             = "PT1M"
  repeat_notification_duration = "PT1M"
  message_format               = "RAW"

  destinations  = [oci_ons_notification_topic.alarms.id]
  freeform_tags = local.tags
}

resource "oci_monitoring_alarm" "this" {
  for_each = local.notified

  compartment_id        = local.compartment
  metric_compartment_id = local.compartment
  display_name          = "${var.name}-${each.key}"
  is_enabled            = true
  severity              = "CRITICAL"
  body                  = "${each.value.what} ${each.value.then}"

  namespace                    = each.value.namespace
  query                        = each.value.query
  pending_duration             = each.value.pending
  repeat_notification_duration = each.value.repeat

  destinations  = [each.value.topic]
  freeform_tags = local.tags
}
