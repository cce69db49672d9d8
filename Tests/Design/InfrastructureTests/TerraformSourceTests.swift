import Checking
import DesignRules
import GraphFile
import LabEngine
import ProgressGraph
import Results
import Testing

/// Terraform root modules with variables, instances and modules: what is read of them, and where findings stand.
struct TerraformSourceTests {
  /// A queue that hides a message for `hidden` seconds, and its reader, which may run for `seconds`.
  private static let worker = """
    variable "hidden" { default = 600 }
    variable "seconds" { default = 20 }
    resource "aws_sqs_queue" "inbox" {
      visibility_timeout_seconds = var.hidden
    }
    resource "aws_lambda_function" "reader" { timeout = var.seconds }
    resource "aws_lambda_event_source_mapping" "reader" {
      event_source_arn = aws_sqs_queue.inbox.arn
      function_name    = aws_lambda_function.reader.function_name
    }
    output "queue" { value = aws_sqs_queue.inbox }

    """

  private func load(_ main: String, _ others: [String: String] = [:]) throws -> LoadedGraph {
    let texts = others.merging(["main.tf": main]) { $1 }
    let bundle = Lab.bundle(Array(main.utf8), named: "main.tf") { name in
      texts[name].map { Array($0.utf8) }
    } list: { folder in
      let paths = texts.keys.sorted().map { $0.split(separator: "/") }
      return paths.filter { $0.dropLast() == folder.split(separator: "/") }.compactMap(\.last).map(String.init)
    }
    return Lab.load(try #require(bundle), file: "main.tf")
  }

  private func readers(_ first: String, _ second: String) -> String {
    "variable \"x\" {}\nresource \"aws_sqs_queue\" \"q\" {}\n"
      + [("a", first), ("b", second)].map { name, argument in
        """
        resource "aws_lambda_function" "\(name)" {}
        resource "aws_lambda_event_source_mapping" "\(name)" {
          \(argument)
          event_source_arn = aws_sqs_queue.q.arn
          function_name    = aws_lambda_function.\(name).arn
        }

        """
      }.joined()
  }

  // MARK: Variables

  @Test(
    arguments: [
      ([:], []), (["terraform.tfvars": "\nhidden = 10"], ["HW106 error terraform.tfvars:2"]),
      (["terraform.tfvars": "hidden = 10", "a.auto.tfvars": "hidden = 22"], ["HW106 warning a.auto.tfvars:1"]),
      (["terraform.tfvars.json": "{\n\"hidden\": 10}"], ["HW106 error terraform.tfvars.json:2"]),
      (["p.tfvars": "hidden = 10", "headway.yaml": "from: [main.tf, p.tfvars]"], ["HW106 error p.tfvars:1"]),
      (
        ["terraform.tfvars": "hidden = 900", "headway.yaml": "from: main.tf\nparameters: {hidden: 10}"],
        ["HW106 error headway.yaml:2"]
      ),
    ] as [([String: String], [String])])
  func `a finding stands where a variable is set`(_ others: [String: String], _ told: [String]) throws {
    #expect(try load(Self.worker, others).findings("HW106") == told)
  }

  @Test func `a default that another file would change is a guess, and only that file is stored`() throws {
    let others = ["env/prod.tfvars": "hidden = 900", "secret.tfvars": "token = \"a\"", "broken.tfvars": "a = ("]
    let loaded = try load(Self.worker.replacing("600", with: "10"), others)
    #expect(loaded.findings("HW106").map { $0.contains("error") } == [false])
    #expect(
      loaded.notes("`env/prod.tfvars` would set `hidden`").map(\.hint) == [
        "name the file of your environment in headway.yaml: `from: [main.tf, env/prod.tfvars]`"
      ])
    #expect(loaded.notes("would set").map(\.topic) == [.unread])
    #expect(loaded.decoded.platform?.summary.files == ["main.tf", "env/prod.tfvars"])
  }

