import Checking
import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: one system in three formats, under overlays that do or do not change what is deployed.
struct UndeployedTests {
  private static let template = """
    Transform: AWS::Serverless-2016-10-31
    Parameters:
      Window: {Type: Number}
      Stage: {Type: String, Default: dev, AllowedValues: [dev, prod]}
    Resources:
      Q:
        Type: AWS::SQS::Queue
        Properties:
          VisibilityTimeout: 120
      Parked: {Type: AWS::SQS::Queue}
      Safe:
        Type: AWS::SQS::Queue
        Properties:
          VisibilityTimeout: !Ref Window
          RedrivePolicy: {deadLetterTargetArn: !GetAtt Parked.Arn, maxReceiveCount: 5}
      S: {Type: AWS::Kinesis::Stream}
      F:
        Type: AWS::Serverless::Function
        Properties:
          Timeout: 100
          Events:
            In: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn, BatchSize: 5, MaximumBatchingWindowInSeconds: !Ref Window}}
      G:
        Type: AWS::Serverless::Function
        Properties:
          Events:
            In: {Type: Kinesis, Properties: {Stream: !GetAtt S.Arn, StartingPosition: TRIM_HORIZON}}
            Far: {Type: SQS, Properties: {Queue: 'arn:aws:sqs:eu-west-1:1:far'}}
            Get: {Type: Api}
    """

  private func notes(_ overlay: String, _ name: String = "t.yaml", _ text: String = template) throws -> [Diagnostic] {
    let loaded = try Templates(name, in: [name: text, "headway.yaml": "from: \(name)\n" + overlay]).loaded
    try #require(loaded.graph != nil)
    return Lab.lint(loaded, RuleOptions()).diagnostics
  }

  private func undeployed(_ notes: [Diagnostic]) -> [String] {
    notes.filter { $0.topic == .undeployed }.map {
      "\($0.span.line) "
        + $0.message.replacing("not deployed yet: ", with: "").replacing(", but headway.yaml assumes", with: ":")
    }
  }

  @Test(arguments: [
    ("channels: {Q: {lease: 10 minutes}}", "9 `VisibilityTimeout` of `Q` is 120 s: 600 s"),
    ("channels: {Q: {dlq: true}}", "6 `RedrivePolicy` of `Q` is not set: a dead-letter queue"),
    ("channels: {Q: {dlq: New}, New: {kind: queue}}", "6 `RedrivePolicy` of `Q` is not set: `New`"),
    ("channels: {Safe: {dlq: false}}", "15 `RedrivePolicy` of `Safe` is `Parked`: none"),
    ("channels: {Safe: {max_deliveries: 8}}", "15 `maxReceiveCount` of `Safe` is `5`: `8`"),
    (
      "channels: {Parked: {retention: 14d}}",
      "10 `MessageRetentionPeriod` of `Parked` is 345600 s (the default): 1209600 s"
    ),
    ("channels: {S: {dlq: true}}", "27 `DestinationConfig.OnFailure` of `G` on `S` is not set: a dead-letter queue"),
    ("channels: {Parked: queue}", "10 `product` of `Parked` is `sqs`: none"),
    ("channels: {Q: {dedup: 5m}}", "6 `dedup` of `Q` is not set: `5m`"),
    ("nodes: {F: {max_runtime: 20s}}", "20 `Timeout` of `F` is 100 s: 20 s"),
    ("nodes: {G: {max_runtime: 1s}}", "23 `Timeout` of `G` is 3 s (the default): 1 s"),
    ("nodes: {F: {trigger: Q}}", "22 `BatchSize` of `F` on `Q` is `5`: `10`"),
    (
      "nodes: {F: {trigger: {Q: {batch: 5, partial: record}}}}",
      "22 `FunctionResponseTypes` of `F` on `Q` is not set: `[ReportBatchItemFailures]`"
    ),
    ("nodes: {F: {trigger: {Q: {batch: 5, dlq: true}}}}", "6 `RedrivePolicy` of `Q` is not set: a dead-letter queue"),
    ("nodes: {F: {trigger: Safe}}", "22 `F` reads `Q`: otherwise"),
    (
      "nodes: {outside: {do: [{call: G, timeout: 1m}]}}",
      "29 `TimeoutInMillis` of the route to `G` is 29000 ms: 60000 ms"
    ),
  ])
  func `an override is noted at the template's line, with both values`(_ overlay: String, _ note: String) throws {
    #expect(try undeployed(notes(overlay)) == [note])
  }

  @Test(arguments: [
    "channels: {Q: {lease: 2m, retention: 4d, dlq: false, fifo: false}}", "channels: {Safe: {dlq: true, lease: 1h}}",
    "channels: {Parked: {redrive: us}, far: {lease: 1h, dlq: true}, Other: {kind: queue}}",
    "nodes: {F: {trigger: {Q: {batch: 5, window: 3s}}, work: idempotent, do: [{effect: e, key: id}]}}",
    "parameters: {Window: 20}\nnodes: {G: {max_runtime: 3000ms}}",
  ])
  func `equal values, facts about the code and answers to unknowns are no override`(_ overlay: String) throws {
    #expect(try undeployed(notes(overlay)) == [])
  }

