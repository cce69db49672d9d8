import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// A serverless.yml against what the framework would deploy from it.
struct ServerlessFileTests {
  private func service(_ body: String, provider: String = "", and others: [String: String] = [:]) throws -> Templates {
    try Templates("service: kiln\nprovider: {name: aws, \(provider)}\n" + body, and: others)
  }

  private func unread(_ templates: Templates) -> [String] {
    (templates.loaded.graph == nil ? ["not loaded"] : [])
      + Lab.lint(templates.loaded, .init()).diagnostics.filter { $0.topic == .unread }.map {
        "\($0.span.line) \($0.message)"
      }
  }

  private static let queue = "resources: {Resources: {Pots: {Type: 'AWS::SQS::Queue'}}}"

  @Test(arguments: [
    ("stream: 'arn:aws:kinesis:r:1:stream/heat'", "heat: {batch: 10,"),
    ("stream: {arn: 'arn:aws:kinesis:r:1:stream/heat', batchSize: 50}", "heat: {batch: 50,"),
    ("stream: {type: dynamodb, arn: '${param:heat}'}", "product: dynamodb_streams"),
    (
      "sqs: {arn: !GetAtt Pots.Arn, functionResponseType: ReportBatchItemFailures}",
      "Pots: {batch: 10, partial: record}"
    ),
    ("sqs: 'arn:aws:sqs:${AWS::Region}:${AWS::AccountId}:glaze'", "trigger: {glaze:"),
    ("sqs: 'arn:aws:sqs:#{AWS::Region}:#{AWS::AccountId}:glaze'", "trigger: {glaze:"),
    ("kafka: {topic: heat}", "heat: {batch: 100,"),
    ("http: {path: a, method: post, async: true}", "{send: fire.async}"),
    ("http: POST a", "{call: fire, timeout: 29s}"), ("httpApi: '*'", "{call: fire, timeout: 30s}"),
    ("http: {path: a, method: post, timeoutInMillis: 90000}", "{call: fire, timeout: 90000ms}"),
    ("alb: {priority: 1}", "{call: fire, timeout: 100s}"), ("alexaSkill", "{call: fire, timeout: 100s}"),
    ("sns: cooled", "from: [cooled]"), ("s3: {bucket: photos, event: 's3:ObjectCreated:*'}", "from: [photos]"),
    ("eventBridge: {eventBus: shop, pattern: {source: [till]}}", "from: [shop]"),
    ("eventBridge: {schedule: rate(1 day)}", "{send: fire.async}"),
  ])
  func `an event has the framework's defaults`(_ event: String, _ expected: String) throws {
    let templates = try service("functions:\n  fire:\n    timeout: 100\n    events:\n      - \(event)\n" + Self.queue)
    #expect(templates.design.contains(expected), "\(templates.design)")
    #expect(unread(templates).isEmpty)
  }

  @Test func `resources refer to what the framework generates, and change it`() throws {
    let templates = try service(
      """
      functions:
        fire: {events: [sns: cooled], destinations: {onFailure: sweep}}
        sweep: {events: [sqs: {arn: !GetAtt Pots.Arn}]}
      resources:
        Resources:
          Pots: {Type: 'AWS::SQS::Queue'}
          Copy:
            Type: AWS::SNS::Subscription
            Properties: {TopicArn: !Ref SNSTopicCooled, Protocol: sqs, Endpoint: !Ref Pots}
          FireLambdaFunction: {Type: 'AWS::Lambda::Function', Properties: {Timeout: 44}}
          FireLogGroup: {Properties: {RetentionInDays: 7}}
        extensions:
          SweepEventSourceMappingSQSPots: {Properties: {BatchSize: 3}}
          FireLambdaEvConf: {Properties: {MaximumRetryAttempts: 1}}
      """)
    for part in ["max_runtime: 44s", "Pots: {batch: 3,", "max_deliveries: 2", "dlq: sweep.async"] {
      #expect(templates.design.contains(part), "\(part)")
    }
    #expect(templates.design.ranges(of: "from: [cooled]").count == 2 && templates.notes("FireLogGroup").isEmpty)
  }