  @Test func `optional attributes, overrides and attributes of other resources`() throws {
    let main = """
      variable "all" {
        type    = map(object({ seconds = optional(number, 11) }))
        default = { a = {}, b = { seconds = "12" } }
      }
      resource "aws_lambda_function" "f" {
        for_each = var.all
        timeout  = each.value.seconds
      }
      resource "aws_lambda_function" "plain" {}
      resource "aws_sqs_queue" "q" {
        for_each                   = aws_lambda_function.f
        visibility_timeout_seconds = 6 * each.value.timeout + aws_lambda_function.plain.timeout
      }
      """
    #expect(try load(main).values("lease") == ["69s", "75s"])
    let changed = "resource \"aws_lambda_function\" \"plain\" { timeout = 4 }"
    #expect(try load(main, ["a_override.tf": changed]).values("lease") == ["70s", "76s"])
  }

  // MARK: Instances

  @Test func `instances are named by their keys only where there are several`() throws {
    let main = """
      module "w" {
        source   = "./w"
        for_each = toset(["x", "y"])
      }
      resource "aws_sqs_queue" "one" { count = 1 }
      resource "aws_sqs_queue" "two" {
        count          = 2
        redrive_policy = "{\\"deadLetterTargetArn\\": \\"${module.w[["y", "x"][count.index]].queue.arn}\\", \\"maxReceiveCount\\": 5}"
      }
      """
    let loaded = try load(main, ["w/w.tf": Self.worker])
    #expect(loaded.graph?.channels.map(\.name) == ["w-x-inbox", "w-y-inbox", "one", "two-0", "two-1"])
    #expect(loaded.values("dlq") == ["w-y-inbox", "w-x-inbox"])
  }

  @Test(arguments: [
    ("var.x ? 1 : 0", "var.x ? 0 : 1"), ("var.x == \"prod\" ? 1 : 0", "var.x != \"prod\" ? 1 : 0"),
    ("contains([\"a\", \"b\"], var.x) ? 1 : 0", "var.x == \"c\" ? 1 : 0"),
    ("length(var.x) > 0 ? 1 : 0", "length(var.x) == 0 ? 1 : 0"),
    ("var.x != \"dev\" ? 1 : 0", "var.x == \"dev\" ? 1 : 0"),
  ])
  func `alternatives are never both present`(_ first: String, _ second: String) throws {
    let loaded = try load(readers("count = " + first, "count = " + second))
    #expect(loaded.values("trigger").count == 1 && loaded.findings("HW308").isEmpty)
    #expect(loaded.notes("mapping.b` is not read").map(\.topic) == [.unread])
  }

  @Test(arguments: [("count = var.x.a", "count = var.x.b"), ("enabled = var.x", "enabled = !var.x")])
  func `wiring that may not exist gives no error`(_ first: String, _ second: String) throws {
    #expect(try load(readers(first, second)).findings("HW308").allSatisfy { !$0.contains("error") })
    #expect(try load(readers("count = 1", "enabled = true")).findings("HW308") == ["HW308 error main.tf:10"])
  }

  @Test func `wiring that another file of variables switches off gives no error`() throws {
    let main = readers("count = var.x", "").replacing("\"x\" {}", with: "\"x\" { default = 1 }")
    #expect(try load(main, ["prod.tfvars": "x = 1"]).findings("HW308") == ["HW308 error main.tf:10"])
    #expect(try load(main, ["prod.tfvars": "x = 0"]).findings("HW308") == ["HW308 warning main.tf:10"])
  }

  @Test func `a default that switches wiring off is named, and a chosen value is not`() throws {
    let main = readers("count = var.x ? 1 : 0", "").replacing("\"x\" {}", with: "\"x\" { default = false }")
    #expect(try load(main).notes("the default of `x` switches it off").map(\.topic) == [.unread])
    #expect(try load(main, ["terraform.tfvars": "x = false"]).notes("not read").isEmpty)
  }

