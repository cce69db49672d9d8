import Checking
import Infrastructure
import LabEngine
import Primitives
import Results
import Text

/// Finds the designs that include a shared file.
enum SharedFileUsers {
  static func isShared(_ path: String) -> Bool {
    (try? InputFile.read(path, limit: GraphInput.sizeLimit)).map(SharedFiles.isShared) == true
  }

  /// The places of the files that a design includes.
  static func files(includedBy design: String) -> [String] {
    let bytes = (try? InputFile.read(design, limit: GraphInput.sizeLimit)) ?? []
    return SharedFiles.included(by: bytes).compactMap { GraphPaths.real(GraphPaths.folder(of: design) + $0) }
  }

  /// All in the project of this shared file, in path order, and from the current folder.
  static func designs(including shared: String) -> [String] {
    let (root, real) = (Project(around: shared).root, GraphPaths.real(shared) ?? shared)
    let files = FolderWalk(root, listing: GraphPaths.entries).files.filter {
      $0.hasSuffix(".yaml") || $0.hasSuffix(".yml")
    }
    return files.filter { !isShared($0) && self.files(includedBy: $0).contains(real) }.map(GraphPaths.relative)
      .sorted(by: GraphPaths.precedes)
  }

  /// Names the other designs whose shared files an edit of this one has changed.
  static func noteUnchecked(after patch: FilePatch, of design: String) {
    let names = Lab.files(inBundle: TemplateFolder(of: design).bundle() ?? [])
    let edited = patch.hunks.compactMap(\.part?.position).withoutRepeats.filter {
      names.indices.dropFirst().contains($0)
    }
    let users = edited.flatMap { designs(including: GraphPaths.folder(of: design) + names[$0]) }.withoutRepeats
    let others = users.filter { GraphPaths.real($0) != GraphPaths.real(design) }
    guard !others.isEmpty else { return }
    Console.message("note: also changed by this edit, and not checked: \(Notes.oneLine(enumerated(others)))")
  }
}
