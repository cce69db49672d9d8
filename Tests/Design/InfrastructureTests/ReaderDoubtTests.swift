import Checking
import DesignRules
import GraphFile
import LabEngine
import Primitives
import Results
import Testing
import Tracing

/// Terraform source and serverless.yml: what is left out is reported, guesses give no error, secrets are not stored.
struct ReaderDoubtTests {
  private func bundle(_ name: String, _ texts: [String: String]) throws -> [UInt8] {
    let bundle = Lab.bundle(Array((texts[name] ?? "").utf8), named: name) { path in
      texts[path].map { Array($0.utf8) }
    } list: { folder in
      folder.isEmpty ? texts.keys.sorted() : []
    }
    return try #require(bundle)
  }

  /// The severity of the finding that a function outlasts its queue's lease, and what was not read.
  private func outcome(_ name: String, _ text: String, _ others: [String: String] = [:]) throws -> [String] {
    let loaded = Lab.load(try bundle(name, others.merging([name: text]) { $1 }), file: name)
    guard loaded.graph != nil else { return loaded.diagnostics.map(\.message) }
    loaded.expectRoundTrip()
    let report = Lab.lint(loaded, RuleOptions())
    return report.findings.filter { $0.code == "HW106" }.map(\.severity.rawValue)
      + report.diagnostics.filter { $0.topic == .unread }.map(\.message)
  }

  private static func terraform(timeout: String = "5", mapping: String = "", and more: String = "") -> String {
    """
    variable "x" {}
    variable "on" { default = false }
    variable "env" { default = "dev" }
    resource "aws_sqs_queue" "q" {
      name                       = "q-${var.env}"
      visibility_timeout_seconds = 60
    }
    resource "aws_lambda_function" "f" { timeout = \(timeout) }
    resource "aws_lambda_event_source_mapping" "m" {
      \(mapping)
      event_source_arn = aws_sqs_queue.q.arn
      function_name    = aws_lambda_function.f.arn
    }
    \(more)
    """
  }

  @Test(arguments: ["on_failure", "on_success"])
  func `a failure destination in a block is known to serve only asynchronous calls`(block: String) throws {
    let text = Self.terraform(
      and: """
        resource "aws_sqs_queue" "d" {}
        resource "aws_lambda_function_event_invoke_config" "c" {
          function_name = aws_lambda_function.f.function_name
          destination_config {
            \(block) { destination = aws_sqs_queue.d.arn }
          }
        }
        """)
    let finding = try #require(Templates("main.tf", in: ["main.tf": text]).report.findings.first { $0.code == "HW103" })
    #expect(finding.message.contains("only asynchronous calls") == (block == "on_failure"))
  }

  private static let maybe = #"resource "aws_s3_bucket" "b" { count = var.x ? 1 : 0 }"#

