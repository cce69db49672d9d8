import Checking
import DesignRules
import LabEngine
import Results
import Testing

extension Templates {
  /// The notes on parts that were not read, as `LINE: message; hint`.
  var unreadParts: [String] {
    Lab.lint(loaded, RuleOptions()).diagnostics.filter { $0.topic == .unread }.map {
      "\($0.span.line): \($0.message); \($0.hint ?? "")"
    }
  }
}

/// Which deployment of a template is read, and what is said about the others.
struct StackConditionTests {
  private static func reader(_ name: String, _ condition: String, timeout: String = "3") -> String {
    """
      \(name):
        Type: AWS::Serverless::Function
        \(condition)
        Properties: {Timeout: \(timeout), Events: {In: {Type: SQS, Properties: {Queue: !Ref Q, BatchSize: 1}}}}

    """
  }

  private static func stack(_ stage: String, _ resources: String, more: String = "") -> String {
    """
    Parameters:
      Stage: {Type: String, \(stage)}
      Extra: {Type: String, Default: 'no'}
    Mappings: {Size: {test: {Limit: 2}, live: {Limit: 45}}}
    Conditions:
      Real: !Equals [!Ref Stage, live]
      Trial: !Not [!Condition Real]
      Both: !And [!Condition Real, !Equals [!Ref Extra, 'yes']]
      Never: !And [!Condition Real, !Condition Trial]
      \(more)
    Resources:
      Q: {Type: AWS::SQS::Queue}

    """ + resources
  }

  private static let twoReaders = reader("Big", "Condition: Real") + reader("Small", "Condition: Trial")

  private func given(_ values: String) -> [String: String] { ["headway.yaml": "from: t.yaml\nparameters: {\(values)}"] }

  private static let toQueue = "{Protocol: sqs, Endpoint: !GetAtt Q.Arn}"

  @Test(arguments: [
    "Type: AWS::SNS::Topic, Condition: Real, Properties: {Subscription: [\(toQueue)]}",
    "Type: AWS::SNS::Topic, Properties: {Subscription: !If [Real, [\(toQueue)], []]}",
    "Type: AWS::SNS::Subscription, Condition: Real, Properties: \(toQueue)",
    "Type: AWS::S3::Bucket, Properties: {NotificationConfiguration: {QueueConfigurations: !If [Real, [{Queue: q}], []]}}",
    "Type: AWS::ApiGateway::Method, Condition: Real, Properties: {Integration: {Type: AWS_PROXY}}",
    "Type: AWS::Serverless::Function, Properties: {Events: {"
      + "A: {Type: SQS, Properties: {Queue: !Ref Q, Enabled: !If [Real, true, false]}}, "
      + "B: {Type: Schedule, Properties: {Enabled: !If [Real, false, true]}}}}",
  ])
  func `a trigger that the default switches off is reported`(_ resource: String) throws {
    let parts = try Templates(Self.stack("Default: test", "  W: {\(resource)}")).unreadParts
    #expect(parts.map { $0.contains("`W`") && $0.contains("{Stage: live}") } == [true])
  }

  @Test(arguments: [
    "Type: AWS::SNS::Subscription, Condition: Real, Properties: {Protocol: email}",
    "Type: AWS::SNS::Topic, Properties: {Subscription: [\(toQueue), !If [Real, {Protocol: sms}, !Ref AWS::NoValue]]}",
    "Type: AWS::ApiGateway::Method, Condition: Real, Properties: {Integration: {Type: MOCK}}",
  ])
  func `what starts no work can be switched off without a note`(_ resource: String) throws {
    #expect(try Templates(Self.stack("Default: test", "  W: {\(resource)}")).unreadParts == [])
  }

  @Test func `an unquoted True equals a default that is written the same way`() throws {
    let text = Self.stack(
      "Default: True", Self.reader("W", "Condition: Wanted"), more: "Wanted: !Equals [!Ref Stage, True]")
    let templates = try Templates(text)
    #expect(templates.unreadParts == [] && templates.design.contains("W:"))
  }

