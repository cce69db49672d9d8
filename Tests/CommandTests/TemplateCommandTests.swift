import Foundation
import Testing

/// The real program on infrastructure files: what it reads of the disk, and what it writes.
struct TemplateCommandTests {
  private static let template = """
    Resources:
      SendMail: {Type: AWS::Serverless::Function, Properties: {Events: {Daily: {Type: Schedule}}}}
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

  @Test func `a drawing that quotes a template is a drawing`() throws {
    let folder = try Folder()
    _ = try folder.write("d.mmd", "flowchart LR\n a[\"AWS::Lambda: x\"] -->|from api| b[\"c: d\"]\n")
    #expect(try Program.run(["import", "d.mmd"], in: folder.url).status == 0)
  }

  @Test func `a link does not lead out of the folder`() throws {
    let folder = try Folder()
    _ = try folder.write("t.yaml", Self.template)
    _ = try folder.write("inner/headway.yaml", "from: t.yaml")
    try FileManager.default.createSymbolicLink(
      atPath: folder.url.path + "/inner/t.yaml", withDestinationPath: "../t.yaml")
    let run = try Program.run(["lint", "inner/headway.yaml"], in: folder.url)
    #expect(run.status == 2 && run.output.contains("cannot read `t.yaml`"))
  }
}
