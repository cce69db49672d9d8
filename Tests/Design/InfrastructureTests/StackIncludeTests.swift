import Testing

/// The parts of a template that stand elsewhere: includes, macros, nested stacks, definitions and dynamic references.
struct StackIncludeTests {
  private static let function = "  F: {Type: 'AWS::Serverless::Function', Properties: {Timeout: 45}}\n"
  private static let routes = "paths: {/a: {post: {x-amazon-apigateway-integration: {uri: !Sub '${F.Arn}'}}}}"

  private static func include(_ path: String) -> String {
    "'Fn::Transform': {Name: 'AWS::Include', Parameters: {Location: '\(path)'}}"
  }

  private static func api(_ properties: String) -> String {
    "Resources:\n" + function + "  Api: {Type: 'AWS::Serverless::Api', Properties: {\(properties)}}"
  }

  @Test(arguments: [
    ("'Fn::Transform': {Name: 'AWS::Include', Parameters: {location: list.yml}}", "it has no `Location`"),
    (include("list.yml"), "it is no map"), (include("whole.yml"), "`Resources` is not read: it has no `Type`"),
    ("W: {type: 'AWS::Lambda::Function'}", "`W` is not read: it has no `Type`"),
    ("Rules: {Type: 'AWS::Events::Rule', Properties: {\(include("s3://b/r.yml"))}}", "no file of the repository"),
  ])
  func `a resource that a mistake or its name hides is reported as not read`(_ entry: String, _ words: String) throws {
    let others = [
      "list.yml": "- W: {Type: 'AWS::SQS::Queue'}", "whole.yml": "Resources: {W: {Type: 'AWS::SQS::Queue'}}",
    ]
    let parts = try Templates("Resources:\n" + Self.function + "  " + entry, and: others).unreadParts
    #expect(parts.map { $0.contains(words) } == [true])
  }

  @Test(arguments: [
    api("DefinitionBody: {\(include("a/routes.yml"))}"), api("DefinitionUri: a/routes.yml"),
    api("DefinitionBody: {\(include("a/outer.yml"))}"), api("DefinitionUri: a/shared.yml"),
    "Resources:\n" + function + "  " + include("api.yml"),
  ])
  func `routes in other files start the function`(_ text: String) throws {
    let others = [
      "a/routes.yml": Self.routes, "a/outer.yml": "openapi: 3.0.1\n" + Self.include("routes.yml"),
      "api.yml": "Api: {Type: 'AWS::Serverless::Api', Properties: {DefinitionUri: a/routes.yml}}",
      "a/shared.yml": "components: {x-amazon-apigateway-integrations: {one: {uri: !Sub '${F.Arn}'}}}",
    ]
    let templates = try Templates(text, and: others)
    #expect(templates.told == ["HW303 warning t.yaml:2"] && templates.unreadParts == [])
  }

  @Test(arguments: [
    (api("DefinitionBody: {\(include("s3://b/routes.yml"))}"), "routes.yml", routes, "call: F"),
    (api("DefinitionUri: {Bucket: b, Key: k}"), "Api", routes, "call: F"),
    (
      "Resources: {S: {Type: 'AWS::CloudFormation::Stack', Properties: {TemplateURL: 'https://b/s'}}}", "S",
      "Resources:\n" + function, "S-F:"
    ),
    (
      "Resources: {M: {Type: 'AWS::Serverless::StateMachine', Properties: {DefinitionUri: 's3://b/m'}}}", "M",
      "{StartAt: A, States: {A: {Type: Task, Resource: pack}}}", "call: pack"
    ),
  ])
  func `what is not in the repository is missed until the overlay supplies it`(
    _ text: String, _ key: String, _ content: String, _ words: String
  ) throws {
    #expect(try Templates(text).unreadParts.map { $0.hasSuffix("`parameters: {\(key): PATH}`") } == [true])
    let overlay = "from: t.yaml\nparameters: {\(key): own.yml}"
    let supplied = try Templates(text, and: ["headway.yaml": overlay, "own.yml": content])
    #expect(supplied.unreadParts == [] && supplied.design.contains(words) && supplied.notes("not used") == [])
  }

  @Test(arguments: [
    ("Transform: [AWS::Serverless-2016-10-31, AWS::LanguageExtensions]", 0), ("Transform: [Count]", 1),
    ("  'Fn::Transform': {Name: Explode}", 1), ("  M: {Type: 'My::Shop::Queue::MODULE'}", 1),
    ("  R: {Type: 'AWS::IAM::Role', Properties: {\(include("s3://b/r"))}}", 0),
    ("Outputs: {\(include("s3://b/r"))}", 0),
  ])
  func `a macro is missed where it can hide a part of the design`(_ line: String, _ count: Int) throws {
    #expect(try Templates("Resources:\n" + Self.function + line).unreadParts.count == count)
  }

  @Test func `a file that includes itself is an error`() throws {
    let text = "Resources:\n" + Self.function + "  " + Self.include("a.yml")
    #expect(try Templates(text, and: ["a.yml": Self.include("a.yml")]).told == ["HW008 a.yml:1"])
  }

  @Test func `a GraphQL schema is not parsed as a definition`() throws {
    let schema = "  G: {Type: 'AWS::AppSync::GraphQLSchema', Properties: {DefinitionS3Location: s.graphql}}"
    #expect(
      try Templates("Resources:\n" + Self.function + schema, and: ["s.graphql": "type A {\n a: B: [\n}"]).told == [])
  }

  @Test(arguments: [
    ("'{{resolve:ssm:Left}}'", "'{{resolve:ssm:Right:2}}'", ["Left", "Right"]),
    ("'{{resolve:ssm:/a/arn}}'", "'{{resolve:ssm:/b/arn}}'", ["ssm-a-arn", "ssm-b-arn"]),
    ("'{{resolve:ssm:/a/jobs}}'", "'{{resolve:ssm:Own}}'", ["jobs", "ssm-Own"]),
    ("'arn:aws:sqs:{{resolve:ssm:region}}:1:jobs'", "'arn:aws:sqs:r:1:{{resolve:ssm:Name}}'", ["jobs", "Name"]),
    ("!Join ['', ['{{resolve:ssm:', Left, '}}']]", "'{{resolve:ssm:Left}}'", ["Left", "Left"]),
  ])
  func `each dynamic reference is a queue of its own`(_ first: String, _ second: String, _ names: [String]) throws {
    let readers = zip(["A", "B"], [first, second]).map {
      "  \($0): {Type: 'AWS::Serverless::Function', Properties: {Events: {In: {Type: SQS, Properties: {Queue: \($1)}}}}}\n"
    }
    let templates = try Templates("Resources:\n  Own: {Type: 'AWS::SQS::Queue'}\n" + readers.joined())
    #expect(names.allSatisfy { templates.design.contains("trigger: {\($0):") })
    #expect(templates.told.contains { $0.hasPrefix("HW308") } == (names[0] == names[1]))
  }

  @Test func `a dynamic reference as a number is a guess`() throws {
    let text = """
      Resources:
        Q: {Type: 'AWS::SQS::Queue', Properties: {VisibilityTimeout: '{{resolve:ssm:hidden}}'}}
        F: {Type: 'AWS::Serverless::Function', Properties: {Timeout: 45, Events: {In: {Type: SQS, Properties: {Queue: !Ref Q}}}}}
      """
    #expect(try !Templates(text).told.contains("HW106 error t.yaml:2") && Templates(text).notes("deploy time") == [2])
    let given = try Templates(text, and: ["headway.yaml": "from: t.yaml\nparameters: {'{{resolve:ssm:hidden}}': 40}"])
    #expect(given.told.contains("HW106 error t.yaml:2") && given.notes("not used") == [])
  }
}
