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
