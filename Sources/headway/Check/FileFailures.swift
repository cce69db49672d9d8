import Documents

extension CommandFailure {
  /// The error for a file named on the command line that cannot be read. It suggests a similar name if there is one.
  static func unreadable(_ path: String, _ failure: InputFile.Failure) -> CommandFailure {
    let hint = GraphPaths.meant(by: path).map { "; did you mean `\($0)`?" } ?? ""
    return .cannot("cannot read '\(path)': \(failure.message)\(hint)")
  }

  /// The error for a stored file that is malformed.
  ///
  /// - Parameter kind: the kind of file that was expected, such as `baseline`.
  static func invalid(_ kind: String, in file: String, _ error: JSONError) -> CommandFailure {
    .cannot("\(file):\(error.line):\(error.column): invalid \(kind): \(error.message)")
  }
}

/// Performs an output operation whose failure ends the command.
func writing<Value>(_ operation: @autoclosure () throws(OutputFile.Failure) -> Value) throws(CommandFailure) -> Value {
  do {
    return try operation()
  } catch {
    throw .cannot(error.message)
  }
}

extension TakenFiles {
  /// Reserves an output file's path for `option` and checks that it is writable, before any work is done.
  mutating func open(_ path: String, for option: String) throws(CommandFailure) -> OutputFile {
    try take(path, for: option)
    return try writing(OutputFile(path))
  }
}
