import Documents
import Infrastructure

/// The editable text of a design and its shared files. An edit goes to the file that has its key.
///
/// Paths are those of the merged design, in which a handler is a list of steps even if it has a `source`.
struct DesignText: Sendable {
  /// The design's own comes first.
  private var files: [YamlText]
  /// Of the files in their bundle; empty without shared files.
  private let names: [String]
  /// The file that takes a new node or channel.
  private var home = 0

  /// Precondition: the bytes are valid UTF-8.
  init(_ bytes: [UInt8]) throws(NoPlace) {
    let bundle = Infrastructure.unbundle(bytes)
    names = bundle?.map(\.name) ?? []
    files = try (bundle?.map(\.bytes) ?? [bytes]).map(YamlText.init)
  }

  /// Nil for a design with shared files.
  var onlyFile: YamlText? { names.isEmpty ? files[0] : nil }
  var bytes: [UInt8] { onlyFile?.bytes ?? Infrastructure.bundle(zip(names, files).map { ($0, $1.bytes) }) }
  var key: YamlText.Key { YamlText.Key(bytes: bytes) }

  subscript(path: [String]) -> Item? {
    let (file, path) = locate(path, entersHandler: true)
    return files[file][path]
  }

  /// The entries of a section such as `nodes` in all files.
  func entries(of section: String) -> [Pair] { files.flatMap { $0[[section]]?.pairs ?? [] } }

  func sharedAnchors(changedSince earlier: DesignText) -> [String] {
    zip(files, earlier.files).flatMap { $0.sharedAnchors(changedSince: $1) }
  }

  // MARK: Spots

  var spots: [YamlText.Spot] {
    files.indices.flatMap { file in
      // The positions under `allow` are those of the design's own list.
      files[file].spots.filter { file == 0 || $0.path.first != "allow" }.compactMap { merged($0, in: file) }
    }
  }

  /// - Parameter places: each with the position of its file.
  func spots(at places: [(file: Int, place: Place)]) -> [YamlText.Spot] {
    places.flatMap { file, place in files[file].spots(at: [place]).compactMap { merged($0, in: file) } }
  }

  private func merged(_ spot: YamlText.Spot, in file: Int) -> YamlText.Spot? {
    guard spot.path.count > 4, hasCitedHandler(at: spot.path, in: file) else { return spot }
    guard spot.path.count > 5, spot.path[4] == "do" else { return nil }
    var spot = spot
    spot.path.remove(at: 4)
    return spot
  }

  // MARK: Edits

  /// Puts new parts beside the first shared one of these, since all designs that include it will need them.
  mutating func placeNewParts(beside paths: [[String]]) {
    home = 0
    home = paths.map { locate($0).file }.first { $0 > 0 } ?? 0
  }

  mutating func set(_ path: [String], to value: YamlValue) throws(NoPlace) {
    let (file, path) = locate(path, entersHandler: true)
    try files[file].set(path, to: value)
  }

  mutating func append(_ value: YamlValue, to path: [String]) throws(NoPlace) {
    let (file, path) = locate(path, entersHandler: true)
    try files[file].append(value, to: path)
  }

  mutating func annotate(_ path: [String], under heading: String, _ note: String) throws(NoPlace) {
    let (file, path) = locate(path)
    try files[file].annotate(path, under: heading, note)
  }

  mutating func remove(_ path: [String]) throws(NoPlace) {
    let (file, path) = locate(path)
    try files[file].remove(path)
  }

  mutating func rename(_ path: [String], to name: String) throws(NoPlace) {
    let (file, path) = locate(path)
    try files[file].rename(path, to: name)
  }

  mutating func nest(_ path: [String], under key: String) throws(NoPlace) {
    let (file, path) = locate(path)
    try files[file].nest(path, under: key)
  }

  mutating func insert(_ value: YamlValue, behind target: [String]) throws(NoPlace) {
    let (file, target) = locate(target)
    try files[file].insert(value, behind: target)
  }

  mutating func group(_ first: [String], through last: [String], under key: String) throws(NoPlace) {
    let (file, first, last) = try locate(first, and: last)
    try files[file].group(first, through: last, under: key)
  }

  mutating func move(_ path: [String], behind target: [String]) throws(NoPlace) {
    let (file, path, target) = try locate(path, and: target)
    try files[file].move(path, behind: target)
  }

  mutating func extract(
    _ first: [String], through last: [String], to destination: [String], after entries: [YamlValue.Entry],
    leaving remainder: YamlValue.Entry
  ) throws(NoPlace) {
    let (file, first, last) = try locate(first, and: last)
    try files[file].extract(first, through: last, to: destination, after: entries, leaving: remainder)
  }

  // MARK: Paths

  /// - Parameter entersHandler: true if the path of a handler stands for its steps, and not for its entry.
  private func locate(_ path: [String], entersHandler: Bool = false) -> (file: Int, path: [String]) {
    let file = file(with: path)
    guard path.count >= (entersHandler ? 4 : 5), hasCitedHandler(at: path, in: file) else { return (file, path) }
    return (file, path.prefix(4) + ["do"] + path.dropFirst(4))
  }

  private func locate(_ one: [String], and other: [String]) throws(NoPlace) -> (Int, [String], [String]) {
    let (one, other) = (locate(one), locate(other))
    guard one.file == other.file else { throw NoPlace() }
    return (one.file, one.path, other.path)
  }

  /// The design's key replaces a shared one. A new key goes to the file that declares its part.
  private func file(with path: [String]) -> Int {
    guard files.count > 1, path.count > 1, SharedFiles.sections.contains(path[0]) else { return 0 }
    let owners = files.indices.filter { files[$0][Array(path.prefix(2))] != nil }
    guard let declaring = owners.last else { return home }
    guard path.count > 2 else { return declaring }
    let isHandler = path.count > 3 && path[2] == "handlers"
    let holder = owners.first { files[$0][Array(path.prefix(isHandler ? 4 : 3))] != nil }
    return holder ?? (isHandler && owners.contains(home) ? home : declaring)
  }

  private func hasCitedHandler(at path: [String], in file: Int) -> Bool {
    path[0] == "nodes" && path[2] == "handlers" && files[file][Array(path.prefix(4))]?.pairs != nil
  }
}
