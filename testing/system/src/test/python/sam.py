"""Stands in for 'sam deploy' and 'sam delete' on moto. It reads samconfig.toml as SAM's guide describes.

AWS's translator expands the template, and moto's CloudFormation creates what it knows. The types
in BY_API are created by API calls, from their translated properties. Alarms are left out, because
moto does not speak the protocol of today's SDKs for them. A second 'deploy' only translates.
"""
import json, os, re, sys, tomllib

import boto3

sys.dont_write_bytecode = True
from transform import translate

# For each type: the service and the operation.
BY_API = {
    "AWS::EC2::SecurityGroupEgress": ("ec2", "authorize_security_group_egress"),
    "AWS::EC2::SecurityGroupIngress": ("ec2", "authorize_security_group_ingress"),
    "AWS::EC2::VPCEndpoint": ("ec2", "create_vpc_endpoint"),
    "AWS::Lambda::Alias": ("lambda", "create_alias"),
    "AWS::Lambda::EventInvokeConfig": ("lambda", "put_function_event_invoke_config"),
    "AWS::Logs::MetricFilter": ("logs", "put_metric_filter"),
    "AWS::SNS::Subscription": ("sns", "subscribe"),
    "AWS::SNS::TopicPolicy": ("sns", "set_topic_attributes"),
    "AWS::Scheduler::Schedule": ("scheduler", "create_schedule"),
}
LEFT_OUT = {"AWS::CloudWatch::Alarm"}
NO_VALUE = {"Ref": "AWS::NoValue"}

config = tomllib.load(open("samconfig.toml", "rb"))["default"]
options = config["global"]["parameters"] | config["deploy"]["parameters"]
stack, region = options["stack_name"], options["region"]
session = boto3.Session(region_name=region)
stacks = session.client("cloudformation")
overrides = dict(entry.split("=", 1) for entry in options["parameter_overrides"])
os.environ["AWS_DEFAULT_REGION"] = region
template, values = translate(options["template_file"], overrides)
lists = {name for name, p in template["Parameters"].items() if p["Type"] == "CommaDelimitedList"}
known = {name: value.split(",") if name in lists else value for name, value in values.items()}
known |= {"AWS::Region": region, "AWS::Partition": "aws", "AWS::AccountId": "123456789012"}


def resolve(node):
    """Evaluates conditions and whatever refers to a known value. The rest stays for CloudFormation."""
    match node:
        case list():
            return [item for item in map(resolve, node) if item != NO_VALUE]
        case {"Fn::If": [condition, yes, no]}:
            return resolve(yes if resolve(template["Conditions"][condition]) else no)
        case {"Fn::Equals": [left, right]}:
            return resolve(left) == resolve(right)
        case {"Fn::Not": [condition]}:
            return not resolve(condition)
        case {"Fn::Or": conditions}:
            return any(map(resolve, conditions))
        case {"Fn::Join": [separator, {"Ref": name}]}:
            return separator.join(known[name])
        case {"Ref": name}:
            return known.get(name, node)
        case {"Fn::GetAtt": [name, attribute]}:
            return known.get(f"{name}.{attribute}", node)
        case {"Fn::Sub": str(text)}:
            text = re.sub(r"\$\{([^}]+)}", lambda found: known.get(found[1], found[0]), text)
            return {"Fn::Sub": text} if "${" in text else text
        case dict():
            return {key: value for key, value in zip(node, map(resolve, node.values())) if value != NO_VALUE}
    return node


def chosen(section):
    return {
        name: resolve({key: value for key, value in entry.items() if key != "Condition"})
        for name, entry in template[section].items()
        if "Condition" not in entry or resolve(template["Conditions"][entry["Condition"]])
    }


def lower_camel(properties):
    return {key[0].lower() + key[1:]: value for key, value in properties.items()}


