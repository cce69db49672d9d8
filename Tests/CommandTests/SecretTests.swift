import Foundation
import Interchange
import Testing

/// Method: the word `canary` stands wherever a secret may, under names that do not give it away. No stored file has it.
struct SecretTests {
  private static let terraform = """
    # canary
    variable "database_url" {}
    variable "seconds" {}
    variable "other" { default = "canary" }
    resource "aws_sqs_queue" "q" { visibility_timeout_seconds = var.seconds }
    resource "aws_lambda_function" "f" {
      timeout = 60
      environment { variables = { A = var.database_url, B = var.other, C = jsondecode(file("login.json")).a } }
    }
    resource "aws_lambda_event_source_mapping" "m" {
      event_source_arn = aws_sqs_queue.q.arn
      function_name = aws_lambda_function.f.arn
    }
    """

  private static let files = [
    "sam/t.yaml": """
    Parameters:
      Login: {Type: String, NoEcho: true, Default: canary}
      Given: {Type: String}
    Conditions: {Open: !Equals [!Ref Login, ""]}
    Resources:
      Q: {Type: AWS::SQS::Queue} # canary
      Guest: {Type: AWS::Lambda::Function, Condition: Open}
      F:
        Type: AWS::Serverless::Function
        Properties:
          Timeout: 60
          Environment: {Variables: {A: !Ref Login, B: !Ref Given, C: canary}}
          Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}}
    """,
    "sam/headway.yaml": "from: t.yaml # canary\nparameters: {Given: canary}\nnodes: {F: {do: [{effect: mail}]}}\n",
    "hook/t.yaml": """
    Parameters: {Base: {Type: String}, K: {Type: String, NoEcho: true, Default: canary}}
    Resources:
      U: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref T, Protocol: https, Endpoint: !Sub "${Base}/${K}"}}
      V: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref T, Protocol: http, Endpoint: "http://canary:a/b@v"}}
      W:
        Type: AWS::SNS::Subscription
        Properties: {TopicArn: !Ref T, Protocol: https, Endpoint: !Sub "${Base}/notify?token=canary"}
      T: {Type: AWS::SNS::Topic}
      S:
        Type: AWS::SNS::Subscription
        Properties: {TopicArn: !Ref T, Protocol: https, Endpoint: "https://canary:canary@hooks.example/canary?canary"}
    """,
    "push/main.tf": """
    variable "a" {
      sensitive = true
      default = "canary"
    }
    resource "aws_sns_topic" "t" {}
    resource "aws_sns_topic_subscription" "s" {
      topic_arn = aws_sns_topic.t.arn
      protocol = "https"
      endpoint = "${data.x.y.url}/${var.a}"
    }
    variable "b" {
      sensitive = true
      default = {tokens = ["canary"]}
    }
    resource "aws_sns_topic_subscription" "nested" {
      topic_arn = aws_sns_topic.t.arn
      protocol = "https"
      endpoint = "${data.x.y.url}/${var.b.tokens[0]}"
    }
    """,
    "sls/serverless.yml": """
    service: shop
    provider: {name: aws, environment: {A: "${file(./secrets.json):a}"}}
    functions:
      f: {handler: f.run, timeout: "${file(./secrets.json):seconds}", events: [{sns: orders}]}
    """,
    "sls/secrets.json": #"{"a": "canary", "seconds": 20}"#,
    "tf/main.tf": terraform,
    "tf/terraform.tfvars": "database_url = \"postgres://u:canary@db\"\n",
    "tf/more.auto.tfvars.json": #"{"seconds": 20, "other": "canary"}"#,
    "tf/login.json": #"{"a": "canary"}"#,
    "plan/plan.json": """
    {"format_version": "1.2", "terraform_version": "1.9.0", "variables": {"a": {"value": "canary"}}, \
    "planned_values": {"root_module": {"resources": [{"address": "aws_lambda_function.f", "mode": "managed", \
    "type": "aws_lambda_function", "name": "f", "values": {"environment": [{"variables": {"A": "canary"}}]}}]}}}
    """,
    "asl/m.asl.json": """
    {"Comment": "canary", "StartAt": "Pay", "States": {"Pay": {"Type": "Task", "End": true, \
    "Resource": "arn:aws:states:::http:invoke", \
    "Parameters": {"ApiEndpoint": "https://canary@bank.example/canary", "Headers": {"A": "canary"}}}}}
    """,
  ]

