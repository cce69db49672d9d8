/// A word as a POSIX shell takes it.
public func quoted(_ word: String) -> String {
  if !word.isEmpty, word.unicodeScalars.allSatisfy({ $0.isAlphanumeric(or: "-_./+,:=") }) { return word }
  if word.contains("'"), !word.unicodeScalars.contains(where: #"$`"\!"#.unicodeScalars.contains) {
    return "\"\(word)\""
  }
  return "'" + word.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''") + "'"
}

/// A path as an argument of a command, where a leading dash would make it an option.
public func pathArgument(_ path: String) -> String { path.hasPrefix("-") ? "./" + path : path }

public func quotedPath(_ path: String) -> String { quoted(pathArgument(path)) }
