import Checking
import Glibc
import LabEngine
import Primitives

/// `lint --confirm`: writes the locks of some designs and their shared files, all or none.
struct Confirmation {
  /// By their absolute paths.
  private var locks: [(path: String, lock: CodeDrift.Lock)] = []
  /// False if a design has an error, or cites what is gone. The report then says so.
  private var isPossible = true

  /// A shared file among the arguments has only its own lock written, and not those of its designs.
  init(of arguments: [String]) {
    let shared = arguments.filter(SharedFileUsers.isShared)
    for design in DesignSearch(arguments.filter { !shared.contains($0) }).designs { add(design) { _ in true } }
    for file in shared {
      let own = Project.lockPath(of: file)
      for design in DesignSearch([file]).designs { add(design) { $0 == own } }
    }
  }

  private mutating func add(_ path: GraphPaths.Resolved, where isWanted: (String) -> Bool) {
    guard case .text(let bytes, let file) = GraphInput.read(path) else {
      isPossible = false
      return
    }
    let design = ProjectDesign(GraphInput.load(bytes, file: file, from: path), at: path.path)
    let project = Project(around: path.path)
    isPossible = isPossible && design.loaded.graph != nil && design.drift.canBeConfirmed
    for lock in design.drift.locks {
      let path = Project.lockPath(of: project.folder + lock.citingFile)
      guard isWanted(path), let real = project.resolve(GraphPaths.name(of: path), from: GraphPaths.folder(of: path))
      else {
        continue
      }
      locks.append((real, lock))
    }
  }

  func write(isSilent: Bool, sparing files: TakenFiles) throws(CommandFailure) {
    func tell(_ message: String) { if !isSilent { Console.message(message) } }
    guard isPossible, Interruption.signal == nil else { return tell("note: nothing was confirmed") }
    for (path, lock) in locks where lock.bytes != nil { try files.spare(path) }
    var isUnchanged = true
    for (path, lock) in locks.grouped(by: \.path).map({ $0[0] }) {
      let old = try? InputFile.read(path, limit: GraphInput.sizeLimit)
      // Without citations, a file of that name may be another tool's.
      guard old != lock.bytes, lock.bytes != nil || old.map(CodeDrift.isLock) == true else { continue }
      try Self.replace(path, by: lock.bytes)
      for place in lock.news { tell("confirmed \(Notes.oneLine(place))") }
      tell("\(lock.bytes == nil ? "removed" : "wrote") \(GraphPaths.relative(path))")
      isUnchanged = false
    }
    let hasCitations = locks.contains { $0.lock.bytes != nil }
    if isUnchanged { tell(hasCitations ? "the locks are up to date" : "no design has a `source`") }
  }

  private static func replace(_ path: String, by bytes: [UInt8]?) throws(CommandFailure) {
    guard let bytes else {
      guard unlink(path) == 0 else { throw .cannot("cannot remove '\(GraphPaths.relative(path))'") }
      return
    }
    do { try OutputFile(path).write(bytes) } catch { throw .cannot(error.message) }
  }
}
