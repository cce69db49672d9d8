import Testing

/// The real program on a template whose nested stack is in no file, so that a part of the system is not read.
struct StrictCheckTests {
  private static let template = """
    Resources:
      Idle: {Type: AWS::Lambda::Function}
      Billing: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "https://example.com/billing.yaml"}}

    """

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("t.yaml", Self.template)
  }

  private func run(_ line: String) throws -> Program {
    try Program.run(line.split(separator: " ").map(String.init), in: folder.url)
  }

  @Test(arguments: ["check", "lint"])
  func `only a strict check fails, until a baseline lists the part`(command: String) throws {
    let lenient = try run("\(command) . -q")
    #expect(lenient.status == 0 && lenient.output == "INCOMPLETE  t.yaml; 1 part not read\n")
    let strict = try run("\(command) . --strict")
    #expect(strict.status == 1 && strict.output.contains("not read     t.yaml:3: `Billing`"))
    #expect(try run("\(command) . --strict --write-baseline known.json").status == 0)
    try folder.write("t.yaml", "# Lines move.\n" + Self.template)
    #expect(try run("\(command) . --strict --baseline known.json -q").output == lenient.output)
    try folder.write("t.yaml", Self.template.replacing("Billing", with: "Shipping"))
    #expect(try run("\(command) . --strict --baseline known.json").status == 1)
  }

  @Test func `the parts of a strict check merge into the same report`() throws {
    try folder.write("azure/serverless.yml", "service: shop\nprovider: {name: azure}\nfunctions: {a: {handler: b}}\n")
    for number in 1...2 { _ = try run("check . --strict --shard \(number)/2 --output \(number).part") }
    let (merged, whole) = (try run("merge 1.part 2.part"), try run("check . --strict"))
    #expect(merged.status == 1 && merged.output == whole.output && merged.output.contains("1 input not read"))
    _ = try run("check . --shard 2/2 --output 2.part")
    let mixed = try run("merge 1.part 2.part")
    #expect(mixed.status == 2 && mixed.messages.contains("--strict is `false`, not `true`"))
  }

  @Test func `fix does not say that there is nothing to fix`() throws {
    let fix = try run("fix t.yaml")
    #expect(fix.status == 0 && fix.output.contains("1 part not read") && !fix.output.contains("nothing to fix"))
  }
}
