import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph

/// A suggested change to an infrastructure file, equivalent to one key in the overlay. Headway never applies it.
public struct TemplateSuggestion: Equatable, Sendable {
  /// The path of the infrastructure file to change, as shown to the user.
  public let file: String
  /// The line number of the property to change, or of the resource that lacks the property.
  public let line: Int
  public let resource: String
  /// The change as text: the resource property with its new value, or what the function's code must do.
  public let change: String

  static func all(for changes: [Change], in original: Draft) -> [TemplateSuggestion] {
    guard original.graph.isOnPlatform else { return [] }
    let (graph, sources) = (original.graph, original.loaded.decoded.sources)
    let isTerraform = original.loaded.decoded.isFromTerraform
    return changes.flatMap(\.operations).compactMap { operation in
      guard case .set(let part, let key, let value) = operation else { return nil }
      let resource: String
      let span: SourceSpan?
      var isAmazon = false
      switch part {
      case .path: return nil
      case .channel(let name):
        let id = graph.channel(named: name)
        (resource, span) = (name, id.map { sources.span(of: $0, key: key) })
        isAmazon = id.map { graph[$0].productFacts.isSQSQueue } == true
      case .reader(let name, let channel):
        (resource, span) = (name, graph.node(named: name).map { sources.span(of: $0, key: "trigger") })
        isAmazon = graph.channel(named: channel).map { graph[$0].productFacts.isSQSQueue } == true
      case .node(let name), .step(let name, _, _):
        (resource, span) = (name, graph.node(named: name).map { sources.span(of: $0) })
      }
      guard let span else { return nil }
      let (file, line) = sources.source.origin(ofLine: span.line)
      let text = value.text(isJSON: false)
      let property = isAmazon ? property(key, text, isTerraform: isTerraform) : nil
      return TemplateSuggestion(file: file, line: line, resource: resource, change: property ?? task(key, text))
    }
  }

  /// The CloudFormation or Terraform property that expresses a design key for an SQS queue or its event source mapping.
  private static func property(_ key: String, _ value: String, isTerraform: Bool) -> String? {
    let seconds = (try? TypedDuration(value).length).map { String($0.microseconds / 1_000_000) } ?? value
    let names: (cloudFormation: String, terraform: String)? =
      switch key {
      case "lease": ("VisibilityTimeout: \(seconds)", "visibility_timeout_seconds = \(seconds)")
      case "retention": ("MessageRetentionPeriod: \(seconds)", "message_retention_seconds = \(seconds)")
      case "fifo": ("FifoQueue: true", "fifo_queue = true")
      case "max_deliveries": ("maxReceiveCount: \(value)", "maxReceiveCount = \(value)")
      case "partial":
        ("FunctionResponseTypes: [ReportBatchItemFailures]", "function_response_types = [\"ReportBatchItemFailures\"]")
      case "dlq":
        (
          "RedrivePolicy: {deadLetterTargetArn: ARN, maxReceiveCount: 5}",
          "redrive_policy = jsonencode({deadLetterTargetArn = ARN, maxReceiveCount = 5})"
        )
      default: nil
      }
    return names.map {
      "`\(isTerraform ? $0.terraform : $0.cloudFormation)`" + (key == "dlq" ? ", with a new queue" : "")
    }
  }

  private static func task(_ key: String, _ value: String) -> String {
    switch key {
    case "key": "let its code pass `\(value)` as an idempotency key"
    case "work": "let its code recognise a request that it has seen"
    case "version": "let its code write only what is newer than what is stored"
    case "dlq": "give it a dead-letter queue, or a destination for failures"
    case "redrive": "add an alarm on its dead letters"
    case "max_runtime": "set its timeout to \(value)"
    default: "set what stands for `\(key): \(value)`"
    }
  }
}

extension RemedyKind {
  /// True if this remedy needs only a change to an existing cloud resource's properties or code, and no new resource.
  var fitsTemplates: Bool { scope == .setting || self == .idempotent }
}
