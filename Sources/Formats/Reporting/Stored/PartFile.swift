public import Checking
public import Documents
import LabEngine
import Primitives
public import Results
import Text
import Tracing

/// What was asked of a check that several programs share. All of them must have been asked the same.
public struct CheckOrder: Equatable, Codable, Sendable {
  public var engine = RunFile.engineVersion
  public var seed: UInt64
  public var logs: LogChoice
  public var faults: Int
  public var seeds: Int
  public var isExhaustive: Bool
  public var triesEveryFault: Bool
  public var depth: SearchDepth
  public var failOn: Severity
  /// `HW103=off`, as on the command line.
  public var rules: [String]
  public var baseline: Baseline?
  /// As they are to be printed, in the order of the report.
  public var designs: [String]
  /// These two are nil rather than false or empty, as in the parts of earlier versions.
  public var isStrict: Bool?
  public var skipped: [SkippedInput]?

  public init(_ options: CheckOptions, failOn: Severity, rules: [String], baseline: Baseline?, designs: [String]) {
    seed = options.run.seed
    logs = options.run.logs
    faults = options.faults
    seeds = options.seeds
    isExhaustive = options.isExhaustive
    triesEveryFault = options.mostActions == .max
    depth = options.depth
    self.failOn = failOn
    self.rules = rules
    self.baseline = baseline
    self.designs = designs
  }

  /// Without the rules: whoever judged a design by them has done it.
  public var options: CheckOptions {
    var options = CheckOptions(
      run: RunOptions(seed: seed, logs: logs), faults: faults, seeds: seeds, isExhaustive: isExhaustive)
    options.depth = depth
    if triesEveryFault { options.mostActions = .max }
    return options
  }

  /// The first thing in which another order is not the same, in words; nil where there is none.
  func difference(from other: CheckOrder) -> String? {
    let answers: [(String, String, String)] = [
      ("version", engine, other.engine), ("--seed", "\(seed)", "\(other.seed)"),
      ("--logs", logs.rawValue, other.logs.rawValue), ("--faults", "\(faults)", "\(other.faults)"),
      ("--seeds", "\(seeds)", "\(other.seeds)"), ("--exhaustive", "\(isExhaustive)", "\(other.isExhaustive)"),
      ("--every-fault", "\(triesEveryFault)", "\(other.triesEveryFault)"),
      ("--depth", depth.rawValue, other.depth.rawValue),
      ("--fail-on", failOn.rawValue, other.failOn.rawValue),
      ("--strict", "\(isStrict == true)", "\(other.isStrict == true)"),
      ("--rule", rules.joined(separator: " "), other.rules.joined(separator: " ")),
    ]
    if let answer = answers.first(where: { $0.1 != $0.2 }) { return "\(answer.0) is `\(answer.1)`, not `\(answer.2)`" }
    if designs != other.designs || skipped != other.skipped { return "it is about other designs" }
    return baseline == other.baseline ? nil : "it was made with another baseline"
  }
}

/// What one program found about one design, with the text that it read.
public struct PartDesign: Equatable, Codable, Sendable {
  /// Nil where the file could not be read, or was not yet.
  public var text: String?
  /// True if git ignores the graph file or overlay, and else nil. `merge` may run without the repository.
  public var isIgnored: Bool?
  public var part: GraphPart

  public init(text: String?, isIgnored: Bool, part: GraphPart) {
    self.text = text
    self.isIgnored = isIgnored ? true : nil
    self.part = part
  }

  /// Replaces infrastructure files by their model, and removes the lines quoted from them: one may be a whole file.
  fileprivate func withoutInfrastructureText() throws -> PartDesign {
    guard let bytes = text.map({ Array($0.utf8) }), !Lab.files(inBundle: bytes).isEmpty else { return self }
    // Spans occur in many types. Clearing them in the encoded form cannot miss one.
    func cleared(_ item: Item) -> Item {
      var result = item
      if let elements = item.elements { result.content = .list(elements.map(cleared)) }
      guard var pairs = item.pairs else { return result }
      for (index, pair) in pairs.enumerated() {
        let isQuote = pair.name == "text" && item["endColumn"] != nil
        pairs[index].value.content = isQuote ? .scalar("", isPlain: false) : cleared(pair.value).content
      }
      result.content = .map(pairs)
      return result
    }
    let loaded = Lab.load(bytes, file: "")
    // The merge needs the lines of a design's shared files.
    guard loaded.includes.isEmpty else { return self }
    return PartDesign(
      text: loaded.graph == nil ? nil : loaded.storedText, isIgnored: isIgnored == true,
      part: try JSONDecoding.read(GraphPart.self, from: cleared(JSONReader.read(JSONEncoding.bytes(of: part)))))
  }
}

