import Foundation
import Testing

/// The real program on infrastructure files: what it reads of the disk, and what it writes.
struct TemplateCommandTests {
  private static let template = """
    Resources:
      SendMail: {Type: AWS::Serverless::Function, Properties: {Events: {New: {Type: SNS, Properties: {Topic: orders}}}}}
    """

  @Test func `after init a folder is still one design`() throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    #expect(try Program.run(["init", "t.yaml"], in: folder.url).status == 0)
    #expect(try folder.text("headway.yaml").contains("\nfrom: t.yaml\n"))
    let run = try Program.run(["lint", ".", "--format", "junit", "--fail-on", "warning"], in: folder.url)
    #expect(run.status == 1 && run.output.ranges(of: "<failure type=\"LOST\"").count == 1)
  }

  @Test(arguments: ["import", "lint"])
  func `no result replaces a file that an overlay names`(command: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    _ = try folder.write("headway.yaml", "from: t.yaml")
    let before = try folder.text("t.yaml")
    #expect(try Program.run([command, "headway.yaml", "--output", "t.yaml"], in: folder.url).status == 64)
    #expect(try folder.text("t.yaml") == before)
  }

  @Test(arguments: ["mail.yml", "cdk.out/asset.1/lock.yaml"])
  func `a walk leaves out the files of other tools`(path: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    let alone = try Program.run(["lint", "."], in: folder.url).status
    _ = try folder.write(path, "from: shop@example.com")
    #expect(try Program.run(["lint", "."], in: folder.url).status == alone)
  }

  @Test(arguments: [
    ("github", "::notice file=t.yml,line=2"), ("junit", "\nnote HW907"),
    ("text", "2 warnings in t.yml; only errors"),
  ])
  func `a walk takes a template called yml, and tells what does not fail`(_ format: String, _ words: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yml", Self.template)
    let run = try Program.run(["lint", ".", "--format", format], in: folder.url)
    #expect(run.status == 0 && run.output.contains(words))
  }

  @Test(arguments: ["text", "github", "markdown"])
  func `a minor warning is only counted, unless it fails the run or was asked for`(_ format: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yml", Self.template)
    func output(_ options: String...) throws -> String {
      try Program.run(["lint", ".", "--format", format] + options, in: folder.url).output
    }
    #expect(try output().contains("2 minor warnings") && !output().contains("discarded"))
    #expect(try output("--fail-on", "warning").contains("discarded"))
    #expect(try output("--rule", "LOST=warning").contains("discarded"))
    #expect(try Program.run(["lint", ".", "-v"], in: folder.url).output.contains("discarded"))
  }

  @Test(arguments: [(10, "errors-only", 1), (10, "off", 0), (40, "errors-only", 0), (40, "warning", 1)])
  func `the warnings of a rule can be dropped without its errors`(_ lease: Int, _ word: String, _ status: Int) throws {
    let folder = try Folder()
    let template = """
      Resources:
        Q: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: \(lease)}}
        F:
          Type: AWS::Serverless::Function
          Properties: {Timeout: 30, Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}}}
      """
    _ = try folder.write("t.yaml", template)
    let options = ["--fail-on", "warning", "--rule", "HW103=off", "--rule", "HW106=\(word)"]
    #expect(try Int(Program.run(["lint", "t.yaml"] + options, in: folder.url).status) == status)
    _ = try Program.run(["lint", "t.yaml", "--write-baseline", "b.json"], in: folder.url)
    #expect(try Program.run(["lint", "t.yaml", "--baseline", "b.json"] + options, in: folder.url).status == 0)
  }

  @Test(arguments: [
    ("```yaml\n\(template)\n```\n", "Markdown code fence"),
    (template + "\n\u{A0}\u{A0}Q: {Type: AWS::SQS::Queue}\n", "non-breaking space"),
    (template + "\n  Q:\n    Type: AWS::SQS::Queue\n    Properties:\u{A0}{}\n", "non-breaking space"),
  ])
  func `a pasted template is refused with the cause`(_ text: String, _ cause: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", text)
    let run = try Program.run(["lint", "t.yaml"], in: folder.url)
    #expect(run.status == 2 && run.output.contains(cause), "\(run.output)")
  }

  @Test func `a nested stack of the CDK is read once`() throws {
    let folder = try Folder()
    let outer = """
      {"Resources": {"ShopNestedStackShopNestedStackResource0A1B2C3D": {"Type": "AWS::CloudFormation::Stack",
        "Metadata": {"aws:cdk:path": "App/Shop", "aws:asset:path": "A.nested.template.json"}}}}
      """
    _ = try folder.write("cdk.out/App.template.json", outer)
    _ = try folder.write("cdk.out/A.nested.template.json", Self.template)
    let output = try Program.run(["lint", "cdk.out", "-v"], in: folder.url).output
    #expect(!output.contains(" designs") && output.contains("`Shop-SendMail`"))
  }

  @Test func `a strict import fails for what is left out, not for a guess`() throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    #expect(try Program.run(["import", "t.yaml", "--strict"], in: folder.url).status == 0)
    _ = try folder.write("t.yaml", Self.template + "\n  Jobs: {Type: AWS::Batch::JobQueue}")
    let run = try Program.run(["import", "t.yaml", "--strict"], in: folder.url)
    #expect(run.status == 1 && run.messages.hasPrefix("t.yaml:3:3: warning: the type"))
  }

  @Test(arguments: ["t.yaml", "other.yaml"])
  func `init says when the overlay is that of another file`(named: String) throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    _ = try folder.write("headway.yaml", "from: \(named)")
    let messages = try Program.run(["init", "t.yaml"], in: folder.url).messages
    #expect(messages.contains("does not name t.yaml") == (named != "t.yaml"))
  }

  @Test func `a drawing that quotes a template is a drawing`() throws {
    let folder = try Folder()
    _ = try folder.write("d.mmd", "flowchart LR\n a[\"AWS::Lambda: x\"] -->|from api| b[\"c: d\"]\n")
    #expect(try Program.run(["import", "d.mmd"], in: folder.url).status == 0)
  }

  @Test func `a link does not lead out of the working folder`() throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    _ = try folder.write("inner/headway.yaml", "from: t.yaml")
    try FileManager.default.createSymbolicLink(
      atPath: folder.url.path + "/inner/t.yaml", withDestinationPath: "../t.yaml")
    let run = try Program.run(["lint", "headway.yaml"], in: folder.url.appendingPathComponent("inner"))
    #expect(run.status == 2 && run.output.contains("cannot read `t.yaml`"))
  }
}
