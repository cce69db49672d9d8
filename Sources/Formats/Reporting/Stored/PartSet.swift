import Checking
public import LabEngine
public import Results
import Text

/// All parts of one check: each once, and asked the same.
public struct PartSet: Sendable {
  /// Why parts do not make a whole.
  public struct Incoherent: Error, Equatable {
    public var message: String
  }
  /// In the order of their numbers.
  private let parts: [PartFile]
  public let order: CheckOrder

  public init(_ files: [PartFile]) throws(Incoherent) {
    guard let first = files.first else { throw Incoherent(message: "there is no part") }
    var places: [PartFile?] = Array(repeating: nil, count: first.count)
    for file in files {
      guard file.count == first.count else {
        throw Incoherent(
          message: "'\(file.name)' is one of \(file.count) parts, '\(first.name)' one of \(first.count)")
      }
      if let difference = file.order.difference(from: first.order) {
        throw Incoherent(message: "'\(file.name)' belongs to a different check than '\(first.name)': \(difference)")
      }
      if let twin = places[file.number - 1] {
        let which = "part \(file.number) of \(file.count)"
        throw Incoherent(message: "'\(twin.name)' and '\(file.name)' are both \(which)")
      }
      places[file.number - 1] = file
    }
    let missing = places.indices.filter { places[$0] == nil }.map { "\($0 + 1)" }
    guard missing.isEmpty else {
      let what = missing.count == 1 ? "part \(missing[0]) of \(first.count) is" : "parts \(enumerated(missing)) are"
      throw Incoherent(message: "\(what) missing: the check is incomplete")
    }
    parts = places.compactMap { $0 }
    order = first.order
  }

  /// False where one of them was stopped before its end.
  public var isComplete: Bool { parts.allSatisfy(\.isComplete) }

  /// The position in `order.designs` of the first design that had exactly this text.
  public func position(ofText text: [UInt8]) throws -> Int? {
    try order.designs.indices.first { position in
      try parts.contains { try $0.design(at: position).text?.utf8.elementsEqual(text) == true }
    }
  }

  /// What all of them found about one design; nil where none of them came to it.
  ///
  /// - Parameter position: in `order.designs`.
  public func design(at position: Int) throws -> (report: GraphReport, loaded: LoadedGraph?)? {
    let designs = try parts.map { try $0.design(at: position) }
    let begun = designs.indices.filter { designs[$0].part != .notBegun }
    guard let first = begun.first else { return nil }
    let name = order.designs[position]
    if let other = begun.first(where: { designs[$0].text != designs[first].text }) {
      throw Incoherent(
        message: "\(name) has different contents in '\(parts[other].name)' and '\(parts[first].name)'")
    }
    guard let text = designs[first].text else {
      return designs.compactMap(\.part.rest).first.map { ($0, nil) }
    }
    var loaded = Lab.load(Array(text.utf8), file: name)
    if designs.contains(where: { $0.isIgnored == true }) { loaded = loaded.quoting(except: Set(loaded.partNames)) }
    loaded = loaded.located(as: designs.compactMap(\.part.rest).first)
    return (Lab.join(designs.map(\.part), of: loaded, order.options), loaded)
  }
}
