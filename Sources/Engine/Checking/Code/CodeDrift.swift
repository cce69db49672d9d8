import CodePlaces
public import DesignRules
import Documents
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
public import Results
import Text

/// The code that a design cites, compared with the locks that record when somebody last confirmed it.
public struct CodeDrift: Sendable {
  /// What came of reading a file of the project.
  public enum Content: Sendable {
    case bytes([UInt8])
    case missing, outsideProject
    case unreadable(reason: String)
  }

  /// A file, with its path as it is to be printed.
  public typealias Reading = (file: String, content: Content)

  struct Place: Sendable {
    let citation: Citation
    /// In the design or a shared file.
    let span: SourceSpan
    /// The path of that file, from the design's folder.
    let citingFile: String
    /// The cited file, as it is to be printed; nil if there is none.
    var file: String?
    var lookup = CodeLookup.gone
    var state = CitedSource.State.gone
  }

  /// Indexed like the design's citations.
  private(set) var places: [Place] = []
  /// Paths and locks that cannot be used. With one of these, nothing is compared.
  private var mistakes: [Diagnostic] = []
  /// The design's own file and its shared files, from its folder.
  private var files: [String] = []
  var dependences: [Dependence] = []

  /// - Parameters:
  ///   - readCode: takes a path from the project's folder.
  ///   - readLock: takes the path of the design's own or a shared file, from the design's folder.
  public init(of loaded: LoadedGraph, readCode: (String) -> Reading, readLock: (String) -> Reading) {
    guard loaded.graph != nil, !loaded.isImported else { return }
    let source = loaded.decoded.source
    let ownName = loaded.file.pieces("/").last ?? ""
    files = loaded.partNames.map { $0.isEmpty ? ownName : $0 }
    var lines = QuotedLines(source: source)
    places = source.citations.all.map { citation in
      let name = source.part(withLine: citation.item.line)?.name ?? ownName
      return Place(
        citation: citation, span: lines.span(source.span(of: citation.item)), citingFile: name)
    }
    for positions in Array(places.indices).grouped(by: { places[$0].citation.path }) {
      locate(positions, in: readCode(places[positions[0]].citation.path))
    }
    for positions in Array(places.indices).grouped(by: { places[$0].citingFile }) {
      compare(positions, with: readLock(places[positions[0]].citingFile))
    }
  }

  /// The design, with the places in the code that its findings and stories then have.
  public func located(_ loaded: LoadedGraph) -> LoadedGraph { loaded.citing(places.map(\.location)) }

  public func add(to report: inout GraphReport, _ rules: RuleOptions) {
    report.diagnostics += mistakes
    guard mistakes.isEmpty, !places.isEmpty else { return }
    report.sources = places.map {
      CitedSource(source: $0.citation.item.text ?? "", span: $0.span, location: $0.location, state: $0.state)
    }
    report.findings += findings.compactMap { finding in
      let grade: Grade = finding.severity == .error ? .error : .warning
      guard let graded = rules.regraded(Finding("", "", at: .path([]), code: finding.code, grade: grade)) else {
        return nil
      }
      var finding = finding
      finding.severity = graded.grade == .error ? .error : .warning
      return finding
    }
    // The whole check may have found what the short search before the trials has missed.
    let broken = report.expectations.filter(\.isBroken).map(\.name)
    let shown = dependences.filter { !$0.breaks.contains(where: broken.contains) }
    if !shown.isEmpty { report.dependences = shown }
  }

  // MARK: Confirming

  /// False if a place is gone or a file cannot be used.
  public var canBeConfirmed: Bool { mistakes.isEmpty && !places.contains { $0.state == .gone } }

  /// The lock of one file of the design, for the code as it is now.
  public struct Lock: Sendable {
    /// The file that has the citations, from the design's folder.
    public let citingFile: String
    /// Nil for a file without citations.
    public let bytes: [UInt8]?
    /// Each new or changed place with its lines, so that a person can see whether it is the one that was meant.
    public let news: [String]
  }

