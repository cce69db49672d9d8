"""Infrastructure files and their overlays. A format or a key counts only where it has its effect."""

import json

from json_fields import printed

QUEUE = {"Type": "AWS::SQS::Queue"}
TASK = {"Type": "Task", "Resource": "arn:aws:lambda:eu-west-1:123456789012:function:Probe", "End": True}
PLANNED = {"address": "aws_sqs_queue.Probe", "mode": "managed", "type": "aws_sqs_queue", "name": "Probe", "values": {}}

# Each has a resource called `Probe`.
FORMATS = {
    "cloudformation.json": json.dumps({"Resources": {"Probe": QUEUE}}),
    "cloudformation.yaml": "Resources: {Probe: {Type: 'AWS::SQS::Queue'}}",
    "cdk.out/stack.template.json": json.dumps({"Resources": {"Probe": QUEUE}}),
    "states.asl.json": json.dumps({"StartAt": "Work", "States": {"Work": TASK}}),
    "plan.json": json.dumps(
        {
            "format_version": "1.2",
            "terraform_version": "1.9.0",
            "planned_values": {"root_module": {"resources": [PLANNED]}},
        }
    ),
    "main.tf": 'resource "aws_sqs_queue" "Probe" {}',
    "serverless.yml": "service: shop\nprovider: {name: aws}\nfunctions: {Probe: {handler: a.b}}",
}

# Besides `from`. Each changes what `check` reports.
OVERLAYS = {
    "from[]": {"from": ["template.yaml", "other.yaml"]},
    "parameters": {"parameters": {"Seconds": 40}},
    "nodes": {"nodes": {"ChargeCard": {"do": [{"effect": "ChargeCard", "key": "id"}]}}},
    "channels": {"channels": {"Orders": {"dlq": True}}},
    "expect": {"expect": {"once": ["ChargeCard"]}},
    "workflow": {"workflow": {"start": "outside", "core": ["ChargeCard"]}},
    "budgets": {"budgets": {"sync_depth": 1}},
    "allow": {"allow": [{"rule": "HW103", "on": "Orders", "because": "it expires"}]},
    "rows": {
        "rows": {"order": {"by": "id", "states": ["new", "paid"], "initial": "new"}},
        "nodes": {"ChargeCard": {"do": [{"write": "order", "to": "paid"}]}},
    },
    "scenarios": {"scenarios": {"dies": {"faults": [{"crash": "ChargeCard", "after": "work"}]}}},
}


def formats(program):
    for name, text in FORMATS.items():
        program.write(f"formats/{name}", text)
        if "Probe" in program.output(f"import formats/{name}"):
            yield f"infrastructure {name}"
    if "ChargeCard" in program.output("import cloud/template.yaml"):
        yield "infrastructure sam.yaml"


def overlays(program):
    def report(overlay, named="template.yaml"):
        program.write("cloud/headway.yaml", json.dumps({"from": "template.yaml"} | overlay))
        result = program.run(f"check cloud/{named} --faults 0 --format json")
        return result.returncode in (0, 1) and result.stdout

    template = (program.folder / "cloud/template.yaml").read_text(encoding="utf-8")
    program.write("cloud/other.yaml", template.replace("Orders", "Mails").replace("ChargeCard", "SendMail"))
    plain = report({})
    assert plain and not report({"nonsense": 1}), "a reader that takes anything proves nothing"
    if "ChargeCard" in (report({}, named="headway.yaml") or ""):
        yield "overlay $.from"
    yield from (f"overlay $.{key}" for key, overlay in OVERLAYS.items() if report(overlay) not in (False, plain))


def reports(program):
    # Above 24 nodes and channels, a template is searched in sections.
    resources = {}
    for number in range(13):
        event = {"Type": "SQS", "Properties": {"Queue": {"Fn::GetAtt": [f"Queue{number}", "Arn"]}}}
        resources[f"Queue{number}"] = QUEUE
        resources[f"Reader{number}"] = {"Type": "AWS::Serverless::Function", "Properties": {"Events": {"In": event}}}
    program.write("large.json", json.dumps({"Transform": "AWS::Serverless-2016-10-31", "Resources": resources}))
    yield from printed(program, "report", "check cloud/template.yaml large.json")
    program.run("init cloud/template.yaml")
    yield from printed(program, "report", "check cloud/headway.yaml")
    program.write("cloud/headway.yaml", json.dumps({"from": "template.yaml"} | OVERLAYS["expect"]))
    yield from printed(program, "fix", "fix cloud/template.yaml")


def repositories(program):
    program.write("cloud/broken/main.tf", 'resource "aws_sqs_queue" {')
    for line in "check cloud", "check cloud --strict":
        yield f"exit {program.status(line)} headway {line}, with a file that cannot be read"
    program.run("check cloud --strict --write-baseline gaps.json")
    yield from printed(program, "report", "check cloud", "check cloud --strict --baseline gaps.json")


PROBES = [formats, overlays, reports, repositories]
