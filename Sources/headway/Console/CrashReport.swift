import Glibc
import Reporting

/// Says that the program has crashed, which an optimized build would do without a word (docs/commands.md#crashes).
///
/// The lab's own handlers restore the terminal first, and then call this one.
enum CrashReport {
  private static let signals = [SIGILL, SIGTRAP, SIGSEGV, SIGBUS, SIGFPE, SIGABRT]
  /// Written before the handlers are installed, and then only read: a handler must not allocate.
  nonisolated(unsafe) private static var message = UnsafeMutableRawBufferPointer(start: nil, count: 0)
  private static let stackSize = 64 << 10

  static func text(for arguments: [String]) -> String {
    """
    error: headway \(version) has crashed. This is a bug in Headway, and no verdict on your design.
      command: \((["headway"] + arguments.map(quoted)).joined(separator: " "))
      To see where it crashed, put `gdb -batch -ex run -ex bt --args` before the command.
      Report it to whoever gave you this program or its source, with this message, that output and the design.
      See docs/commands.md#crashes; `headway --help` says where docs/ is installed.

    """
  }

  static func install(arguments: [String]) {
    let bytes = Array(text(for: arguments).utf8)
    message = .allocate(byteCount: bytes.count, alignment: 1)
    message.copyBytes(from: bytes)
    _ = useOwnStack()
    var action = sigaction()
    // The default action is back when the handler returns, so that the program still dies of its signal.
    action.sa_flags = SA_ONSTACK | Int32(bitPattern: SA_RESETHAND)
    action.__sigaction_handler.sa_handler = { number in
      _ = write(STDERR_FILENO, CrashReport.message.baseAddress, CrashReport.message.count)
      raise(number)
    }
    for number in signals { sigaction(number, &action, nil) }
  }

  /// Lets the handler run even if `body` overflows the stack of this thread.
  static func protectingThread(_ body: () -> Void) {
    let memory = useOwnStack()
    body()
    var none = stack_t(ss_sp: nil, ss_flags: Int32(SS_DISABLE), ss_size: 0)
    sigaltstack(&none, nil)
    memory.deallocate()
  }

  private static func useOwnStack() -> UnsafeMutableRawPointer {
    let memory = UnsafeMutableRawPointer.allocate(byteCount: stackSize, alignment: 16)
    var stack = stack_t(ss_sp: memory, ss_flags: 0, ss_size: stackSize)
    sigaltstack(&stack, nil)
    return memory
  }
}
