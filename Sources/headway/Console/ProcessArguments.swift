import Glibc

/// The command line. Swift reads it from `/proc`, and has none in a chroot or a build sandbox without that.
enum ProcessArguments {
  /// The program's name comes first. Asked for before anything changes the environment, which moves `environ`.
  static let all = CommandLine.arguments.isEmpty ? onInitialStack() : CommandLine.arguments

  /// A process begins with `argc`, the pointers of `argv`, a null and the environment in a row (System V ABI, "Initial
  /// Process Stack"). No pointer is as small as a count.
  private static func onInitialStack() -> [String] {
    let end = environ - 1
    var count = 0
    while Int(bitPattern: end[-count - 1]) != count { count += 1 }
    return (-count..<0).compactMap { end[$0].map { String(cString: $0) } }
  }
}
