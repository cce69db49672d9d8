import LabEngine
import Testing

/// The modules of terraform-aws-modules, read by their inputs, and attributes whose keys are the user's.
struct TerraformModuleTests {
  private func root(_ text: String) throws -> Templates {
    let common = """
      resource "aws_sqs_queue" "jobs" {}
      resource "aws_sqs_queue" "parked" {}
      resource "aws_lambda_function" "press" { timeout = 100 }

      """
    return try Templates("main.tf", in: ["main.tf": common + text])
  }

  private func module(_ source: String, _ inputs: String...) -> String {
    "module \"own\" {\n  source = \"terraform-aws-modules/\(source)\"\n\(inputs.joined(separator: "\n"))\n}\n"
  }

  @Test func `a topic has its subscriptions`() throws {
    let listed = "subscriptions = { a = { protocol = \"sqs\", endpoint = aws_sqs_queue.jobs.arn } }"
    #expect(try root(module("sns/aws", listed)).design.contains("from: [own]"))
    #expect(try !root(module("sns/aws", listed, "create_subscription = false")).design.contains("from: [own]"))
  }

  @Test(arguments: [("create_queue_policy = true", false), ("", true)])
  func `a queue has a policy only if it is asked for`(_ input: String, _ isLost: Bool) throws {
    let subscription = """
      resource "aws_sns_topic_subscription" "a" {
        topic_arn = "arn:aws:sns:r:1:sold"
        protocol  = "sqs"
        endpoint  = module.own.queue_arn
      }
      """
    #expect(try root(module("sqs/aws", input) + subscription).told.contains { $0.hasPrefix("LOST") } == isLost)
  }

  @Test func `subscriptions that only the deployment knows are unread`() throws {
    let text = "variable \"all\" {}\n" + module("sns/aws", "subscriptions = var.all")
    #expect(try root(text).notes("the `subscriptions` of `module.own` is not read") == [5])
  }

  @Test(
    arguments: [
      ("bus_name = \"yard\"", "", "from: [own]"), ("create_bus = false", "", "from: [default]"),
      ("bus_name = \"yard\"", ", enabled = false", nil), ("create_targets = false", "", nil),
    ] as [(String, String, String?)])
  func `a rule routes to its targets`(_ input: String, _ setting: String, _ expected: String?) throws {
    let rules = "rules = { sold = { event_pattern = jsonencode({ source = [\"till\"] })\(setting) } }"
    let targets = "targets = { sold = [{ name = \"a\", arn = aws_lambda_function.press.arn }] }"
    let design = try root(module("eventbridge/aws", input, rules, targets)).design
    #expect(expected.map(design.contains) ?? (design.contains("press:") && !design.contains("press.async")))
  }

  @Test(arguments: [
    ("eventbridge/aws", "schedules = { a = { arn = aws_lambda_function.press.arn } }", "{send: press.async}"),
    (
      "eventbridge/aws", "pipes = { a = { source = aws_sqs_queue.jobs.arn, target = aws_lambda_function.press.arn } }",
      "trigger: {jobs:"
    ),
    (
      "s3-bucket/aws//modules/notification",
      "bucket = \"scans\"\nlambda_notifications = { a = { function_arn = aws_lambda_function.press.arn } }",
      "from: [scans]"
    ),
    (
      "cloudwatch/aws//modules/metric-alarm",
      "metric_name = \"ApproximateNumberOfMessagesVisible\"\nalarm_actions = [\"a\"]\n"
        + "dimensions = { QueueName = aws_sqs_queue.parked.name }", "redrive: the alarm own"
    ),
    ("sqs/aws", "create_dlq = true\ndlq_message_retention_seconds = 600", "retention: 600s"),
    ("lambda/aws", "create_lambda_function_url = true", "{call: own, timeout: 3s}"),
  ])
  func `a module's inputs describe its resources`(_ source: String, _ inputs: String, _ expected: String) throws {
    #expect(try root(module(source, inputs)).design.contains(expected))
  }

  @Test func `an integration can be asynchronous, and a load balancer waits`() throws {
    let integration = """
      resource "aws_api_gateway_integration" "start" {
        uri                = aws_lambda_function.press.invoke_arn
        request_parameters = { "integration.request.header.X-Amz-Invocation-Type" = "'Event'" }
      }
      """
    #expect(try root(integration).design.contains("{send: press.async}"))
    let attachment = "resource \"aws_lb_target_group_attachment\" \"a\" { target_id = aws_lambda_function.press.arn }"
    #expect(try root(attachment).design.contains("{call: press, timeout: 100s}"))
  }
}
