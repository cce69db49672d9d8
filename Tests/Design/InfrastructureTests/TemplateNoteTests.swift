import Checking
import LabEngine
import Primitives
import ProgressGraph
import Testing

/// Each note with the line at which it stands, and with the change that makes it go.
struct TemplateNoteTests {
  private static let queue = """
    Parameters: {Slowest: {Type: Number}}
    Resources:
      Q:
        Type: AWS::SQS::Queue
        Properties:
          VisibilityTimeout: 10
          FifoQueue: true
          RedrivePolicy: {deadLetterTargetArn: parked, maxReceiveCount: 3}
      F:
        Type: AWS::Serverless::Function
        Properties:
          Timeout: !Ref Slowest
          DurableConfig: {}
          DeadLetterQueue: {TargetArn: parked}
          Policies: [SESCrudPolicy: {}]
          Events: {In: {Type: SQS, Properties: {Queue: !Ref Q}}}
    """
  private static let machine = """
    StartAt: Buy seats
    States:
      Buy seats: {Type: Task, Resource: a, Retry: [ErrorEquals: [States.ALL]], Next: Print}
      Print:
        Type: Task
        Resource: b
        TimeoutSeconds: 5
        Catch: [{ErrorEquals: [States.TaskFailed], Next: Count}]
      Count: {Type: Task, Resource: '${Update}', Parameters: {TableName: c, UpdateExpression: ADD n}, Next: Park}
      Park: {Type: Task, Resource: 'arn:aws:states:::sqs:sendMessage', End: true}
    """

  @Test(arguments: [
    ("gives up after 3", 8, "Count: 3", "Count: 5"), ("overtake", 8, "true", "false"),
    ("new execution", 16, "DurableConfig", "Tags"), ("gets nothing", 14, "Type: SQS", "Type: Schedule"),
  ])
  func `on settings`(_ words: String, _ line: Int, _ old: String, _ new: String) throws {
    #expect(try Templates(Self.queue).notes(words) == [line])
    #expect(try Templates(Self.queue.replacing(old, with: new)).notes(words) == [])
  }

  @Test func `a misspelt reference is named, and one that a transform makes is not`() throws {
    #expect(try Templates(Self.queue.replacing("!Ref Q}", with: "!Ref FRole}")).notes("not a resource") == [])
    let misspelt = Self.queue.replacing("  Q:", with: "  Orders:").replacing("!Ref Q}", with: "!Ref Ordres}")
    #expect(try Templates(misspelt).notes("`Ordres` is not a resource") == [16])
  }

  @Test(arguments: [("AWS::SQS::Queue", [9]), ("AWS::S3::Bucket", [])])
  func `on the failure destination of a stream`(_ type: String, _ lines: [Int]) throws {
    let template = """
      Resources:
        S: {Type: AWS::Kinesis::Stream}
        D: {Type: \(type)}
        F: {Type: AWS::Lambda::Function}
        M:
          Type: AWS::Lambda::EventSourceMapping
          Properties:
            {EventSourceArn: !Ref S, FunctionName: !Ref F, StartingPosition: LATEST, MaximumRetryAttempts: 2,
            DestinationConfig: {OnFailure: {Destination: !GetAtt D.Arn}}}
      """
    #expect(try Templates(template).notes("only the position") == lines)
  }

  @Test(arguments: [
    ("`Print` times out", 4, "TaskFailed", "ALL"), ("moves money", 3, "Buy seats", "Draft buy advice"),
    ("too late", 7, "Seconds: 5", "Seconds: 50"), ("increments", 9, "ADD n", "SET n"),
    ("in no queue", 10, "End: true", "Retry: [ErrorEquals: [States.ALL]]"),
  ])
  func `on states`(_ words: String, _ line: Int, _ old: String, _ new: String) throws {
    func notes(_ machine: String, _ more: String = "") throws -> [Int] {
      try Templates(machine, and: ["headway.yaml": "from: t.yaml\nnodes: {b: {max_runtime: 9s}}\n" + more]).notes(words)
    }
    #expect(try notes(Self.machine) == [line] && notes(Self.machine.replacing(old, with: new)) == [])
    #expect(try notes(Self.machine, "expect: {once: [a]}") == [])
  }

  @Test func `a durable function behind a queue repeats its effects`() throws {
    #expect(try Templates(Self.queue).told.contains("HW202 guess t.yaml:16"))
  }

  @Test func `the first overlay asks for the parameters that decide something`() throws {
    #expect(try Templates(Self.queue).loaded.firstOverlay?.contains("parameters:\n  # Slowest: VALUE") == true)
  }

  @Test func `the line to edit is that of the cause, the guess or the answer`() throws {
    let (alone, function) = (
      try Templates(Self.queue.replacing("!Ref Slowest", with: "9")).loaded, Edge.End.node(NodeID(1))
    )
    #expect(alone.line(of: .channel(ChannelID(0))) == 6 && alone.line(of: function) == 15)
    let answered = try Templates(Self.queue, and: ["headway.yaml": "from: t.yaml\nnodes: {F: {do: [effect: e]}}"])
      .loaded
    #expect(answered.part(with: function) == "headway.yaml" && answered.line(of: function) == 2)
  }
}