  @Test(arguments: ["AllowedValues: [test, live]", "Description: open"])
  func `conditions that exclude each other never both hold`(_ stage: String) throws {
    let templates = try Templates(Self.stack(stage, Self.twoReaders))
    #expect(templates.design.contains("Big:") && !templates.design.contains("Small:"))
    #expect(templates.unreadParts.count == 1)
    #expect(
      templates.unreadParts.first?.hasPrefix(
        "2: `Stage` has no value and is assumed to be `live`, which leaves out `Small`;") == true)
    #expect(templates.loaded.firstOverlay?.contains("Stage") == true)
  }

  @Test func `a default that hides a function is named, until the overlay gives the value`() throws {
    let text = Self.stack("Default: test", Self.reader("Big", "Condition: Real", timeout: "45"))
    let note = try #require(try Templates(text).unreadParts.first)
    #expect(note.hasPrefix("2: `Stage` is `test` by default, which leaves out `Big`;"))
    #expect(note.contains("`parameters: {Stage: live}` reads"))
    #expect(try Templates(text, and: given("Stage: test")).unreadParts == [])
    let live = try Templates(text, and: given("Stage: live"))
    #expect(live.unreadParts == [] && live.told.contains("HW106 error t.yaml:12"))
  }

  @Test(arguments: [
    ("Condition: Real", "45"), ("", "!If [Real, 45, 2]"), ("", "!FindInMap [Size, !Ref Stage, Limit]"),
  ])
  func `no error rests on an assumed stage`(_ condition: String, _ timeout: String) throws {
    let text = Self.stack("AllowedValues: [test, live]", Self.reader("F", condition, timeout: timeout))
    let assumed = try Templates(text)
    #expect(assumed.design.contains("max_runtime: 45s") && assumed.told.contains("HW106 guess t.yaml:12"))
    #expect(Lab.lint(assumed.loaded, RuleOptions()).findings.allSatisfy { $0.severity != .error })
    #expect(try Templates(text, and: given("Stage: live")).told.contains("HW106 error t.yaml:12"))
  }

  @Test func `an error that holds in every stage stays one`() throws {
    let function = Self.reader("F", "", timeout: "45, MemorySize: !If [Real, 512, 128]")
    #expect(try Templates(Self.stack("Description: open", function)).told.contains("HW106 error t.yaml:12"))
  }

  @Test func `a default stage with settings of its own is told`() throws {
    let function = Self.reader("F", "", timeout: "!FindInMap [Size, !Ref Stage, Limit]")
    #expect(try Templates(Self.stack("Default: test", function)).notes("settings for `live`") == [2])
    #expect(try Templates(Self.stack("Default: live", function)).notes("settings for") == [])
  }

  @Test(arguments: [
    ("{Type: 'AWS::CloudWatch::Dashboard', Condition: Real}", nil),
    ("{Type: 'AWS::SQS::Queue', Condition: Never}", nil),
    ("{Type: 'AWS::CloudWatch::Alarm', Condition: Real, Properties: {MetricName: Errors}}", nil),
    ("{Type: 'AWS::SQS::Queue', Condition: Both}", "{Stage: live, Extra: yes}"),
    ("{Type: 'AWS::Events::Rule', Properties: {State: !If [Real, ENABLED, DISABLED]}}", "{Stage: live}"),
    (
      "{Type: 'AWS::CloudWatch::Alarm', Properties: {MetricName: ApproximateAgeOfOldestMessage, "
        + "AlarmActions: !If [Real, [page], !Ref 'AWS::NoValue']}}", "{Stage: live}"
    ),
    (
      "{Type: 'AWS::Serverless::Function', Properties: {Events: {In: {Type: SQS, "
        + "Properties: {Queue: !Ref Q, Enabled: !If [Real, true, false]}}}}}", "{Stage: live}"
    ),
  ])
  func `only what a design needs and a value can switch on is missed`(_ resource: String, _ values: String?) throws {
    let notes = try Templates(Self.stack("Default: test", "  X: " + resource)).unreadParts
    #expect(notes.map { $0.contains("`parameters: \(values ?? "")` reads") } == (values == nil ? [] : [true]))
  }

  @Test func `regions exclude each other too, and the overlay can name one`() throws {
    let regions = "East: !Equals [!Ref 'AWS::Region', us-east-1]\n  West: !Equals [!Ref 'AWS::Region', us-west-2]"
    let text = Self.stack(
      "Default: test", Self.reader("A", "Condition: East") + Self.reader("B", "Condition: West"), more: regions)
    #expect(try !Templates(text).design.contains("  B:") && Templates(text).unreadParts.count == 1)
    let west = try Templates(text, and: given("'AWS::Region': us-west-2"))
    #expect(west.design.contains("  B:") && !west.design.contains("  A:") && west.unreadParts == [])
  }

  @Test func `nested stacks share the stage of their parent`() throws {
    let child =
      "{Type: 'AWS::CloudFormation::Stack', Properties: {TemplateURL: c.yaml, Parameters: {Stage: !Ref Tier}}}"
    let parent = "Parameters: {Tier: {Type: String, Default: test}}\nResources:\n  A: \(child)\n  B: \(child)"
    let notes = try Templates(parent, and: ["c.yaml": Self.stack("Default: live", Self.twoReaders)]).unreadParts
    #expect(notes.count == 1)
    #expect(notes.first?.hasPrefix("1: `Tier` is `test` by default, which leaves out `A-Big`, `B-Big`;") == true)
  }

  @Test func `an overlay may describe a function of another stage`() throws {
    let overlay = "from: t.yaml\nnodes: {Small: {do: [effect: e]}}"
    let text = Self.stack("Description: open", Self.twoReaders)
    #expect(try Templates(text, and: ["headway.yaml": overlay]).told == Templates(text).told)
    #expect(try Templates(text).notes("assumed to be `live`") == [2])
  }

  @Test func `conditions that a loop declares are evaluated`() throws {
    let loop = "'Fn::ForEach::L': [S, [test, live], {'Is${S}': !Equals [!Ref Stage, !Ref S]}]"
    let readers = Self.reader("Big", "Condition: Islive") + Self.reader("Small", "Condition: Istest")
    let design = try Templates(Self.stack("Default: test", readers, more: loop)).design
    #expect(design.contains("Small:") && !design.contains("Big:"))
  }

  @Test func `a broker that is single by assumption is no error`() throws {
    let broker = """
        B: {Type: 'AWS::AmazonMQ::Broker', Properties: {DeploymentMode: !If [Real, SINGLE_INSTANCE, CLUSTER_MULTI_AZ]}}
        F:
          Type: AWS::Serverless::Function
          Properties: {Events: {In: {Type: MQ, Properties: {Broker: !Ref B, Queues: [jobs]}}}}
      """
    let text = Self.stack("Description: open", broker)
    #expect(try Templates(text).told.contains("HW105 guess t.yaml:13"))
    #expect(try Templates(text, and: given("Stage: live")).told.contains("HW105 error t.yaml:13"))
  }

  @Test func `an assumed stage is no part of a name`() throws {
    let function = Self.reader("F", "Condition: Real")
      .replacing("!Ref Q", with: "!Sub 'arn:aws:sqs:${AWS::Region}:1:${Stage}-jobs'")
    #expect(try Templates(Self.stack("Description: open", function)).design.contains("Stage--jobs:"))
  }

  @Test func `hundreds of conditional resources stay within the work limit`() throws {
    let queues = (0..<480).map { "  Q\($0): {Type: 'AWS::SQS::Queue', Condition: \($0 % 2 == 0 ? "Real" : "Both")}\n" }
    let stages = (0..<20).map { "s\($0), " }.joined()
    let templates = try Templates(Self.stack("AllowedValues: [\(stages)live]", queues.joined()))
    #expect(templates.unreadParts.map { $0.contains("`Extra` is `no` by default") } == [true])
  }
}
