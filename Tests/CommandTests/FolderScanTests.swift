import Foundation
import Results
import Testing

@testable import headway

/// Method: small repositories on the disk, and the designs that a scan finds in them.
struct FolderScanTests {
  private static let template = "Resources:\n  Jobs: {Type: AWS::SQS::Queue}\n"
  private static let machine = #"{"StartAt": "A", "States": {"A": {"Type": "Succeed"}}}"#
  private static let queue = "resource \"aws_sqs_queue\" \"jobs\" {}\n"

  private static func call(_ source: String) -> String { "module \"m\" {\n  source = \"\(source)\"\n}\n" }

  private static func repository(_ files: [String: String]) throws -> Folder {
    let folder = try Folder()
    try folder.write(".git/HEAD", "")
    for path in files.keys.sorted() { try folder.write(path, files[path] ?? "") }
    return folder
  }

  /// The designs and the skipped files, by their paths in the repository.
  private func scan(_ files: [String: String], _ arguments: [String] = [""]) throws -> [[String]] {
    let folder = try Self.repository(files)
    let search = DesignSearch(arguments.map { "\(folder.url.path)/\($0)" })
    return [search.designs.map(\.path), search.scan.skipped.map(\.path).sorted()].map {
      $0.map { String($0.dropFirst(folder.url.path.count + 1)) }
    }
  }