  @Test func `an implied dead-letter queue gives way to the deployed one`() throws {
    let design = try Templates(Self.template, and: ["headway.yaml": "from: t.yaml\nchannels: {Safe: {dlq: true}}"])
    #expect(design.design.contains("dlq: Parked"))
  }

  @Test func `the note has the words of the file`() throws {
    let terraform = "resource \"aws_sqs_queue\" \"q\" {\n  visibility_timeout_seconds = 40\n}"
    let queue = try notes("channels: {q: {lease: 2m}}", "main.tf", terraform)
    #expect(undeployed(queue) == ["2 `visibility_timeout_seconds` of `q` is 40 s: 120 s"])
    #expect(queue.contains { $0.hint?.hasPrefix("set `visibility_timeout_seconds = 120`") == true })
    let serverless =
      "service: s\nprovider: {name: aws}\nfunctions:\n  f: {events: [sns: news], maximumRetryAttempts: 0}"
    #expect(
      try undeployed(notes("channels: {f.async: {dlq: true, max_deliveries: 3}}", "serverless.yml", serverless))
        .sorted() == [
          "4 `destinations.onFailure` of `f` is not set: a dead-letter queue",
          "4 `maximumRetryAttempts` of `f` is `0`: `2`",
        ])
  }

  @Test(arguments: [
    ("Stage: prod", []), ("Stgae: prod", ["did you mean `Stage`?"]), ("Stage: prd", ["did you mean `prod`?"]),
    ("Colour: red", ["remove it from `parameters`"]),
  ])
  func `a parameter without an effect is noted`(_ entry: String, _ hints: [String]) throws {
    #expect(try notes("parameters: {\(entry)}").filter { $0.span.file == "headway.yaml" }.map(\.hint) == hints)
  }

  @Test func `an anomaly under allow leads to tolerate`() throws {
    let overlay = "from: t.yaml\nallow: [{rule: LOST, because: metrics}]"
    let hints = try Templates(Self.template, and: ["headway.yaml": overlay]).loaded.diagnostics.compactMap(\.hint)
    #expect(hints.contains { $0.contains("tolerate: [{anomaly: LOST,") })
  }

  // MARK: The line to edit

  private func lineToEdit(_ name: String, _ first: String, _ texts: [String: String]) throws -> String {
    let loaded = try Templates(first, in: texts).loaded
    let graph = try #require(loaded.graph)
    let places = graph.channelIDs.map(Edge.End.channel) + graph.nodeIDs.map(Edge.End.node)
    let place = try #require(places.first { graph.name(of: $0) == name })
    return "\(loaded.part(with: place) ?? ""):\(loaded.line(of: place))"
  }

  @Test(arguments: ["", "channels: {Q: {redrive: us}}", "channels: {Q: {lease: 1h}}"])
  func `the line to edit is the property, whatever the overlay says`(_ overlay: String) throws {
    let texts = ["t.yaml": Self.template, "headway.yaml": "from: t.yaml\n" + overlay]
    #expect(try lineToEdit("Q", "t.yaml", texts) == "t.yaml:9")
  }

  @Test func `the line to edit can be in an included file`() throws {
    let functions = "pay:\n  environment: {STRIPE_KEY: x}\n  events: [http: GET /]\n  timeout: 120"
    let texts = [
      "serverless.yml": "service: s\nprovider: {name: aws}\nfunctions: ${file(api/f.yml)}", "api/f.yml": functions,
    ]
    #expect(try lineToEdit("pay", "serverless.yml", texts) == "api/f.yml:4")
  }

  @Test func `the line to edit can be in a module`() throws {
    let module = """
      resource "aws_sqs_queue" "q" {
        name                       = "q"
        visibility_timeout_seconds = 5
      }
      resource "aws_lambda_function" "f" {
        timeout = 60
      }
      resource "aws_lambda_event_source_mapping" "m" {
        event_source_arn = aws_sqs_queue.q.arn
        function_name    = aws_lambda_function.f.arn
      }
      """
    let texts = ["main.tf": "module \"w\" {\n  source = \"./w\"\n}", "w/w.tf": module]
    let bundle = Lab.bundle(Array((texts["main.tf"] ?? "").utf8), named: "main.tf") {
      texts[$0].map { Array($0.utf8) }
    } list: {
      $0 == "w" ? ["w.tf"] : ["main.tf"]
    }
    let loaded = Lab.load(try #require(bundle), file: "main.tf")
    #expect(loaded.part(with: .channel(ChannelID(0))) == "w/w.tf" && loaded.line(of: .channel(ChannelID(0))) == 3)
    // What a saved run or session keeps is enough to read the design again.
    #expect(Lab.load(Array(loaded.text.utf8), file: "main.tf").graphFileText == loaded.graphFileText)
  }
}
