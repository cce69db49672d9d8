import Checking
import Infrastructure
import LabEngine
import Primitives

/// A design with the code that it cites, as `check`, `lint` and the server read it.
struct ProjectDesign: Sendable {
  /// Its spans have their places in the code.
  let loaded: LoadedGraph
  var drift: CodeDrift
  /// The absolute paths of all that was read or looked for: its own, shared, cited and lock files.
  let files: [String]

  init(_ loaded: LoadedGraph, at path: String, buffers: [String: [UInt8]] = [:]) {
    let project = Project(around: path, buffers: buffers)
    let own = loaded.isImported ? [] : Lab.contents(inBundle: Array(loaded.text.utf8)).prefix(1)
    var files = ([GraphPaths.name(of: path)] + own.flatMap(SharedFiles.included)).compactMap {
      project.resolve($0, from: project.folder)
    }
    func read(_ path: String, from start: String) -> CodeDrift.Reading {
      // A link can get another target.
      if let real = project.resolve(path, from: start) { files += [real, GraphPaths.absolute(start + path)] }
      return (GraphPaths.relative(start + path), project.read(path, from: start))
    }
    drift = CodeDrift(of: loaded) {
      read($0, from: project.root)
    } readLock: {
      let lock = Project.lockPath(of: project.folder + $0)
      return read(GraphPaths.name(of: lock), from: GraphPaths.folder(of: lock))
    }
    self.loaded = drift.located(loaded)
    self.files = files.withoutRepeats
  }

  /// Reads a graph file; nil if that cannot be read.
  ///
  /// - Parameter buffers: the unsaved texts of an editor, by their absolute paths without symbolic links.
  init?(at path: String, buffers: [String: [UInt8]] = [:]) {
    let buffer = buffers[GraphPaths.real(path) ?? GraphPaths.place(of: path)]
    guard let own = buffer ?? (try? InputFile.read(path, limit: GraphInput.sizeLimit)) else { return nil }
    let bytes = Project(around: path, buffers: buffers).bundle(own, named: GraphPaths.name(of: path)) ?? own
    self.init(Lab.load(bytes, file: GraphPaths.relative(path)), at: path, buffers: buffers)
  }
}