  @Test(
    arguments: [
      (terraform(), []), (terraform(timeout: "900", mapping: "count = true"), ["error"]),
      (terraform(timeout: "900", mapping: #"count = "one""#), ["warning"]),
      (terraform(timeout: "900", mapping: "count = length(compact([var.x]))"), ["warning"]),
      (terraform(timeout: #"length(toset([var.x, "a"])) * 50"#), ["warning"]),
      (terraform(timeout: #"length(distinct([var.x, "a"])) * 50"#), ["warning"]),
      (terraform(timeout: #"length(toset(["b", "a"])) * 50"#), ["error"]),
      (terraform(timeout: #"contains(keys({(var.x) = 1}), "a") ? 5 : 900"#), ["warning"]),
      (terraform(timeout: #"values({(var.x) = 900, a = 5})[0]"#), ["warning"]),
      (terraform(timeout: #"sort([var.x, "900"])[1]"#), ["warning"]),
      (terraform(timeout: "length(aws_s3_bucket.b) > 0 ? 900 : 5", and: maybe), ["warning"]),
      (terraform(timeout: "900", mapping: "count = length(aws_s3_bucket.b)", and: maybe), ["warning"]),
      (terraform(mapping: "enabled = false"), []),
      (
        terraform(mapping: "enabled = var.on"),
        ["`aws_lambda_event_source_mapping.m` is not read: the default of `on` switches it off"]
      ),
      (
        terraform(and: "module \"l\" {\nsource = \"terraform-aws-modules/lambda/aws\"\ncreate = var.on\n}"),
        ["`module.l` is not read: the default of `on` switches it off"]
      ),
      (
        terraform(timeout: "{dev = 5, prod = 900}[var.env]"),
        ["only the settings for `dev`, the default of `env`, are read"]
      ),
      (terraform(and: "/* old\n" + maybe), ["the `*/` that ends this comment is missing"]),
      (
        terraform(and: #"resource "aws_sqs_queue" "q" {}"#),
        ["`resource.aws_sqs_queue.q` is not read: it is declared twice"]
      ),
      (
        terraform(and: #"resource "aws_sqs_queue" {}"#),
        ["`resource.aws_sqs_queue` is not read: it needs a type and a name"]
      ),
      (
        terraform(and: #"resorce "aws_sqs_queue" "r" {}"#),
        ["`resorce.aws_sqs_queue.r` is not read: it does not start with `resource`"]
      ),
      (
        terraform(and: "resource \"aws_s3_bucket_notification\" \"n\" {\nqueue { queue_arn = md5(var.x) }\n}"),
        ["the `queue_arn` of `aws_s3_bucket_notification.n` is not read: it is computed at deploy time"]
      ),
      (
        terraform(
          and: """
            module "l" {
              source               = "terraform-aws-modules/lambda/aws"
              event_source_mapping = { a = { event_source_arn = md5(var.x) } }
            }
            """), ["the `event_source_mapping` of `module.l` is not read: it is computed at deploy time"]
      ),
    ] as [(String, [String])])
  func `what Terraform source leaves in doubt`(_ text: String, _ expected: [String]) throws {
    #expect(try outcome("main.tf", text) == expected)
  }

  @Test(arguments: ["for_each = toset([\"a\", \"b\"])", "count = 2", "count = var.on ? 1 : 0"])
  func `a run of an older version still names a block without instance keys`(_ loop: String) throws {
    let single = try bundle("main.tf", ["main.tf": Self.terraform()])
    let loaded = Lab.load(single, file: "main.tf")
    guard case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: ["{drop: f -> q}"], choices: .none, as: "f")
    else { return #expect(Bool(false)) }
    var run = try #require(Lab.record(loaded, plan, RunOptions(seed: 1, logs: .replicated)))
    let text = Self.terraform().replacing("\"q\" {", with: "\"q\" {\n" + loop).replacing("q.arn", with: "q[1].arn")
    run.graphText = String(decoding: try bundle("main.tf", ["main.tf": text]), as: UTF8.self)
    #expect(Lab.replay(run).replay == nil)
    run.engine = "0.2.0"
    let replay = try #require(Lab.replay(run).replay)
    #expect(replay.difference == nil)
  }

  @Test func `no secret is stored, and only sensitive variables are unknown`() throws {
    let more = """
      variable "seconds" {}
      variable "dsn" { sensitive = true }
      locals { login = jsondecode(file("secrets.json")) }
      resource "aws_db_instance" "d" { username = local.login.user }
      resource "aws_secretsmanager_secret_version" "s" { secret_string = file("db.json") }
      """
    let texts = [
      "main.tf": Self.terraform(timeout: "var.seconds", and: more),
      "terraform.tfvars": "db_password = \"hush\" # hush\r\ndsn = <<E\nhush\nE\napi_key = [\n\"hush\"]\nseconds = 900",
      "unused.auto.tfvars": "other = \"hush\"", "secrets.json": #"{"user": "hush"}"#, "db.json": #"["hush"]"#,
      "provider.tf.json": #"{"provider": {"aws": {"token": "hush"}}}"#,
      "more.auto.tfvars.json": #"{"dsn": {"user": "hush"}, "api_key": "hush", "seconds": 901}"#,
    ]
    let bytes = try bundle("main.tf", texts)
    #expect(!Lab.load(bytes, file: "main.tf").storedText.contains("hush"))
    #expect(String(decoding: bytes, as: UTF8.self).contains("dsn = withheld\n\n\napi_key = ["))
    #expect(try outcome("main.tf", texts["main.tf"] ?? "", texts) == ["error"])
  }

  @Test(
    arguments: [
      ("${self:custom.missing, 900}", "", ["error"]), ("${self:custom.remote, 900}", "", ["warning"]),
      ("${self:custom.by.${env:TIER}, 900}", "", ["warning"]), ("${file(./c.ts):t, 900}", "", ["warning"]),
      ("${self:custom.by.${ssm:/tier, 'prod'}}", "", ["warning"]), ("${self:custom.by.${env:T, 'a,b'}}", "", ["error"]),
      ("${self:custom.by.${sls:stage}}", "", ["only the settings for the default stage `dev` are read"]),
      (
        "${param:t}", "params: {default: {t: 5}, prod: {t: 900}}",
        ["only the settings for the default stage `dev` are read"]
      ),
      ("${param:t}", "params: {default: {t: 5}, prod: {u: 900}}", []), ("5", "plugins: [serverless-offline-sqs]", []),
      (
        "5", "plugins: [./scripts/more.js]",
        ["the plugin `./scripts/more.js` is not run, and may add functions, queues or events"]
      ),
      ("5", "plugins: [env-queues]", ["the plugin `env-queues` is not run, and may add functions, queues or events"]),
    ] as [(String, String, [String])])
  func `what the variables and plugins of a service leave in doubt`(
    _ timeout: String, _ more: String, _ expected: [String]
  ) throws {
    let text = """
      service: kiln
      provider: {name: aws}
      custom: {remote: "${ssm:/t}", by: {dev: 5, prod: 900, "a,b": 900}}
      functions:
        f: {timeout: "\(timeout)", events: [{sqs: {arn: !GetAtt Q.Arn}}]}
      resources: {Resources: {Q: {Type: "AWS::SQS::Queue", Properties: {VisibilityTimeout: 60}}}}
      \(more)
      """
    #expect(try outcome("serverless.yml", text) == expected)
  }
}