  @Test func `dynamic blocks, merged policies and data sources lead to their resources`() throws {
    let main = """
      resource "aws_sqs_queue" "q" {
        for_each = toset(["a", "b", "c"])
        name     = "jobs-${each.key}"
      }
      data "aws_sqs_queue" "own" { name = "jobs-c" }
      data "aws_iam_policy_document" "send" {
        dynamic "statement" {
          for_each = ["a", "b"]
          iterator = it
          content {
            actions   = ["sqs:SendMessage"]
            resources = ["arn:aws:sqs:*:*:${aws_sqs_queue.q[it.value].name}"]
          }
        }
      }
      data "aws_iam_policy_document" "all" { source_policy_documents = [data.aws_iam_policy_document.send.json] }
      resource "aws_iam_role" "r" {}
      resource "aws_iam_role_policy" "p" {
        role   = aws_iam_role.r.id
        policy = data.aws_iam_policy_document.all.json
      }
      resource "aws_lambda_function" "f" { role = aws_iam_role.r.arn }
      resource "aws_lambda_event_source_mapping" "m" {
        event_source_arn = data.aws_sqs_queue.own.arn
        function_name    = aws_lambda_function.f.arn
      }
      """
    let design = try #require(try load(main).graphFileText)
    #expect(design.contains("trigger: {q-c:") && design.contains("{send: q-a}  # guess"))
    #expect(design.contains("{send: q-b}  # guess"))
    #expect(
      try load(main.replacing("\"jobs-c\"", with: "\"theirs\"")).graphFileText?.contains("trigger: {own:") == true)
  }

  @Test func `a state machine in a template file calls the function that is passed to it`() throws {
    let main = """
      variable "wait" {}
      resource "aws_lambda_function" "f" {}
      resource "aws_sfn_state_machine" "m" {
        definition = templatefile("${path.module}/m.tftpl", { arn = aws_lambda_function.f.arn, wait = var.wait })
      }
      """
    let machine =
      #"{"StartAt": "A", "States": {"A": {"Type": "Task", "Resource": "${arn}", "TimeoutSeconds": ${wait}, "End": true}}}"#
    #expect(try load(main, ["m.tftpl": machine]).graphFileText?.contains("call: f") == true)
  }

  // MARK: Modules

  @Test func `a value that is passed to a module stands at the call`() throws {
    let main = "module \"a\" { source = \"../w\" }\nmodule \"b\" {\n  source = \"../w\"\n  hidden = 5 * 2\n}"
    #expect(try load(main, ["../w/w.tf": Self.worker]).findings("HW106") == ["HW106 error main.tf:4"])
  }

  @Test func `a default that suits another call stands at the call too`() throws {
    let main = "module \"a\" { source = \"./w\" }\nmodule \"b\" {\n  source = \"./w\"\n  seconds = 700\n}"
    #expect(try load(main, ["w/w.tf": Self.worker]).findings("HW106") == ["HW106 error main.tf:2"])
  }

  @Test func `an overlay's entry for a block counts for each of its instances, if any`() throws {
    let main = "resource \"aws_sqs_queue\" \"q\" { count = 3 }\nresource \"aws_sqs_queue\" \"off\" { count = 0 }"
    let overlay = "from: main.tf\nchannels: {q-1: {lease: 2s}, q: {lease: 1s}, off: {lease: 3s}}"
    #expect(try load(main, ["headway.yaml": overlay]).values("lease") == ["1s", "2s", "1s"])
    #expect(try load(main, ["headway.yaml": overlay.replacing("off", with: "of")]).graph == nil)
  }

  @Test func `an unknown stage is assumed to be production`() throws {
    let main = readers("count = var.x == \"blue\" ? 1 : 0", "count = var.x == \"prod\" ? 1 : 0")
    let staged = main.replacing("var.x", with: "terraform.workspace")
    #expect(try load(staged).notes("mapping.a` is not read").count == 1)
    let overlay = ["headway.yaml": "from: main.tf\nparameters: {terraform.workspace: blue}"]
    #expect(
      try load(staged, overlay).graphFileText?.contains("a:\n    kind: function\n    max_runtime: 3s\n    trigger")
        == true)
  }

  @Test func `the target of a rule has the kind that its data source or its name tells`() throws {
    let main = """
      data "aws_sqs_queue" "theirs" { name = "jobs" }
      resource "aws_cloudwatch_event_target" "t" { arn = data.aws_sqs_queue.theirs.arn }
      resource "aws_cloudwatch_event_target" "u" { arn = var.alerts_topic_arn }
      module "far" { source = "corp/hub/aws" }
      resource "aws_cloudwatch_event_target" "v" { arn = module.far.bus_arn }
      """
    #expect(try load(main).graph?.channels.map(\.name) == ["theirs", "alerts_topic_arn", "module-far-bus_arn"])
  }

  @Test func `instances come from a folder of documents, or are one that keeps its wiring`() throws {
    let main = """
      locals {
        all  = { for f in fileset(path.module, "jobs/*.yaml") : trimsuffix(basename(f), ".yaml") => yamldecode(file(f)) }
        arns = { for key, job in local.all : key => { arn = aws_sqs_queue.q[key].arn } }
      }
      resource "aws_sqs_queue" "q" {
        for_each                   = local.all
        visibility_timeout_seconds = each.value.hidden
      }
      resource "aws_lambda_event_source_mapping" "m" {
        for_each         = local.arns
        event_source_arn = each.value.arn
        function_name    = "f"
      }
      """
    let known = try load(main, ["jobs/a.yaml": "hidden: 7", "jobs/b.yaml": "hidden: 8", "jobs/c.txt": ""])
    #expect(known.values("lease") == ["7s", "8s"] && known.values("trigger").first?.contains("q-b:") == true)
    let unknown = try load(main)
    #expect(unknown.values("trigger").first?.hasPrefix("{q:") == true && unknown.notes("there is one").count == 1)
  }

  @Test func `a remote module is unread until it is downloaded`() throws {
    let calls = [("a", "corp/worker/aws"), ("b", "corp/worker/aws"), ("net", "git::https://host/all.git//vpc?ref=1")]
    let main = calls.map { "module \"\($0)\" { source = \"\($1)\" }\n" }.joined()
    #expect(try load(main).notes("not read").map { "\($0.span.line) \($0.topic == .unread)" } == ["1 true", "3 false"])
    let entries = ["a", "b"].map { #"{"Key": "\#($0)", "Dir": ".terraform/modules/w"}"# }.joined(separator: ",")
    let loaded = try load(
      main,
      [
        ".terraform/modules/modules.json": "{\"Modules\": [\(entries)]}",
        ".terraform/modules/w/w.tf": Self.worker.replacing("600", with: "10"),
      ])
    #expect(loaded.findings("HW106") == ["HW106 error main.tf:1", "HW106 error main.tf:2"])
    #expect(loaded.notes("not read").map(\.span.line) == [3])
  }

  @Test func `a module that calls itself is refused`() throws {
    let loaded = try load("module \"a\" { source = \"./\" }")
    #expect(loaded.graph == nil && loaded.diagnostics.map(\.message).contains { $0.contains("cycle") })
  }
}

extension LoadedGraph {
  fileprivate func findings(_ code: String) -> [String] {
    Lab.lint(self, RuleOptions()).findings.filter { $0.code == code }.map {
      "\(code) \($0.severity.rawValue) \($0.span.file ?? file):\($0.span.line)"
    }
  }

  fileprivate func notes(_ words: String) -> [Diagnostic] {
    Lab.lint(self, RuleOptions()).diagnostics.filter { $0.severity == .note && $0.message.contains(words) }
  }

  /// What follows a key in the imported design, in order.
  fileprivate func values(_ key: String) -> [String] {
    (graphFileText ?? "").split(separator: "\n").compactMap { line in
      line.firstRange(of: "  \(key): ").map { String(line[$0.upperBound...]) }
    }
  }
}
