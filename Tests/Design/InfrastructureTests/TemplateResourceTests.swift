import Checking
import LabEngine
import Results
import Testing

/// The less common resources and ways to write them: what is read, and what is reported where.
struct TemplateResourceTests {
  @Test func `a container reads what its role may receive`() throws {
    let templates = try Templates(
      """
      Resources:
        Jobs: {Type: AWS::SQS::Queue}
        Role:
          Type: AWS::IAM::Role
          Properties: {Policies: [PolicyDocument: {Statement: [{Action: 'sqs:ReceiveMessage', Resource: !Ref Jobs}]}]}
        Task:
          Type: AWS::ECS::TaskDefinition
          Properties: {TaskRoleArn: !Ref Role, ContainerDefinitions: [Secrets: [Name: STRIPE_KEY]]}
        Worker: {Type: AWS::ECS::Service, Properties: {TaskDefinition: !Ref Task, DesiredCount: 3}}
      """)
    #expect(templates.told == ["HW103 warning t.yaml:2", "HW202 guess t.yaml:5"])
    #expect(templates.design.contains("instances: 3"))
  }

  @Test func `connectors, OpenAPI, and a pipe that needs no node`() throws {
    let templates = try Templates(
      """
      Resources:
        Done: {Type: AWS::Kinesis::Stream}
        Desk:
          Type: AWS::Serverless::Function
          Connectors: {Out: {Properties: {Destination: {Id: Done}, Permissions: [Write]}}}
        Api:
          Type: AWS::Serverless::Api
          Properties:
            DefinitionBody:
              paths: {/a: {post: {x-amazon-apigateway-integration: {timeoutInMillis: 2000, uri: !Sub '${Desk.Arn}'}}}}
        Q: {Type: AWS::SQS::Queue}
        Pipe: {Type: AWS::Pipes::Pipe, Properties: {Source: !Ref Done, Target: !Ref Q}}
      """)
    #expect(templates.told == ["HW303 warning t.yaml:3"] && templates.design.contains("{publish: Done}  # guess"))
    #expect(templates.design.contains("from: [Done]") && !templates.design.contains("Pipe"))
  }

  @Test func `stacks of one overlay find each other's exports`() throws {
    let shop = "Resources: {Q: {Type: 'AWS::SQS::Queue'}}\nOutputs: {O: {Value: !Ref Q, Export: {Name: orders}}}"
    let depot = """
      Resources:
        Q: {Type: AWS::SQS::Queue}
        F: {Type: AWS::Lambda::Function}
        M:
          Type: AWS::Lambda::EventSourceMapping
          Properties: {FunctionName: !Ref F, EventSourceArn: !ImportValue orders}
      """
    let both = try Templates("from: [depot.yaml, shop.yaml]", and: ["shop.yaml": shop, "depot.yaml": depot])
    #expect(both.told == ["HW103 warning shop.yaml:1"] && both.design.contains("trigger: {shop-Q:"))
    #expect(try Templates(depot).notes("is not checked") == [6])
  }

  @Test(arguments: [("RETRY_POLICY_RETRY", "HW103"), ("RETRY_POLICY_DO_NOT_RETRY", "LOST")])
  func `a function of Google, named by a file without resources`(_ policy: String, _ code: String) throws {
    let function = """
      resource "google_pubsub_topic" "jobs" {}
      resource "google_cloudfunctions2_function" "f" {
        event_trigger {
          pubsub_topic = google_pubsub_topic.jobs.id
          retry_policy = "\(policy)"
        }
      }
      """
    let templates = try Templates("main.tf", in: ["main.tf": "terraform {\n}", "f.tf": function])
    #expect(templates.told == ["\(code) warning f.tf:3"] && templates.design.contains("max_runtime: 60s"))
  }

  @Test(arguments: [("false", "HW103 warning m.tf:1"), ("true", "HW104 warning m.tf:3")])
  func `well-known modules are read by their inputs`(_ parks: String, _ told: String) throws {
    let main = """
      module "jobs" {
        source = "terraform-aws-modules/sqs/aws"
        create_dlq = \(parks)
        visibility_timeout_seconds = 10
      }
      module "worker" {
        source = "terraform-aws-modules/lambda/aws"
        timeout = 20
        event_source_mapping = { a = { event_source_arn = module.jobs.queue_arn } }
      }
      module "other" { source = "somebody/sqs/aws" }
      """
    let templates = try Templates("m.tf", in: ["m.tf": main])
    #expect(templates.told == [told, "HW106 error m.tf:4"] && templates.loaded.omissions.map(\.span.line) == [11])
  }

  @Test func `of equal keys the last counts`() throws {
    let lines = [1, 2, 9].map { "\n      Timeout: \($0)" }.joined()
    let templates = try Templates("Resources:\n  F:\n    Type: AWS::Lambda::Function\n    Properties:" + lines)
    #expect(templates.design.contains("max_runtime: 9s") && templates.notes("same key") == [5, 6])
  }

  @Test(arguments: ["---\nfrom: a", "  name: n\n  from: a", "name: n\n'from': a", "{from: a}", "# c\r\nfrom : a"])
  func `an overlay is recognised in any style`(_ text: String) throws {
    #expect(try Templates(text, and: ["a": "Resources: {Q: {Type: 'AWS::SQS::Queue'}}"]).design.contains("Q:"))
  }

  @Test func `a retried call doubles what an overlay says of somebody outside`() throws {
    let machine = """
      StartAt: A
      States:
        A:
          Type: Task
          Resource: arn:aws:states:::http:invoke
          Parameters: {ApiEndpoint: 'https://till.example'}
          Retry: [ErrorEquals: [States.ALL]]
      """
    let overlay = "from: t.yaml\nnodes: {till: {do: [effect: ticket]}}"
    #expect(try Templates(machine, and: ["headway.yaml": overlay]).told == ["HW202 error t.yaml:7"])
  }

  @Test(arguments: [
    "sqs.eu-west-1.amazonaws.com", "queue.amazonaws.com", "eu-west-1.queue.amazonaws.com",
    "sqs-fips.us-east-1.amazonaws.com", "vpce-1.sqs.eu-west-1.vpce.amazonaws.com",
  ])
  func `queues of one host stay apart`(host: String) throws {
    let machine = """
      StartAt: A
      States:
        A:
          Type: Task
          Resource: arn:aws:states:::sqs:sendMessage
          Parameters: {QueueUrl: 'https://\(host)/123456789012/mails'}
          Next: B
        B:
          Type: Task
          Resource: arn:aws:states:::sqs:sendMessage
          Parameters: {QueueUrl: 'https://\(host)/123456789012/parcels'}
          Next: C
        C:
          Type: Task
          Resource: arn:aws:states:::http:invoke
          Parameters: {ApiEndpoint: 'https://billing.example/functions/v1/hello'}
          Next: D
        D:
          Type: Task
          Resource: arn:aws:states:::http:invoke
          Parameters: {ApiEndpoint: 'https://queue.eu-west-1.elb.amazonaws.com/v1/join'}
          End: true
      """
    let design = try Templates(machine).design
    #expect(["send: mails", "send: parcels", "call: billing", "call: queue"].allSatisfy(design.contains), "\(design)")
  }
}