  @Test func `a state machine finds a function by its deployed name`() throws {
    let templates = try Templates(
      """
      service: ${env:TEAM}-kiln
      provider: {name: aws}
      functions: {fire: {timeout: 9}}
      stepFunctions:
        stateMachines:
          firing:
            definition:
              StartAt: Fire
              States:
                Fire:
                  Type: Task
                  Resource: !Sub arn:aws:lambda:${AWS::Region}:1:function:${self:service}-${sls:stage}-fire
                  End: true
      """)
    #expect(templates.design.contains("{call: fire, timeout: 9s}"), "\(templates.design)")
  }

  @Test(arguments: [
    ("iam: {role: {statements: [{Action: 'sqs:SendMessage', Resource: !GetAtt Pots.Arn}]}}", "{fire: {}}", true),
    ("iamRoleStatements: [{Action: 'sqs:SendMessage', Resource: !GetAtt Pots.Arn}]", "{fire: {}}", true),
    ("environment: {URL: !Ref Pots}", "{fire: {}}", true),
    ("iamRoleStatements: [{Action: 'sqs:SendMessage', Resource: !GetAtt Pots.Arn}]", "{fire: {}, cool: {}}", false),
    ("environment: {URL: !Ref Pots}", "{fire: {}, cool: {}}", false),
    (
      "iamRoleStatements: [{Action: 'sqs:*', Resource: '*'}]", "{fire: {environment: {URL: !Ref Pots}}, cool: {}}", true
    ),
    ("iamRoleStatements: [{Action: 'sqs:*', Resource: '*'}]", "{fire: {environment: {URL: !Ref Pots}}}", true),
    (
      "iamRoleStatements: [{Action: 'sqs:Get*', Resource: '*'}]", "{fire: {environment: {URL: !Ref Pots}}, cool: {}}",
      false
    ),
  ])
  func `what all functions share is evidence for a single one only`(
    _ provider: String, _ functions: String, _ sends: Bool
  ) throws {
    let templates = try service("functions: \(functions)\n" + Self.queue, provider: provider)
    #expect(templates.design.contains("fire:") && templates.design.contains("{send: Pots}") == sends)
  }

