import GraphFile
import ProgressGraph
import Spans

/// The system that carries a message, as far as a span tells.
///
/// Kinesis and Event Hubs have no entry, because their products need a setting that no span shows.
enum TraceBroker: Equatable {
  /// A position in `entries`.
  case known(UInt8)
  case otherQueue, otherTopic, unknown

  private struct Entry {
    let system: SystemName
    let tracing: Tracing
    let attributes: [AttributeName]
  }

  private static let entries: [Entry] = SystemName.products.compactMap { system in
    let tracing = Tracing.of(system.name)
    guard !tracing.systems.isEmpty || !tracing.attributes.isEmpty else { return nil }
    return Entry(system: system, tracing: tracing, attributes: tracing.attributes.map(AttributeName.init))
  }
  private static let jmsQueue = AttributeName("jms.queue")

  init(_ span: RecordedSpan) {
    let (system, entries) = (span[.messagingSystem]?.string.lowercased() ?? "", Self.entries)
    let marked = entries.indices.filter { entries[$0].attributes.contains { span.value(of: $0) != nil } }
    // An entry with a mark follows the general one.
    let named = entries.lastIndex { entry in
      entry.tracing.systems.contains(system)
        && entry.tracing.destinationMark.map { span[.destination]?.string.contains($0) == true } ?? true
    }
    // A job library has no system of its own, and decides more than the broker below it.
    if let position = marked.first(where: { entries[$0].tracing.systems.isEmpty }) ?? named ?? marked.first {
      self = .known(UInt8(position))
    } else if system == "activemq" || system == "jms" || span.value(of: Self.jmsQueue) != nil {
      self = .otherQueue
    } else {
      self = span[.destinationKind]?.string == "queue" ? .otherQueue : .unknown
    }
  }

  var product: String? { entry?.system.name }
  var guess: String? { entry?.tracing.guess }
  var kind: ChannelKind { entry?.system.kind.flatMap(ChannelKind.init) ?? (self == .otherQueue ? .queue : .topic) }

  private var entry: Entry? { if case .known(let position) = self { Self.entries[Int(position)] } else { nil } }
}
