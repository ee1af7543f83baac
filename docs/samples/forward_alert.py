"""A Lambda function that forwards Handoff's alerts. See docs/handbook/notifications.md."""

import json
import os
import urllib.request


def handler(event, context):
    for record in event["Records"]:
        message = json.loads(record["Sns"]["Message"])
        alert = from_alarm(message) if "AlarmName" in message else message
        if "SLACK_WEBHOOK" in os.environ:
            to_slack(alert)
        if "PAGERDUTY_KEY" in os.environ:
            to_pagerduty(alert)
        if "EVENT_BUS" in os.environ:
            to_eventbridge(alert)


def from_alarm(alarm):
    """Converts a CloudWatch alarm, which arrives on the same topic."""
    return {
        "id": alarm["AlarmName"],
        "subject": f"{alarm['NewStateValue']}: {alarm['AlarmName']}",
        "severity": "critical",
        "resolves": alarm["NewStateValue"] == "OK",
        "details": {"type": "alarm"},
    }


def to_slack(alert):
    text = alert["subject"].replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    post(os.environ["SLACK_WEBHOOK"], {"text": text})


def to_pagerduty(alert):
    if alert["severity"] == "info" and not alert["resolves"]:
        return
    post("https://events.pagerduty.com/v2/enqueue", {
        "routing_key": os.environ["PAGERDUTY_KEY"],
        "event_action": "resolve" if alert["resolves"] else "trigger",
        "dedup_key": alert.get("incident", alert)["id"],
        "payload": {
            "summary": alert["subject"],
            "severity": alert["severity"],
            "source": alert.get("cluster", "handoff"),
            "custom_details": alert["details"],
        },
    })


def to_eventbridge(alert):
    import boto3  # Part of Lambda's Python runtime.

    result = boto3.client("events").put_events(Entries=[{
        "EventBusName": os.environ["EVENT_BUS"],
        "Source": "handoff",
        "DetailType": alert["details"]["type"],
        "Detail": json.dumps(alert),
    }])
    if result["FailedEntryCount"]:
        raise RuntimeError(result["Entries"])


def post(url, body):
    request = urllib.request.Request(url, json.dumps(body).encode(), {"Content-Type": "application/json"})
    urllib.request.urlopen(request, timeout=8).close()