  @Test(
    arguments: [
      ("plugins: [serverless-offline-sqs, serverless-esbuild, '@acme/serverless-iam-helper']", nil),
      ("plugins: {modules: [serverless-webpack]}", nil), ("custom: {keys: '${file(keys.js):all}'}", nil),
      ("functions: {fire: {environment: '${file(gone.yml)}'}}", nil), ("functions: ${file(more.yml)}", nil),
      ("plugins: [serverless-plugin-ifelse]\ncustom: {serverlessIfElse: [{If: a, Exclude: [b]}]}", nil),
      ("plugins: [serverless-plugin-ifelse]\ncustom: {serverlessIfElse: [{If: a, Set: {b: c}}]}", "ifelse"),
      ("plugins: [serverless-sns-sqs-lambda]", "serverless-sns-sqs-lambda"), ("plugins: [./mine.js]", "mine.js"),
      ("functions: ${file(all.js):functions}", "file(all.js)"), ("resources: ['${file(gone.yml)}']", "file(gone.yml)"),
      ("functions: {fire: {events: '${file(gone.yml), \"\"}'}}", "file(gone.yml)"),
      ("resources: {Resources: {$ref: more.yml}}", "more.yml"), ("constructs: {site: {type: mine}}", "`site`"),
    ] as [(String, String?)])
  func `only what can hide functions or queues counts as unread`(_ body: String, _ named: String?) throws {
    let notes = unread(try service(body, and: ["more.yml": "fire: {timeout: 4}"]))
    #expect(
      named.map { notes.count == 1 && notes[0].hasPrefix("3 ") && notes[0].contains($0) } ?? notes.isEmpty, "\(notes)")
  }

  private static let staged = """
    params: {default: {reads: false}, prod: {reads: true}}
    functions: {fire: {events: [sqs: {arn: 'arn:aws:sqs:r:1:clay', enabled: '${param:reads}'}]}}
    resources:
      Conditions: {Live: !Equals ['${sls:stage}', prod], Never: !Equals [a, b]}
      Resources:
        Pots: {Type: 'AWS::SQS::Queue', Condition: Live}
        Old: {Type: 'AWS::SQS::Queue', Condition: Never}
    """

  @Test func `a default stage that switches parts off is reported`() throws {
    #expect(
      unread(try service(Self.staged)) == ["8 the default stage `dev` switches off `Pots`, the sqs event of `fire`"])
    let chosen = try service(Self.staged, and: ["headway.yaml": "from: t.yaml\nparameters: {stage: prod}"])
    #expect(unread(chosen).isEmpty && chosen.design.contains("Pots:") && chosen.design.contains("trigger: {clay:"))
    #expect(unread(try service(Self.staged, and: ["headway.yaml": "from: t.yaml\nparameters: {stage: test}"])).isEmpty)
  }

  @Test func `the provider and its stage may come from elsewhere`() throws {
    let text = "service: kiln\nprovider: ${file(all.yml):provider}\ncustom: {live: 40}\nfunctions: {fire: {}}"
    let others = [
      "all.yml": "provider: {name: aws, stage: '${env:STAGE}', timeout: '${self:custom.${self:provider.stage}}'}",
      "headway.yaml": "from: t.yaml\nparameters: {stage: live}",
    ]
    #expect(try Templates(text, and: others).design.contains("max_runtime: 40s"))
    #expect(unread(try Templates(text)).count == 1)
  }

  @Test func `the entries of an included map may refer to each other`() throws {
    let others = ["dev.yml": "slow: 50\nlimit: ${self:custom.slow}"]
    let body = "custom: ${file(${sls:stage}.yml)}\nfunctions: {fire: {timeout: '${self:custom.limit}'}}"
    #expect(try service(body, and: others).design.contains("max_runtime: 50s"))
  }

  @Test func `an overlay gives the value of an environment variable`() throws {
    let body =
      "functions: {fire: {timeout: '${env:LIMIT}', events: [schedule: {enabled: '${strToBool(${env:ON, 0})}'}]}}"
    #expect(unread(try service(body)) == ["3 the default of `ON` switches off the schedule event of `fire`"])
    let given = try service(body, and: ["headway.yaml": "from: t.yaml\nparameters: {LIMIT: 70, ON: 1}"])
    #expect(given.design.contains("max_runtime: 70s") && given.design.contains("{send: fire.async}"))
  }

  @Test(arguments: [("env:LIMIT", "error"), ("ssm:/limit", "guess")])
  func `no error rests on the fallback of a remote value`(_ source: String, _ grade: String) throws {
    let body = "functions: {fire: {timeout: '${\(source), 60}', events: [sqs: {arn: !GetAtt Pots.Arn}]}}\n"
    #expect(try service(body + Self.queue).told.contains { $0.hasPrefix("HW106 \(grade)") })
  }

  @Test func `a queue of Lift has a worker, a dead-letter queue and an alarm`() throws {
    let templates = try service(
      """
      plugins: [serverless-lift]
      constructs: {pots: {type: queue, worker: {timeout: 20}, alarm: a@example.com, maxRetries: 6}}
      functions: {order: {environment: {URL: '${construct:pots.queueUrl}'}}}
      """)
    let parts = [
      "pots: {batch: 1, partial: record}", "lease: 120s", "dlq: pots-dlq", "max_deliveries: 6", "{send: pots}",
    ]
    for part in parts { #expect(templates.design.contains(part), "\(part)") }
    #expect(templates.told.isEmpty && unread(templates).isEmpty)
  }
}
