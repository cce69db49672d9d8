import CMalloc
import Glibc

/// The Linux-specific calls that the commands need beyond POSIX. A port to another system starts here.
enum OperatingSystem {
  /// A link to the executable of the running program.
  static let programLink = "/proc/self/exe"

  /// The command line, with the program's name first. Swift reads it from `/proc`, which a chroot may lack; the
  /// fallback locates it through `environ`, so read this property before anything changes the environment.
  static let arguments = CommandLine.arguments.isEmpty ? argumentsOnInitialStack() : CommandLine.arguments

  /// The memory limits of the machine, of the container and of `ulimit -m`, in bytes.
  static var memoryLimits: [Int] {
    // A job scheduler may set the limit on any ancestor cgroup of the process.
    let own = words(in: "/proc/self/cgroup").first { $0.hasPrefix("0::") }?.dropFirst(3).split(separator: "/") ?? []
    let files = (0...own.count).map { own.prefix($0).joined(separator: "/") + "/memory.max" }
    let groups = (files + ["memory/memory.limit_in_bytes"]).flatMap { words(in: "/sys/fs/cgroup/" + $0) }
    let all = [sysconf(Int32(_SC_PHYS_PAGES)) * pageSize, limit(of: __RLIMIT_RSS)] + groups.compactMap { Int($0) }
    return all.filter { $0 > 0 }
  }

  /// Gives freed memory back to the system. Each thread has its own heap, so no other one could reuse it.
  static func releaseFreedMemory() { malloc_trim(0) }

  /// The limit on address space (`ulimit -v`), in bytes.
  static var addressSpaceLimit: Int { limit(of: RLIMIT_AS) }

  /// The process's memory use in bytes; zero if the system does not report it.
  static var memoryInUse: (addressSpace: Int, resident: Int) {
    let sizes = words(in: "/proc/self/statm").map { (Int($0) ?? 0) * pageSize }
    return sizes.count < 2 ? (0, 0) : (sizes[0], sizes[1])
  }

  private static let pageSize = sysconf(Int32(_SC_PAGESIZE))

  /// Reads `argv` from the initial stack, which holds `argc`, the `argv` pointers, a null and the environment in a row
  /// (System V ABI). Scanning back from `environ` finds `argc`, since no pointer is as small as a count.
  private static func argumentsOnInitialStack() -> [String] {
    let end = environ - 1
    var count = 0
    while Int(bitPattern: end[-count - 1]) != count { count += 1 }
    return (-count..<0).compactMap { end[$0].map { String(cString: $0) } }
  }

  private static func limit(of resource: __rlimit_resource) -> Int {
    var limit = rlimit()
    return getrlimit(__rlimit_resource_t(resource.rawValue), &limit) == 0 ? Int(clamping: limit.rlim_cur) : .max
  }

  private static func words(in path: String) -> [Substring] {
    let bytes = (try? InputFile.read(path, limit: 1 << 16)) ?? []
    return String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
  }
}
