import Checking
import Glibc
import LabEngine
import Primitives

/// `lint --confirm`: writes the locks of some designs and their shared files, all or none.
struct Confirmation {
  /// By their absolute paths; no bytes for a file without citations.
  private var locks: [(path: String, bytes: [UInt8]?)] = []
  private var places: [String] = []
  /// False if a design has an error, or cites what is gone. The report then says so.
  private var isPossible = true

  init(of designs: [GraphPaths.Resolved]) {
    for path in designs {
      guard case .text(let bytes, let file) = GraphInput.read(path) else {
        isPossible = false
        continue
      }
      let design = ProjectDesign(GraphInput.load(bytes, file: file, from: path), at: path.path)
      let project = Project(around: path.path)
      isPossible = isPossible && design.loaded.graph != nil && design.drift.canBeConfirmed
      locks += design.drift.locks.compactMap { lock in
        project.resolve(lock.name, from: project.folder).map { ($0, lock.bytes) }
      }
      places += design.drift.unconfirmedPlaces
    }
  }

  func write(isSilent: Bool, sparing files: TakenFiles) throws(CommandFailure) {
    func tell(_ message: String) { if !isSilent { Console.message(message) } }
    guard isPossible, Interruption.signal == nil else { return tell("note: nothing was confirmed") }
    for lock in locks where lock.bytes != nil { try files.spare(lock.path) }
    for place in places.withoutRepeats { tell("confirmed \(Notes.oneLine(place))") }
    var isUnchanged = true
    for lock in locks.grouped(by: \.path).map({ $0[0] }) {
      let old = try? InputFile.read(lock.path, limit: GraphInput.sizeLimit)
      // Without citations, a file of that name may be another tool's.
      guard old != lock.bytes, lock.bytes != nil || old.map(CodeDrift.isLock) == true else { continue }
      try Self.replace(lock.path, by: lock.bytes)
      tell("\(lock.bytes == nil ? "removed" : "wrote") \(GraphPaths.relative(lock.path))")
      isUnchanged = false
    }
    if isUnchanged {
      tell(locks.contains { $0.bytes != nil } ? "the locks are up to date" : "no design has a `source`")
    }
  }

  private static func replace(_ path: String, by bytes: [UInt8]?) throws(CommandFailure) {
    guard let bytes else {
      guard unlink(path) == 0 else { throw .cannot("cannot remove '\(GraphPaths.relative(path))'") }
      return
    }
    do { try OutputFile(path).write(bytes) } catch { throw .cannot(error.message) }
  }
}