def request(name, kind, p):
    """Returns the parameters of the call that creates a resource with the properties p."""
    match kind.split("::")[-1]:
        case "SecurityGroupIngress" | "SecurityGroupEgress":
            peer = p.get("SourceSecurityGroupId") or p["DestinationSecurityGroupId"]
            rule = {"IpProtocol": p["IpProtocol"], "FromPort": int(p["FromPort"]), "ToPort": int(p["ToPort"])}
            return {"GroupId": p["GroupId"], "IpPermissions": [rule | {"UserIdGroupPairs": [{"GroupId": peer}]}]}
        case "MetricFilter":
            metrics = [lower_camel(each) for each in p["MetricTransformations"]]
            return lower_camel(p) | {"filterName": name, "metricTransformations": metrics}
        case "TopicPolicy":
            return {"TopicArn": p["Topics"][0], "AttributeName": "Policy", "AttributeValue": json.dumps(p["PolicyDocument"])}
        case "Alias":
            return p | {"FunctionVersion": "1"}
    return p


def deploy():
    assert options["capabilities"] == "CAPABILITY_NAMED_IAM" and options["resolve_s3"]
    assert set(overrides) <= set(template["Parameters"]), overrides
    for name, parameter in template["Parameters"].items():
        assert re.fullmatch(parameter.get("AllowedPattern", ".*"), values[name]), name
    code = os.path.join(os.path.dirname(options["template_file"]), "handoff-aws-lambda.zip")
    assert os.path.exists(code), code
    if any(each["StackName"] == stack for each in stacks.describe_stacks()["Stacks"]):
        return
    s3 = session.client("s3")
    s3.create_bucket(Bucket="artifacts", CreateBucketConfiguration={"LocationConstraint": region})
    s3.upload_file(code, "artifacts", os.path.basename(code))

    known["ControllerAliaslive"] = f"arn:aws:lambda:{region}:123456789012:function:{values['Name']}:live"
    resources = chosen("Resources")
    plain = {name: r for name, r in resources.items() if r["Type"] not in BY_API.keys() | LEFT_OUT}
    # The alias does not exist yet, so the event source is attached to the function itself.
    plain["ControllerUrgentBeats"]["Properties"]["FunctionName"] = {"Ref": "Controller"}
    stacks.create_stack(
        StackName=stack,
        TemplateBody=json.dumps({"Parameters": template["Parameters"], "Resources": plain, "Outputs": chosen("Outputs")}),
        Parameters=[{"ParameterKey": name, "ParameterValue": value} for name, value in values.items()],
        Capabilities=[options["capabilities"]],
    )
    for created in stacks.describe_stack_resources(StackName=stack)["StackResources"]:
        known[created.get("LogicalResourceId")] = created.get("PhysicalResourceId")
    known["LinkGroup.GroupId"] = known.get("LinkGroup")
    known["Failed.Arn"] = f"arn:aws:sqs:{region}:123456789012:{values['Name']}-failed"
    for role in "Function", "Scheduler":
        known[role + "Role.Arn"] = f"arn:aws:iam::123456789012:role/{values['Name']}-{role.lower()}"
    for name, resource in sorted(resources.items(), key=lambda item: item[1]["Type"]):
        if resource["Type"] in BY_API:
            service, operation = BY_API[resource["Type"]]
            getattr(session.client(service), operation)(**request(name, resource["Type"], resolve(resource["Properties"])))
            print("created by an API call:", name, resource["Type"])
    session.client("iam").attach_role_policy(**node_policy())


def node_policy():
    """moto's CloudFormation neither attaches nor detaches the ManagedPolicyArns of a role."""
    assert template["Resources"]["NodeRole"]["Properties"]["ManagedPolicyArns"] == [{"Ref": "NodePolicy"}]
    name = values["Name"] + "-node"
    return {"RoleName": name, "PolicyArn": "arn:aws:iam::123456789012:policy/" + name}


def delete():
    session.client("iam").detach_role_policy(**node_policy())
    session.client("scheduler").delete_schedule(Name=values["Name"])
    stacks.delete_stack(StackName=stack)


{"deploy": deploy, "delete": delete}[sys.argv[1]]()
