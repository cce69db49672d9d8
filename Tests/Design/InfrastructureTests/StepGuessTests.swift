import Checking
import Results
import Testing

/// The steps guessed from policies and names, and the error names of state machines.
struct StepGuessTests {
  private static func stack(_ policies: String, name: String = "F", more: String = "") -> String {
    """
    Resources:
      T: {Type: AWS::DynamoDB::Table}
      Out: {Type: AWS::SQS::Queue}
      Dead: {Type: AWS::SQS::Queue}
      In: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !Ref Dead, maxReceiveCount: 5}}}
      M: {Type: AWS::Serverless::StateMachine, Properties: {Definition: {StartAt: A, States: {A: {Type: Succeed}}}}}
      \(name):
        Type: AWS::Serverless::Function
        Properties:
          Events: {In: {Type: SQS, Properties: {Queue: !Ref In}}}
          Policies: [\(policies)]
          \(more)
    """
  }

  /// The guessed steps of `F`, as `send: Out`.
  private func steps(_ text: String) throws -> [String] {
    let design = try Templates(text).design
    let own = design.split(separator: "\n  F:").last?.split(separator: "\nchannels:").first ?? ""
    return own.matches(of: /(?:write|send|call|effect): \w+/).map { String($0.output) }.filter { $0 != "effect: F" }
  }

  private static let all = "Resource: [!Ref T, !Ref Out]"

  @Test(arguments: [
    ("{Action: 'sqs:Send*', \(all)}", ["send: Out"]), ("{Action: 'DynamoDB:*', \(all)}", ["write: T"]),
    ("{Action: '*', \(all)}", ["write: T", "send: Out"]), ("{Action: 'dynamodb:???Item', \(all)}", ["write: T"]),
    ("{Action: 'sqs:SendMessageBatch', \(all)}", ["send: Out"]),
    ("{Action: ['dynamodb:Get*', 'sqs:*List*'], \(all)}", []),
    ("{Action: '*', Resource: '*'}", []), ("{Action: 'ses:Send*', Resource: '*'}", ["effect: email"]),
    ("{NotAction: 'sqs:*', \(all)}", ["write: T"]), ("{Action: 'states:*', Resource: !Ref M}", ["call: M"]),
    ("{Action: '*', \(all)}, {Effect: Deny, Action: 'dynamodb:*', Resource: '*'}", ["send: Out"]),
    ("{Action: '*', \(all)}, {Effect: Deny, Action: '*', NotResource: !Ref T}", ["write: T"]),
    ("{Action: 'sqs:*', \(all)}, {Effect: Deny, Action: '*', Resource: '*', Condition: {Bool: {a: b}}}", ["send: Out"]),
    ("{Action: 'dynamodb:*', Resource: !Sub '${T.Arn}/index/*'}", []),
    ("{Action: 'sqs:*', Resource: [!Ref In, !Ref Dead]}", []),
  ])
  func `statements allow steps as in IAM`(_ statements: String, _ expected: [String]) throws {
    #expect(try steps(Self.stack("Statement: [\(statements)]")) == expected)
  }

  @Test(arguments: [
    ("StepFunctionsExecutionPolicy_v2: {StateMachineName: !Ref M}", "call: M"),
    ("SESBulkTemplatedCrudPolicy_v2: {IdentityName: a}", "effect: email"),
  ])
  func `policy templates allow steps`(_ policy: String, _ step: String) throws {
    #expect(try steps(Self.stack(policy)) == [step])
  }

  @Test(arguments: [
    "DeadLetterQueue: {Type: SQS, TargetArn: !Ref Out}",
    "EventInvokeConfig: {DestinationConfig: {OnFailure: {Type: SQS, Destination: !Ref Out}}}",
  ])
  func `a failure destination is no step`(_ destination: String) throws {
    let policy = "SQSSendMessagePolicy: {QueueName: !Ref Out}"
    #expect(try steps(Self.stack(policy)) == ["send: Out"] && steps(Self.stack(policy, more: destination)) == [])
  }

  @Test(arguments: [
    ("ChargeCard", true), ("SendWelcomeEmail", true), ("PaymentProcessor", true), ("BookFlight", true),
    ("RefundLambda", true), ("ChargeAndSave", true), ("GetPaymentStatus", false), ("PersistEmail", false),
    ("UpdateUserEmail", false),
    ("ValidateRefund", false), ("RefundStatusHandler", false), ("EmailBounceHandler", false), ("AddBook", false),
    ("PaymentEventsArchive", false), ("ReminderEmailFunction", true), ("InboundEmail", false),
  ])
  func `the verb of a name decides`(_ name: String, _ isUnsafe: Bool) throws {
    #expect(try Templates(Self.stack("", name: name)).told.contains("HW202 guess t.yaml:10") == isUnsafe)
  }

  @Test(arguments: [
    ("[States.TaskFailure]", "did you mean `States.TaskFailed`?"), ("[States.All]", "did you mean `States.ALL`?"),
    ("[Lambda.ServiceExeption]", "did you mean `Lambda.ServiceException`?"),
    ("[Lambda.TooManyRequests]", "did you mean `Lambda.TooManyRequestsException`?"),
    ("[States.OutOfStock]", "reserved"), ("[States.Http.StatusCode.5xx]", "each status"),
    ("[States.ALL, Own]", "rule of its own"), ("[States.ALL]}, {ErrorEquals: [Own]", "rule of its own"),
    ("[Own]}, {ErrorEquals: [States.ALL]", nil), ("[States.Http.StatusCode.503, States.Runtime]", nil),
    ("[Lambda.EC2ThrottledException, Lambda.BrandNewException, StatesError]", nil),
  ])
  func `an error name that cannot match is told`(_ names: String, _ hint: String?) throws {
    let task = "{StartAt: B, States: {B: {Type: Task, Resource: b, Retry: [{ErrorEquals: \(names)}]}}}"
    let templates = try Templates("StartAt: A\nStates:\n  A: {Type: Map, ItemProcessor: \(task)}")
    let notes = templates.report.diagnostics.filter { $0.message.contains("the `Retry` of `B`") }
    #expect(notes.map { $0.hint?.contains(hint ?? "") } == (hint == nil ? [] : [true]))
  }

  @Test func `a timeout that the input gives needs no note`() throws {
    let task = "{Type: Task, Resource: 'arn:aws:states:::sqs:sendMessage.waitForTaskToken', TimeoutSeconds: '{% $t %}'}"
    let templates = try Templates("StartAt: A\nStates: {A: \(task)}")
    #expect(templates.told == [] && templates.notes("deploy time") == [])
  }
}