  private static func manifest(stacks: [String], stages: [String] = []) -> String {
    let artifacts =
      stacks.map { #""\#($0)": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "\#($0).json"}}"# }
      + stages.map { #""\#($0)": {"type": "cdk:cloud-assembly", "properties": {"directoryName": "\#($0)"}}"# }
    return #"{"version": "36.0.0", "artifacts": {\#(artifacts.joined(separator: ", "))}}"#
  }

  @Test func `the content decides, and the files of other tools are not mentioned`() throws {
    let files = [
      "a.yaml": Designs.sound, "b.yml": Self.template, "c.template": Self.template, "d.json": Self.machine,
      "e.json": "\u{FEFF}{\r\n\"Description\": \"{\\\"\", \"Resources\": {\"Q\": {\"Type\": \"AWS::SQS::Queue\"}}}",
      "f/variables.tf": "# Nothing yet.\n",
      "api.yaml": "openapi: 3.0.0\ninfo: {title: AWS::Lambda}\n", "events.yaml": "asyncapi: 2.0.0\nchannels: {}\n",
      "kind.yaml": "kind: Cluster\napiVersion: v1\nnodes:\n  - role: worker\n", "empty.yaml": "",
      "conda.yaml": "name: lab\nchannels: [defaults]\ndependencies: [python]\n",
      "load.yaml": "config: {}\nscenarios:\n  - flow: []\n", "mail.yaml": "from: shop@example.com\n",
      "hosts.yaml": "nodes:\n  - address: a\nservices: {}\n", "pnpm-lock.yaml": "lockfileVersion: 9\n",
      "chart.yaml": "{{- if .Values.on }}\nkind: Service\n{{- end }}\n", "list.json": "[{\"Resources\": \"AWS::\"}]",
      "rke.yaml": "nodes:\n  - address: a\n", "environment.yaml": "name: lab\nchannels: [defaults]\n",
      "welcome.yaml": "from: shop@example.com\nbody: mail.template\n", "pay.yml": "service: shop\nprovider: stripe\n",
      "flow.yaml": "name: a\nnodes:\n  - trigger: x\nedges: []\n", "licences.yaml": "name: a\nallow: [MIT]\n",
      "codes.yaml": "codes:\n  a: 1\n", "travis.yaml": "nodes: [a]\nsudo: true\n",
      "node_modules/x/t.yaml": Self.template, "vendor/x/t.yaml": Self.template, ".terraform/m/main.tf": Self.queue,
    ]
    #expect(try scan(files) == [["a.yaml", "b.yml", "c.template", "d.json", "e.json", "f/variables.tf"], []])
  }

  @Test(
    arguments: [
      "nodes: [", "nods:\n  shop: {}\n", "Nodes:\n  shop: {}\n", "nodes\n  shop: {}\n", "  nodes:\n    a: {knd: x}\n",
      "name: a\nservices:\n  shop:\n    trigger: q\n    do: []\n", "nodes:\nshop:\n  do: []\nbank:\n  do: []\n",
      "{name: a, nodes: {a: {knd: x}}}", "channels: {}\nexpect: {}\n", "from: gone.yaml\n",
      "form: t.yaml\nnodes: {}\n",
      "nodes:\n\ta: {}\n", "name: a\nchannels: {}\n", "node:\n  a:\n    do: []\n",
      "apiVersion: 1\nnodes: {a: {do: []}}",
      "nodes:\n  - {name: a, kind: service}\n", "name: a\nallow: [{rule: HW103}]\n",
      "---\r\n# A note.\r\n\"nodes\": 1\r\n",
    ])
  func `a broken design is never taken for another tool's file`(text: String) throws {
    let folder = try Self.repository(["good.yaml": Designs.sound, "bad.yaml": text])
    let run = try Program.run(["lint", "."], in: folder.url)
    #expect(run.status == 2 && run.output.contains("bad.yaml"))
  }

  @Test func `a file that another reads is no design of its own`() throws {
    let files = [
      "envs/live/a.tf": Self.queue, "envs/live/main.tf": Self.call("../../modules/outer"),
      "modules/outer/main.tf": Self.call("../inner"), "modules/inner/main.tf": Self.queue,
      "modules/unused/queue.tf": Self.queue, "flows/a.asl.json": Self.machine, "flows/b.asl.json": Self.machine,
      "stacks/inner.yaml": Self.template,
      "stacks/outer.yaml": """
      Resources:
        S: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: inner.yaml}}
        M: {Type: AWS::Serverless::StateMachine, Properties: {DefinitionUri: ../flows/a.asl.json}}
      """,
    ]
    let expected = ["envs/live/main.tf", "flows/b.asl.json", "modules/unused/queue.tf", "stacks/outer.yaml"]
    #expect(try scan(files) == [expected, []])
    #expect(try scan(files, ["modules/inner", "envs"]) == [["envs/live/main.tf"], []])
    #expect(try scan(files, ["envs/live/a.tf", "envs/live/main.tf", "envs"]) == [["envs/live/a.tf"], []])
  }

  @Test(arguments: [
    ("more.tofu", #"resource "aws_sqs_queue" "r" {}"#),
    ("more.tf.json", #"{"resource": {"aws_sqs_queue": {"r": {}}}}"#),
  ])
  func `a named Terraform root reports its files that are not read`(name: String, text: String) throws {
    let folder = try Self.repository(["main.tf": #"resource "aws_sqs_queue" "q" {}"#, name: text])
    let run = try Program.run(["check", "main.tf", "--strict"], in: folder.url)
    #expect(run.status == 1 && run.output.contains("`\(name)` is not read"))
  }

  @Test func `what cannot be read is listed, also through shards, and is no error`() throws {
    let files = [
      "a.yaml": Designs.sound, "jinja.yaml": "Resources:\n{% for q in all %}\n  Q: {Type: AWS::SQS::Queue}\n",
      "azure/serverless.yml": "service: s\nprovider: {name: azure}\n", "cdk/cdk.json": #"{"app": "node app.js"}"#,
      "ts/serverless.ts": "export default {service: 's', provider: {}}", "x.tf.json": "{}", "Pulumi.yaml": "name: a",
      "live/a/terragrunt.hcl": "", "live/b/terragrunt.hcl": "", "t.yml.j2": Self.template,
    ]
    let folder = try Self.repository(files)
    let run = try Program.run(["check", ".", "--faults", "0"], in: folder.url)
    #expect(run.status == 0)
    let expected = [
      "Pulumi.yaml", "azure/serverless.yml", "cdk/cdk.json", "jinja.yaml", "live", "t.yml.j2", "ts/serverless.ts",
      "x.tf.json",
    ]
    #expect(DesignSearch([folder.url.path]).skipped.count == expected.count)
    let json = try Program.run(["check", ".", "--faults", "0", "--format", "json"], in: folder.url).output
    #expect(expected.filter { !json.contains("\"\($0)\"") } == [])
    #expect(json.contains("only AWS is read, and its provider is `azure`") && json.contains("cdk synth"))
    _ = try Program.run(["check", ".", "--faults", "0", "--shard", "1/1", "--output", "part"], in: folder.url)
    #expect(try Program.run(["merge", "part", "--format", "json"], in: folder.url).output == json)
    for named in ["jinja.yaml", "azure/serverless.yml"] {
      #expect(try Program.run(["lint", ".", named], in: folder.url).status == 2)
    }
    // Nothing was checked, so nothing has passed.
    #expect(try Program.run(["check", "cdk"], in: folder.url).status == 3)
  }

  @Test func `a design that is found is reported like one that is named`() throws {
    let folder = try Self.repository([
      "a/main.tf": Self.call("../m") + "variable \"unused\" {}\n", "a/live.tfvars": "unused = 1\n",
      "m/q.tf": Self.queue,
      "b/main.tf": Self.call("example/remote/aws"), "t.yaml": Self.template,
      "c/headway.yaml": "from: t.yaml\nallow: [{rule: HW999, because: none}]", "c/t.yaml": Self.template,
    ])
    let named = ["a/main.tf", "b/main.tf", "c/headway.yaml", "t.yaml"]
    let found = try Program.run(["lint", ".", "--format", "json"], in: folder.url)
    #expect(found.status == 2 && found.output.contains("HW999"))
    #expect(try found.output == Program.run(["lint", "--format", "json"] + named, in: folder.url).output)
  }

  @Test func `a file is not skipped once its product is checked`() throws {
    let folder = try Self.repository([
      "serverless.ts": "export default {service: 's', provider: {}}", "t.yml.j2": Self.template, "t.yml": Self.template,
      "serverless.printed.yml": "service: s\nprovider: {name: aws}\nfunctions: {f: {handler: h}}\n",
      ".gitignore": "t.yml",
    ])
    #expect(DesignSearch([folder.url.path]).skipped.map(\.reason) == ["Jinja is not rendered"])
    #expect(DesignSearch([folder.url.path, folder.url.path + "/t.yml"]).skipped == [])
  }

  @Test func `each stage of a cloud assembly is one application`() throws {
    let files = [
      ".gitignore": "cdk.out\n*.json\n!cdk.json\n", "cdk.json": #"{"app": "node app.js"}"#,
      "cdk.out/manifest.json": Self.manifest(stacks: ["A", "B"], stages: ["live", "test"]),
      "cdk.out/A.json": Self.template, "cdk.out/B.json": #"{"Resources": {}}"#, "cdk.out/asset.1/t.yaml": Self.template,
      "cdk.out/live/manifest.json": Self.manifest(stacks: ["A", "B"]), "cdk.out/live/A.json": Self.template,
      "cdk.out/live/B.json": Self.template, "cdk.out/test/manifest.json": Self.manifest(stacks: ["A"]),
      "cdk.out/test/A.json": Self.template,
    ]
    let expected = [["cdk.out/live/manifest.json", "cdk.out/manifest.json", "cdk.out/test/A.json"], []]
    for arguments in [[""], ["cdk.out/A.json", "cdk.out"], ["cdk.out/manifest.json"]] {
      #expect(try scan(files, arguments) == expected)
    }
    for from in ["cdk.out/live", "[cdk.out/live/A.json, cdk.out/live/B.json]"] {
      let found = try scan(files.merging(["headway.yaml": "from: \(from)"]) { $1 })
      #expect(found == [["cdk.out/manifest.json", "cdk.out/test/A.json", "headway.yaml"], []])
    }
  }

  @Test(arguments: ["../dist/app", ".build/cdk", "./out/"])
  func `the stacks of a CDK application are found wherever it writes them`(output: String) throws {
    let files = [".gitignore": "dist\nout\n", "app/cdk.json": #"{"app": "node app.js", "output": "\#(output)"}"#]
    let found = try scan(files.merging(["app/\(output)/A.template.json": Self.template]) { $1 })
    #expect(found[0].map(GraphPaths.name) == ["A.template.json"] && found[1] == [])
    // A synthesis that failed leaves other files.
    #expect(try scan(files.merging(["app/\(output)/tree.json": "{}"]) { $1 }) == [[], ["app/cdk.json"]])
  }

  @Test func `a command that takes one file takes a cloud assembly`() throws {
    let folder = try Self.repository([
      "cdk.out/manifest.json": Self.manifest(stacks: [], stages: ["live"]), "run.json": #"{"schema": "headway.run/1"}"#,
      "cdk.out/live/manifest.json": Self.manifest(stacks: ["A"]), "cdk.out/live/A.json": Self.template,
    ])
    for path in ["cdk.out", "cdk.out/live/"] {
      #expect(try Program.run(["import", path], in: folder.url).output.contains("Jobs:"))
    }
    let names = ["cdk.out/live/manifest.json", "cdk.out/live/A.json", "run.json"]
    #expect(names.map { SavedRuns.isSaved("\(folder.url.path)/\($0)") } == [false, false, true])
  }

  @Test func `a pipe or a dangling link is no error, unless it has the name of an overlay`() throws {
    let folder = try Self.repository(["a.yaml": Designs.sound])
    #expect(mkfifo(folder.url.path + "/pipe.yaml", 0o600) == 0)
    for name in ["gone.yaml", "gone.tf"] { #expect(symlink("nowhere", "\(folder.url.path)/\(name)") == 0) }
    let run = try Program.run(["lint", "."], in: folder.url)
    #expect(run.status == 0 && run.output.contains("gone.tf and gone.yaml: the link leads nowhere"))
    #expect(run.output.contains("INCOMPLETE") && !run.output.contains("pipe.yaml"))
    #expect(symlink("nowhere", folder.url.path + "/headway.yaml") == 0)
    #expect(try Program.run(["lint", "."], in: folder.url).status == 2)
  }

  @Test func `a link to a folder is mentioned unless the scan reads that folder anyway`() throws {
    let folder = try Self.repository(["open/t.yaml": Self.template, ".hidden/t.yaml": Self.template])
    #expect(symlink("open", folder.url.path + "/a") == 0 && symlink(".hidden", folder.url.path + "/b") == 0)
    #expect(DesignSearch([folder.url.path]).scan.leftOut.map(GraphPaths.name) == ["b"])
  }

  @Test func `a stack finds the exports of the others`() throws {
    let folder = try Self.repository([
      "cdk.out/manifest.json": Self.manifest(stacks: ["Readers", "Queues"]),
      "cdk.out/Queues.json": Self.template + "Outputs: {O: {Value: !GetAtt Jobs.Arn, Export: {Name: jobs}}}",
      "cdk.out/Readers.json": """
      Resources:
        Work:
          Type: AWS::Serverless::Function
          Properties: {Timeout: 45, Events: {E: {Type: SQS, Properties: {Queue: !ImportValue jobs}}}}
      """,
    ])
    let run = try Program.run(["lint", ".", "--format", "github"], in: folder.url)
    #expect(run.status == 1 && run.output.contains("::error file=cdk.out/Queues.json,line=2"))
  }

  @Test(arguments: [".", "t.yaml", "headway.yaml"])
  func `an overlay that lacks its from gets a warning`(argument: String) throws {
    func messages(_ files: [String: String]) throws -> String {
      let folder = try Self.repository(files)
      return try Program.run(["lint", argument], in: folder.url).messages
    }
    #expect(try messages(["t.yaml": Self.template, "headway.yaml": Designs.sound]).contains("add `from: t.yaml`"))
    #expect(try !messages(["t.yaml": Self.template, "headway.yaml": "from: t.yaml\n"]).contains("`from"))
    #expect(try !messages(["t.yaml": Designs.sound, "headway.yaml": Designs.sound]).contains("`from"))
  }

  @Test func `so does one beside the output of the CDK`() throws {
    let folder = try Self.repository([
      "cdk.out/manifest.json": Self.manifest(stacks: ["A"]), "cdk.out/A.json": Self.template,
      "headway.yaml": Designs.sound,
    ])
    #expect(try Program.run(["lint", "."], in: folder.url).messages.contains("add `from: cdk.out`"))
  }

  @Test func `what git ignores is read only when it is named, and a design there is mentioned`() throws {
    let files = [".gitignore": "build/\nout/*\n", "t.yaml": Self.template, "build/a/d.yaml": Designs.sound]
      .merging(["out/t.yaml": Self.template]) { $1 }
    #expect(try scan(files) == [["t.yaml"], []])
    #expect(try scan(files, ["build", "out"]) == [["build/a/d.yaml", "out/t.yaml"], []])
    let folder = try Self.repository(files)
    #expect(
      try Program.run(["lint", "."], in: folder.url).messages.contains("'build/a/d.yaml', 'out/t.yaml'; a design"))
  }

  @Test func `a module is read inside the repository, and not outside`() throws {
    let folder = try Folder()
    try folder.write("repo/.git/HEAD", "")
    try folder.write("repo/live/main.tf", Self.call("../near") + "module \"n\" {\n  source = \"../../far\"\n}\n")
    try folder.write("repo/near/main.tf", "resource \"aws_sqs_queue\" \"inside\" {}\n")
    try folder.write("far/main.tf", "resource \"aws_sqs_queue\" \"beyond\" {}\n")
    try FileManager.default.createSymbolicLink(
      atPath: folder.url.path + "/repo/near/link.tf", withDestinationPath: "../../far/main.tf")
    let run = try Program.run(["import", "main.tf"], in: folder.url.appendingPathComponent("repo/live"))
    #expect(run.output.contains("m-inside") && !run.output.contains("beyond"))
    #expect(run.messages.contains("../near/link.tf:1:1: warning: `../near/link.tf` is not read"))
    let above = try Program.run(["import", "repo/live/main.tf"], in: folder.url)
    #expect(above.messages.contains("repo/near/link.tf:1:1") && !above.output.contains("beyond"))
  }

  @Test func `a root module of hundreds of files is read whole`() throws {
    let files = (100..<350).map { ("q\($0).tf", "resource \"aws_sqs_queue\" \"q\($0)\" {}\n") }
    let folder = try Self.repository(Dictionary(uniqueKeysWithValues: files))
    #expect(try Program.run(["import", "q100.tf"], in: folder.url).output.contains("q349"))
  }
}
