import Foundation
import Testing

/// Method: `init`, `fix` and `show` as the real program, in a folder with infrastructure files.
struct OverlayCommandTests {
  private static let service = """
    service: desk
    provider: {name: aws}
    functions:
      api:
        timeout: 120
        events: [http: GET /]
      listener:
        events: [sns: news]
    """

  @Test func `fix names each property, and says that it deploys nothing`() throws {
    let folder = try Folder()
    try folder.write("serverless.yml", Self.service)
    func run(_ words: String) throws -> String {
      try Program.run(words.split(separator: " ").map(String.init), in: folder.url).output
        .split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    let plain = try run("fix serverless.yml")
    #expect(plain.contains("headway fix serverless.yml --fail-on warning") && !plain.contains("nothing to fix"))

    let applied = try run("fix serverless.yml --fail-on warning --apply 1")
    #expect(applied.contains("serverless.yml:5, api: `timeout: 29`"))
    #expect(applied.contains("serverless.yml:7, listener.async: `destinations.onFailure`"))
    #expect(applied.contains("serverless.yml is unchanged") && !applied.contains("No complete remedy"))
    #expect(try folder.text("serverless.yml") == Self.service)

    #expect(try run("lint serverless.yml --format json").ranges(of: "not deployed yet: `").count == 2)
    #expect(try run("fix serverless.yml --fail-on warning").contains("2 values not deployed"))
  }

  @Test func `init in a repository leads to its templates`() throws {
    let folder = try Folder()
    try folder.write("backend/serverless.yml", Self.service)
    try folder.write("infra/main.tf", "provider \"aws\" {}\nresource \"aws_sqs_queue\" \"q\" {}")
    try folder.write("openapi.yaml", "openapi: 3.0.0")
    let messages = try Program.run(["init"], in: folder.url).messages
    #expect(messages.contains("headway init backend/serverless.yml") && messages.contains("headway init infra/main.tf"))
    #expect(!messages.contains("openapi"))
  }

  @Test(arguments: [
    ("cdk.out/manifest.json", "cdk.out"), ("cdk.out", "cdk.out"), ("cdk.out/assembly-A/", "cdk.out/assembly-A"),
  ])
  func `the overlay of a CDK app goes beside its generated folder`(path: String, assembly: String) throws {
    let folder = try Folder()
    let stack = #"{"type": "aws:cloudformation:stack", "properties": {"templateFile": "A.template.json"}}"#
    try folder.write("\(assembly)/manifest.json", #"{"version": "36.0.0", "artifacts": {"A": \#(stack)}}"#)
    try folder.write("\(assembly)/A.template.json", #"{"Resources": {"Q": {"Type": "AWS::SQS::Queue"}}}"#)
    #expect(try Program.run(["init", path], in: folder.url).status == 0)
    #expect(try Program.run(["import", "headway.yaml"], in: folder.url).output.contains("  Q:"))
  }

  @Test func `show fits long names into the screen`() throws {
    let folder = try Folder()
    let long = "QueryAndDispatchTheInactiveAccountsOfEveryRegionFunction"
    try folder.write("serverless.yml", Self.service.replacing("listener", with: long))
    let lines = try Program.run(["show", "serverless.yml"], in: folder.url).output.split(separator: "\n")
    #expect(lines.contains { $0.hasSuffix(long) } && lines.filter { $0.count > 100 } == [])
  }
}
