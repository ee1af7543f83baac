locals {
  # Namespace for metrics from the function's JSON log.
  namespace = "Handoff/${var.name}"

  taken = {
    # The controller logs a summary of all clusters every minute.
    GroupsDown   = { pattern = "{ $.event = \"schedule\" }", value = "$.down" }
    ClustersHeld = { pattern = "{ $.event = \"schedule\" }", value = "$.held" }
    # An evaluation continued after a failed call to the topic, a node's item or the record.
    EvaluationErrors = { pattern = "{ ($.event = \"evaluated\") && ($.errors[0] = \"*\") }", value = "1" }
  }

  of_function = { FunctionName = var.name }

  # Each alarm fires when its metric reaches the threshold in enough recent minutes. Missing data counts only for the
  # first, because a function that never runs reports nothing.
  alarms = {
    controller-silent = {
      what      = "The controller has not run for three minutes. Nodes keep running, but nothing fails over."
      then      = "Next: run `handoff doctor` to check the schedule ${var.name} and the function. Then read the function's log."
      namespace = "AWS/Lambda", metric = "Invocations", dimensions = local.of_function, statistic = "Sum"
      below     = true, threshold = 1, minutes = 3, of = 3
    }
    controller-fails = {
      what      = "The controller has failed for three minutes in a row."
      then      = "Check its log for lines with level error."
      namespace = "AWS/Lambda", metric = "Errors", dimensions = local.of_function, statistic = "Sum"
      below     = false, threshold = 1, minutes = 3, of = 3
    }
    controller-throttled = {
      what      = "Lambda is throttling the controller, because the account's concurrency is used up."
      then      = "Set reserved_concurrency or raise the quota."
      namespace = "AWS/Lambda", metric = "Throttles", dimensions = local.of_function, statistic = "Sum"
      below     = false, threshold = 1, minutes = 1, of = 1
    }
    heartbeat-lag = {
      what      = "Urgent heartbeats wait for more than twenty seconds before the controller gets them."
      then      = "Look for throttles and errors first, then for a batch that fails again and again."
      namespace = "AWS/Lambda", metric = "IteratorAge", dimensions = local.of_function, statistic = "Maximum"
      below     = false, threshold = 20000, minutes = 2, of = 2
    }
    dead-letters = {
      what       = "An event for the controller failed and is in ${var.name}-failed."
      then       = "Read it, fix the cause and purge the queue."
      namespace  = "AWS/SQS", metric = "ApproximateNumberOfMessagesVisible", statistic = "Maximum"
      dimensions = { QueueName = "${var.name}-failed" }
      below      = false, threshold = 1, minutes = 1, of = 1
    }
    # Counts stream and asynchronous events that Lambda could not send to the dead-letter queue.
    dead-letter-errors = {
      what      = "An event for the controller failed and could not be sent to ${var.name}-failed. The schedule still evaluates all clusters."
      then      = "Check that the queue exists, and check its policy and key."
      namespace = "AWS/Lambda", metric = "DestinationDeliveryFailures", dimensions = local.of_function, statistic = "Sum"
      below     = false, threshold = 1, minutes = 1, of = 1
    }
    heartbeat-flood = {
      what       = "The heartbeat table gets far more writes than healthy nodes make. A node may be compromised or broken."
      then       = "Next: docs/reference/permissions.md, \"A flood of heartbeats\"."
      namespace  = "AWS/DynamoDB", metric = "ConsumedWriteCapacityUnits", statistic = "Sum"
      dimensions = { TableName = aws_dynamodb_table.nodes.name }
      below      = false, threshold = var.writes_per_minute, minutes = 5, of = 5
    }
    groups-down = {
      what      = "A group that should be served is not."
      then      = "`handoff explain GROUP` shows the cause and the fix."
      namespace = local.namespace, metric = "GroupsDown", dimensions = {}, statistic = "Maximum"
      below     = false, threshold = 1, minutes = 2, of = 2
    }
    clusters-held = {
      what      = "A cluster is on hold until an operator acts or there is better evidence."
      then      = "`handoff status` shows why."
      namespace = local.namespace, metric = "ClustersHeld", dimensions = {}, statistic = "Maximum"
      below     = false, threshold = 1, minutes = 5, of = 5
    }
    evaluation-errors = {
      what      = "The controller runs, but some calls keep failing. Alerts may not be sent."
      then      = "See `errors` in log lines with the event evaluated."
      namespace = local.namespace, metric = "EvaluationErrors", dimensions = {}, statistic = "Sum"
      below     = false, threshold = 1, minutes = 3, of = 5
    }
  }

  # These report what the controller cannot: that it is dead, has no store or cannot send alerts, and a runaway bill.
  essential = ["controller-silent", "controller-fails", "evaluation-errors", "heartbeat-flood"]
  installed = { for name, alarm in local.alarms : name => alarm if var.all_alarms || contains(local.essential, name) }

  who_hears = setunion([aws_sns_topic.alerts.arn], var.alarm_topics)
}

resource "aws_cloudwatch_log_metric_filter" "taken" {
  for_each = { for name, metric in local.taken : name => metric if var.all_alarms || name == "EvaluationErrors" }

  name           = "${var.name}-${each.key}"
  log_group_name = aws_cloudwatch_log_group.function.name
  pattern        = each.value.pattern

  metric_transformation {
    namespace = local.namespace
    name      = each.key
    value     = each.value.value
    unit      = "Count"
  }
}

resource "aws_cloudwatch_metric_alarm" "this" {
  for_each = local.installed

  alarm_name        = "${var.name}-${each.key}"
  alarm_description = "${each.value.what} ${each.value.then}"

  namespace   = each.value.namespace
  metric_name = each.value.metric
  dimensions  = each.value.dimensions
  statistic   = each.value.statistic
  period      = 60

  comparison_operator = each.value.below ? "LessThanThreshold" : "GreaterThanOrEqualToThreshold"
  threshold           = each.value.threshold
  datapoints_to_alarm = each.value.minutes
  evaluation_periods  = each.value.of
  treat_missing_data  = each.value.below ? "breaching" : "notBreaching"

  alarm_actions = local.who_hears
  ok_actions    = local.who_hears

  tags = local.tags

  # An alarm may fire at once, so set up its delivery first. Before the schedule exists, the controller is rightly silent.
  depends_on = [aws_sns_topic_policy.alerts, aws_scheduler_schedule.minute]
}