  public var locks: [Lock] {
    files.map { name in
      let own = places.filter { $0.citingFile == name }
      let entries = own.compactMap { place in place.found.map { (place.citation.watchedPlace, $0.fingerprint) } }
      let file = LockFile(fingerprints: Dictionary(entries) { first, _ in first })
      return Lock(
        citingFile: name, bytes: entries.isEmpty ? nil : file.bytes,
        news: own.filter { $0.state != .confirmed }.compactMap(\.watchedLines).withoutRepeats)
    }
  }

  public static func isLock(_ bytes: [UInt8]) -> Bool { (try? LockFile(bytes: bytes)) != nil }

  // MARK: Reading

  private mutating func locate(_ positions: [Int], in reading: Reading) {
    guard let bytes = bytes(of: reading, named: places[positions[0]].citation.path, citedAt: positions) else { return }
    let code = CodeFile(path: places[positions[0]].citation.path, bytes: bytes)
    for position in positions {
      let citation = places[position].citation
      places[position].file = reading.file
      places[position].lookup = code.locate(symbol: citation.symbol, text: citation.text)
    }
  }

  private mutating func compare(_ positions: [Int], with reading: Reading) {
    var lock = LockFile(fingerprints: [:])
    if let bytes = bytes(of: reading, named: reading.file, citedAt: [positions[0]]) {
      do {
        lock = try LockFile(bytes: bytes)
      } catch {
        let hint = "restore it; or remove it, compare the design with the code, and run `headway lint --confirm`"
        let message = "`\(reading.file)` does not begin with `\(LockFile.format)`"
        let code: DiagnosticCode = error == .foreign ? .unreadableFile : .unknownVersion
        mistakes.append(Diagnostic(code: code, message: message, hint: hint, span: places[positions[0]].span))
      }
    }
    for position in positions {
      guard let found = places[position].found else { continue }
      let known = lock[places[position].citation.watchedPlace]
      places[position].state = known == nil ? .unconfirmed : known == found.fingerprint ? .confirmed : .changed
    }
  }

  private mutating func bytes(of reading: Reading, named path: String, citedAt positions: [Int]) -> [UInt8]? {
    func refuse(_ code: DiagnosticCode, _ message: String, hint: String) -> [UInt8]? {
      mistakes += positions.map { Diagnostic(code: code, message: message, hint: hint, span: places[$0].span) }
      return nil
    }
    let name = "`\(shortened(path))`"
    switch reading.content {
    case .bytes(let bytes) where bytes.count <= TextGuard.maximumBytes: return bytes
    case .bytes:
      let message = "\(name) is too large: the limit is \(TextGuard.maximumBytes >> 20) MiB"
      return refuse(.tooLarge, message, hint: "cite the file from which it is generated")
    case .missing: return nil
    case .outsideProject:
      return refuse(
        .outsideProject, "\(name) leads out of the project",
        hint: "paths start at the nearest folder with `headway.toml` or `.git`, and stay below it")
    case .unreadable(let reason):
      return refuse(.unreadableFile, "cannot read \(name): \(reason)", hint: "only regular files are read")
    }
  }
}

extension CodeDrift.Place {
  var found: CodePlace? { if case .found(let place) = lookup { place } else { nil } }

  /// Such as `billing/fares.py:14-23 (charge_fare)`.
  fileprivate var watchedLines: String? {
    guard let found, let file else { return nil }
    let lines = found.lines.map { $0.count == 1 ? "\($0.lowerBound)" : "\($0.lowerBound)-\($0.upperBound)" }
    return "\(file):\(lines.prefix(8).joined(separator: ","))" + (citation.symbol.map { " (\(shortened($0)))" } ?? "")
  }

  /// Where a finding about the design goes.
  var location: CodeLocation? { found.flatMap { location(of: $0.position) } }

  func location(of position: CodePosition) -> CodeLocation? {
    file.map {
      CodeLocation(
        file: $0, line: position.line, column: position.column, endColumn: position.endColumn, symbol: citation.symbol)
    }
  }
}

extension LoadedGraph {
  /// The design with the places in the code that a shard has found, since a merge reads no code.
  package func located(as report: GraphReport?) -> LoadedGraph { citing(report?.sources?.map(\.location) ?? []) }
}