/// What one of several programs found, as a file for `headway merge`: JSON with a line for each design, so that whoever
/// joins large ones never holds more than one design of each. The last line has a hash of all before it: half a file,
/// or a changed one, is none.
public struct PartFile: Sendable {
  private struct Head: Codable {
    var schema: String
    var number: Int
    var count: Int
    var isComplete: Bool
    var order: CheckOrder
  }
  private let head: Head
  private let bytes: [UInt8]
  /// Of the designs, in the order of the report.
  private let lines: [Range<Int>]
  /// As it is to be printed.
  public let name: String

  /// Larger ones are refused unread.
  public static let sizeLimit = 2 << 30
  private static let schema = "headway.part/1"

  public var number: Int { head.number }
  public var count: Int { head.count }
  /// False where the program was stopped before its end.
  public var isComplete: Bool { head.isComplete }
  public var order: CheckOrder { head.order }

  // MARK: Writing

  public static func bytes(
    of designs: [PartDesign], _ number: Int, of count: Int, _ order: CheckOrder, isComplete: Bool
  ) throws -> [UInt8] {
    let head = Head(schema: schema, number: number, count: count, isComplete: isComplete, order: order)
    var bytes = Array("{\"part\":".utf8)
    bytes += try JSONEncoding.bytes(of: head)
    bytes += ",\"designs\":[".utf8
    for (position, design) in designs.enumerated() {
      bytes += (position == 0 ? "\n" : ",\n").utf8
      bytes += try JSONEncoding.bytes(of: design.withoutInfrastructureText())
    }
    bytes += "\n".utf8
    bytes += "],\"hash\":\"\(hash(of: bytes[...]))\"}\n".utf8
    return bytes
  }

  // MARK: Reading

  public init(_ bytes: [UInt8], name: String) throws(JSONError) {
    (lines, head) = try Self.frame(of: bytes)
    self.bytes = bytes
    self.name = name
  }

  /// - Parameter position: in `order.designs`.
  public func design(at position: Int) throws(JSONError) -> PartDesign {
    do {
      return try JSONDecoding.read(PartDesign.self, from: JSONReader.read(Array(bytes[lines[position]])))
    } catch {
      // The hash is right, so the part is as it was written, by a build with the same version number.
      let message = "another version of headway made it (\(error.message))"
      throw JSONError(line: position + 2, column: error.column, message: message)
    }
  }

  private static func frame(of bytes: [UInt8]) throws(JSONError) -> ([Range<Int>], Head) {
    var lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map(\.indices)
    guard lines.count >= 3, lines.last?.isEmpty == true else {
      throw JSONError(message: "it is not a part file, or it is truncated")
    }
    lines.removeLast()
    let last = lines.removeLast()
    let end = "],\"hash\":\"\(hash(of: bytes[..<last.lowerBound]))\"}"
    guard bytes[last].elementsEqual(end.utf8) else {
      throw JSONError(line: lines.count + 1, message: "the file is damaged or was edited")
    }
    let first = bytes[lines.removeFirst()]
    let opening = "{\"part\":".utf8.count
    let closing = ",\"designs\":[".utf8.count
    guard first.count > opening + closing else { throw JSONError(message: "it is not a part file") }
    let document = try JSONReader.read(Array(first.dropFirst(opening).dropLast(closing)))
    guard document["schema"]?.text == schema else { throw JSONError(message: "this version reads '\(schema)' only") }
    // What is in a part is read as this version writes it.
    let engine = document["order"]?["engine"]?.text ?? "unknown"
    guard engine == RunFile.engineVersion else {
      let made = "another version of headway made it (\(printable(clipped(engine), .unicode)))"
      throw JSONError(message: "\(made); this is \(RunFile.engineVersion)")
    }
    let head = try JSONDecoding.read(Head.self, from: document)
    guard (1...10_000).contains(head.count), (1...head.count).contains(head.number),
      (0...2).contains(head.order.faults), head.order.seeds >= 0, lines.count == head.order.designs.count
    else {
      throw JSONError(message: "its numbers contradict each other")
    }
    // All but the last end in a comma.
    return (lines.map { bytes[$0].last == UInt8(ascii: ",") ? $0.dropLast() : $0 }, head)
  }

  private static func hash(of bytes: ArraySlice<UInt8>) -> String {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: String(decoding: bytes, as: UTF8.self))
    return hexadecimal(fingerprinter.value)
  }
}
