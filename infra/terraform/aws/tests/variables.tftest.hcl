# Tests variable validation, which runs before any AWS call.

mock_provider "aws" {
  source = "../mocks"
}

variables {
  name = "duty"
  # Any file works. It is never run.
  artifact = "function.tf"
  # The newest runtime that the oldest supported provider knows.
}

run "a_name_in_capitals_is_refused" {
  command = plan

  variables {
    name = "Handoff"
  }

  expect_failures = [var.name]
}

run "a_name_too_long_for_its_roles_is_refused" {
  command = plan

  variables {
    name = "a${join("", [for i in range(40) : "b"])}"
  }

  expect_failures = [var.name]
}

run "an_artifact_that_is_not_there_is_refused" {
  command = plan

  variables {
    artifact = "nowhere.zip"
  }

  expect_failures = [var.artifact]
}

run "too_little_memory_is_refused" {
  command = plan

  variables {
    memory = 128
  }

  expect_failures = [var.memory]
}

run "no_concurrency_at_all_is_refused" {
  command = plan

  variables {
    reserved_concurrency = 0
  }

  expect_failures = [var.reserved_concurrency]
}

run "a_write_limit_that_one_node_could_use_up_is_refused" {
  command = plan

  variables {
    max_writes_per_second = 1000
  }

  expect_failures = [var.max_writes_per_second]
}

run "an_address_without_at_is_refused" {
  command = plan

  variables {
    emails = ["ops"]
  }

  expect_failures = [var.emails]
}

run "an_alarm_topic_that_is_no_topic_is_refused" {
  command = plan

  variables {
    alarm_topics = ["arn:aws:sqs:eu-central-1:123456789012:queue"]
  }

  expect_failures = [var.alarm_topics]
}

run "an_alias_of_a_key_is_refused" {
  command = plan

  variables {
    kms_key_arn = "arn:aws:kms:eu-central-1:123456789012:alias/mine"
  }

  expect_failures = [var.kms_key_arn]
}

run "a_retention_that_cloudwatch_does_not_know_is_refused" {
  command = plan

  variables {
    log_retention_days = 42
  }

  expect_failures = [var.log_retention_days]
}

run "a_boundary_that_is_no_policy_is_refused" {
  command = plan

  variables {
    permissions_boundary = "arn:aws:iam::123456789012:role/mine"
  }

  expect_failures = [var.permissions_boundary]
}

run "the_default_has_four_alarms_one_metric_and_no_dashboard" {
  command = plan

  assert {
    condition = (
      keys(aws_cloudwatch_metric_alarm.this) == ["controller-fails", "controller-silent", "evaluation-errors", "heartbeat-flood"] &&
      keys(aws_cloudwatch_log_metric_filter.taken) == ["EvaluationErrors"] &&
      length(aws_cloudwatch_dashboard.this) == 0
    )
    error_message = "The default must match what docs/reference/cost-and-limits.md counts."
  }
}
