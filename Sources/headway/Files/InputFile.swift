import Glibc
import SystemPackage

/// Reads files that somebody else wrote: a limit on their size, and nothing that could block.
enum InputFile {
  struct Failure: Error, Equatable {
    /// Without the path: `no such file`.
    var message: String
  }

  /// At most `limit + 1` bytes: one more than allowed tells that the file is too large without reading all of it.
  static func read(_ path: String, limit: Int) throws(Failure) -> [UInt8] {
    do {
      // Non-blocking, because opening a FIFO without a writer would wait forever.
      let file = try FileDescriptor.open(path, .readOnly, options: [.nonBlocking, .closeOnExec])
      defer { try? file.close() }
      let status = try file.stat()
      if status.type == .directory { throw Failure(message: "it is a folder") }
      guard status.type == .regular else { throw Failure(message: "it is not a regular file") }
      return try contents(of: file, size: Int(status.size), limit: limit)
    } catch {
      throw Failure(error)
    }
  }

  /// What is piped into the program, up to its end.
  static func readStandardInput(limit: Int) throws(Failure) -> [UInt8] {
    do { return try contents(of: .standardInput, size: 0, limit: limit) } catch { throw Failure(error) }
  }

  private static func contents(of file: FileDescriptor, size: Int, limit: Int) throws -> [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(min(size, limit) + 1)
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while bytes.count <= limit {
      let wanted = limit + 1 - bytes.count
      let count = try chunk.withUnsafeMutableBytes { try file.read(into: .init(rebasing: $0.prefix(wanted))) }
      if count == 0 { break }
      bytes.append(contentsOf: chunk[..<count])
    }
    return bytes
  }

  /// The system's description of an error, in lower case like our own messages.
  static func reason(_ error: any Error) -> String {
    if case Errno.fileTooLarge = error { return "file too large; raise the limit that `ulimit -f` shows" }
    return "\(error)".prefix(1).lowercased() + "\(error)".dropFirst()
  }

  static func reason(_ number: Int32) -> String { reason(Errno(rawValue: number)) }
}

extension InputFile.Failure {
  init(_ error: any Error) { self = error as? Self ?? Self(message: InputFile.reason(error)) }
}

extension Errno {
  /// The error of the last C call that failed, for the calls that swift-system does not wrap.
  static var last: Errno { Errno(rawValue: errno) }
}
