import GraphFile
public import Primitives
public import ProgressGraph

/// A load that belongs to no one graph: its fields by name, because identifiers are positions in a graph.
public struct NamedLoad: Equatable, Sendable {
  public var count: Int
  public var every: SimDuration
  public var same: [String]
  /// The names of its entry points; empty for the default start.
  public var starts: [String] = []
  public private(set) var shape: Load.Shape?

  public init(count: Int, every: SimDuration, same: [String] = []) {
    self.count = count
    self.every = every
    self.same = same
  }

  public init(_ load: Load, in graph: Graph) {
    self.init(count: load.count, every: load.every, same: load.same.map { graph[$0] })
    starts = graph.names(ofStarts: load.starts)
    shape = load.shape
  }

  /// Nil for a text that is no load.
  public init?(written text: String, same: [String]) {
    guard let load = try? GraphReader.decodeLoad(text).get() else { return nil }
    self.init(count: load.count, every: load.every, same: same)
    shape = load.shape
  }

  /// As a file says it; nil where `count` and `every` say all.
  public var writtenShape: String? { shape.map { Load($0).written } }

  public static let single = NamedLoad(count: 1, every: .zero)

  /// The load for this graph. A field that it does not have decides nothing in it.
  public func load(in graph: Graph) -> Load {
    let fields = same.compactMap { name in graph.names.firstIndex(of: name).map { NameID($0) } }
    let load = shape.map { Load($0, same: fields) } ?? Load(count: count, every: every, same: fields)
    return load.starting(at: graph.starts(named: starts)) ?? load
  }
}

extension Load {
  /// As a file says it, without `same`. It reads back as the same load.
  public var written: String {
    switch shape {
    case nil:
      guard every > .zero else { return "\(count)" }
      guard count > 2, 1_000_000 % every.microseconds == 0 || count > 100_000 else {
        return "{count: \(count), every: \(every.exact)}"
      }
      return "\(Rate(perHour: Int(3_600_000_000 / every.microseconds)).written) for \((end - .start).exact)"
    case .open(let parts):
      let words = parts.map { part in
        let ramp = part.to == part.from ? "" : "..\(part.to.written)"
        return "\(part.isPoisson ? "~" : "")\(part.from.written)\(ramp) for \(part.length.exact)"
      }
      return words.count == 1 ? words[0] : "[\(words.joined(separator: ", "))]"
    case .closed(let users, let think, let length):
      return "{users: \(users), think: \(think.exact), for: \(length.exact)}"
    }
  }
}