  private let folder: Folder

  init() throws {
    folder = try Folder()
    for (path, text) in Self.files { try folder.write(path, text) }
  }

  @discardableResult
  private func run(_ line: String) throws -> Program {
    try Program.run(line.split(whereSeparator: \.isWhitespace).map(String.init), in: folder.url)
  }

  /// Exports a token, checks that it replays, and returns the run in it.
  private func token(of path: String) throws -> String {
    let token = String(try run("export \(path) --format token").output.dropLast())
    #expect(try run("replay \(token)").status == 0)
    return String(decoding: try RunToken.bytes(of: token), as: UTF8.self)
  }

  @Test(
    arguments: [
      "sam/t.yaml", "sam/headway.yaml", "hook/t.yaml", "sls/serverless.yml", "tf/main.tf", "plan/plan.json",
      "asl/m.asl.json", "push/main.tf",
    ])
  func `runs, tokens, shards and pages have no secret`(path: String) throws {
    try run("run \(path) --save run.json")
    #expect(try run("replay run.json").status == 0)
    #expect(try !token(of: path).contains("canary"))
    try run("check \(path) --shard 1/1 --output part.json")
    #expect(try run("merge part.json --format json").output == run("check \(path) --format json").output)
    try run("record \(path) --check --output page.html")
    for name in ["run.json", "part.json", "page.html"] { #expect(try !folder.text(name).contains("canary"), "\(name)") }
  }

  @Test func `the shard of an invalid design does not quote the file with the mistake`() throws {
    try folder.write("sls/secrets.json", #"{"seconds": 20 "a": "canary"}"#)
    #expect(try run("check sls/serverless.yml --shard 1/1 --output part.json").status == 2)
    #expect(try !folder.text("part.json").contains("canary"))
    let merged = try run("merge part.json")
    #expect(merged.status == 2 && merged.output.contains("secrets.json"))
  }

  @Test(arguments: [true, false])
  func `a report does not quote a line of variables with a string`(isJSON: Bool) throws {
    if !isJSON { try folder.write("tf/z.auto.tfvars", #"seconds = {n = 20, other = "canary"}.n"#) }
    let report = try run("lint tf/main.tf -v").output
    #expect(report.contains("HW106") && !report.contains("canary"))
  }

  @Test(arguments: [
    ("seconds = 20 # canary", true), ("seconds = 20 // canary", true), ("seconds = 20 /* canary */", true),
    ("/* canary */ seconds = 20", false), ("/*\ncanary */ seconds = 20", false),
  ])
  func `a report quotes no comment of a file of variables`(text: String, isQuoted: Bool) throws {
    try folder.write("tf/z.auto.tfvars", text)
    let report = try run("lint tf/main.tf -v").output
    #expect(report.contains("z.auto.tfvars:") && !report.contains("canary"))
    #expect(report.contains("| seconds = 20\n") == isQuoted)
  }

  @Test(
    arguments: [
      ("lint sam/t.yaml", "sam/"), ("check sam -v", "sam/"), ("lint sls/serverless.yml", "secrets.json"),
      ("run sls/serverless.yml", "*.json"), ("coupling sls/serverless.yml", "/sls/secrets.json"),
      ("export sls/serverless.yml --format dot", "*.json"), ("check g.yaml", "g.yaml"), ("lint link.yaml", "g.yaml"),
    ])
  func `no line of a file that git ignores is quoted`(command: String, pattern: String) throws {
    try folder.write("sls/secrets.json", #"{"seconds": 20 "a": "canary"}"#)
    try folder.write("g.yaml", "nodes: {a: {knd: client}} # canary\n")
    try FileManager.default.createSymbolicLink(atPath: folder.url.path + "/link.yaml", withDestinationPath: "g.yaml")
    for isIgnored in [false, true] {
      try folder.write(".gitignore", isIgnored ? pattern : "")
      let result = try run(command)
      let printed = result.output + result.messages
      #expect(printed.contains("--> ") && printed.contains("canary") != isIgnored)
    }
  }

  @Test(arguments: [false, true])
  func `merge knows from its parts what git ignores`(isIgnored: Bool) throws {
    try folder.write("g.yaml", Designs.twice.replacing("\n", with: " # canary\n"))
    try folder.write(".gitignore", isIgnored ? "g.yaml" : "")
    try run("check g.yaml --shard 1/1 --output part.json")
    try folder.write(".gitignore", "")
    let report = try run("merge part.json --format sarif").output
    #expect(report.contains("g.yaml") && report.contains("canary") != isIgnored)
  }

  @Test(arguments: [false, true])
  func `a design whose aliases are expanded stays withheld`(isIgnored: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {team: &team canary, do: [{effect: mail}]}
        idle: {team: *team, do: []}
      """
    try folder.write("g.yaml", design)
    try folder.write(".gitignore", isIgnored ? "g.yaml" : "")
    let report = try run("run g.yaml --with shop.concurrency=2").output
    #expect(report.contains("--> g.yaml:") && report.contains("canary") != isIgnored, "\(report)")
  }

  @Test func `replay quotes no line of the design`() throws {
    let typo = "- publish: orders\n      - publish: ordres # canary"
    try folder.write("g.yaml", Designs.naive.replacing("- publish: orders", with: typo))
    #expect(try run("run g.yaml --save run.json").output.contains("canary"))
    let report = try run("replay run.json").output
    #expect(report.contains("--> g.yaml:") && !report.contains("canary"))
  }

  @Test func `a regression has no secret, and is run on its template`() throws {
    try folder.write("sam/headway.yaml", folder.text("sam/headway.yaml") + "expect: {once: [mail]}\n")
    try run("check sam/t.yaml --save sam/headway-regressions")
    let saved = "sam/headway-regressions/t-DUP-mail.json"
    #expect(try !folder.text(saved).contains("canary"))
    let again = try run("check sam/t.yaml --faults 0 --format json").output
    #expect(again.contains(saved) && again.contains("\"failing\"") && !again.contains("HW903"))
  }

  @Test func `the token of an older run loses the text of its files`() throws {
    let old = try String(contentsOfFile: "\(Program.root)/Tests/Fixtures/stored/0.2.0/infra/run.json", encoding: .utf8)
    try folder.write("old.json", old)
    #expect(old.contains("AWSTemplateFormatVersion"))
    #expect(try !token(of: "old.json").contains("AWSTemplateFormatVersion"))
  }

  @Test func `a session has no secret, is private, and resumes`() throws {
    let sessions = folder.url.path + "/headway/sessions"
    for step in 0...1 {
      let lab = try PseudoTerminal(
        ["lab", folder.url.path + "/tf/main.tf", "--step", "0"], environment: ["XDG_STATE_HOME": folder.url.path])
      try lab.wait(for: "step \(step)/")
      lab.type(".")
      try lab.wait(for: "step \(step + 1)/")
      lab.type("q")
      #expect(try lab.waitForExit() == 0)
      let names = try FileManager.default.contentsOfDirectory(atPath: sessions)
      try #require(names.count == 1)
      #expect(try !folder.text("headway/sessions/\(names[0])").contains("canary"))
      let path = "\(sessions)/\(names[0])"
      var status = stat()
      #expect(stat(path, &status) == 0 && status.st_mode & 0o777 == 0o600)
      // As an older version left it.
      chmod(path, 0o644)
    }
  }
}
