"""Prints a SAM template as plain CloudFormation: transform.py TEMPLATE."""
import json, sys
from samtranslator.translator.transform import transform
from samtranslator.yaml_helper import yaml_parse


class NoManagedPolicies:
    def load(self):
        return {}


def translate(path, overrides):
    """Returns the plain template, whose code is in the bucket "artifacts", and its parameters."""
    template = yaml_parse(open(path, encoding="utf-8").read())
    for resource in template["Resources"].values():
        properties = resource.get("Properties", {})
        if "CodeUri" in properties:
            properties["CodeUri"] = "s3://artifacts/" + properties["CodeUri"]
    values = {name: str(p["Default"]) for name, p in template["Parameters"].items()} | overrides
    return transform(template, dict(values), NoManagedPolicies()), values


if __name__ == "__main__":
    print(json.dumps(translate(sys.argv[1], {})[0], indent=1))
