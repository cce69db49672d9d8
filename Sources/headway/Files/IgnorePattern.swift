import Glibc

/// One line of a `.gitignore` file, as gitignore(5) defines it.
struct IgnorePattern {
  /// True for a line that begins with `!`, which includes a path again.
  let isNegated: Bool
  private let isForFolders: Bool
  /// A glob for each component of a path; `**` stands for any number of components.
  private let globs: [String]

  /// Nil for a blank line or a comment.
  init?(_ line: ArraySlice<UInt8>) {
    let (slash, backslash) = (UInt8(ascii: "/"), UInt8(ascii: "\\"))
    var line = line.last == 0x0D ? line.dropLast() : line
    guard line.first != UInt8(ascii: "#") else { return nil }
    while line.last == 0x20, line.dropLast().reversed().prefix(while: { $0 == backslash }).count.isMultiple(of: 2) {
      line = line.dropLast()
    }
    isNegated = line.first == UInt8(ascii: "!")
    if isNegated { line = line.dropFirst() }
    isForFolders = line.last == slash
    if isForFolders { line = line.dropLast() }
    guard !line.isEmpty else { return nil }
    var globs = (line.first == slash ? line.dropFirst() : line).split(
      separator: slash, omittingEmptySubsequences: false
    )
    .map { $0.count > 1 && $0.allSatisfy { $0 == UInt8(ascii: "*") } ? "**" : String(decoding: $0, as: UTF8.self) }
    if !line.contains(slash) { globs.insert("**", at: 0) }
    // `a/**` is everything inside `a`, but not `a` itself.
    if globs.last == "**" { globs.append("*") }
    self.globs = globs
  }

  /// - Parameter path: the components from the folder of the `.gitignore` file.
  func matches(_ path: ArraySlice<String>, isFolder: Bool) -> Bool {
    guard isFolder || !isForFolders, let name = path.last, fnmatch(globs[globs.count - 1], name, 0) == 0 else {
      return false
    }
    var (glob, component) = (0, path.startIndex)
    // Only the last `**` ever has to take more components, so there is no exponential backtracking.
    var retry: (glob: Int, component: Int)?
    while component < path.endIndex {
      if glob < globs.count, globs[glob] == "**" {
        glob += 1
        retry = (glob, component)
      } else if glob < globs.count, fnmatch(globs[glob], path[component], 0) == 0 {
        (glob, component) = (glob + 1, component + 1)
      } else if let last = retry {
        (glob, component) = (last.glob, last.component + 1)
        retry = (glob, component)
      } else {
        return false
      }
    }
    return glob == globs.count
  }
}
