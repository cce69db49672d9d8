import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Method: one template with several mistakes, checked with different options and overlays.
struct PlatformVariantTests {
  private static let template = """
    Resources:
      Jobs: {Type: "AWS::SQS::Queue"}
      Charge:
        Type: AWS::Serverless::Function
        Properties:
          Timeout: 60
          Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn}}, Page: {Type: Api}}
      Sweep:
        Type: AWS::Serverless::Function
        Properties: {Events: {Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn}}, Night: {Type: IoTRule}}}
    """

  private func findings(_ options: RuleOptions = RuleOptions()) throws -> [String] {
    Lab.lint(try Templates(Self.template).loaded, options).findings.map { "\($0.code) \($0.severity.rawValue)" }
      .sorted()
  }

  @Test func `a rule that reports a template without expectations describes its variant`() throws {
    let found = try findings()
    #expect(found == ["HW103 warning", "HW106 error", "HW202 warning", "HW303 warning", "HW308 error", "LOST warning"])
    for code in found.dropLast().map({ String($0.prefix(5)) }) {
      #expect(RuleBook.guide(to: code)?.onPlatform != nil, "\(code)")
    }
  }

  @Test func `options apply to variants by the reported code, and a guess stays a warning`() throws {
    let options = RuleOptions(["HW103": .grade(.error), "HW106": .off, "HW110": .off, "HW202": .grade(.error)])
    #expect(try findings(options) == ["HW103 error", "HW202 warning", "HW303 warning", "HW308 error", "LOST warning"])
  }

  @Test func `an overlay cannot waive a rule that does not exist`() throws {
    let overlay = "from: t.yaml\nallow: [{rule: HW108, because: a test}]"
    #expect(try Templates(Self.template, and: ["headway.yaml": overlay]).told == ["HW035 headway.yaml:2"])
  }
}
