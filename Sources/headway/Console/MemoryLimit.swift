import Glibc

/// Ends an exhaustive search before the system would kill it, so that there is a report and a checkpoint.
enum MemoryLimit {
  /// In bytes: the least of what the machine, the container and `ulimit -m` allow.
  static let allowed: Int = {
    var limits = [sysconf(Int32(_SC_PHYS_PAGES)) * pageSize, limit(of: __RLIMIT_RSS)]
    // A job scheduler limits one of the groups above the process.
    let own = words(in: "/proc/self/cgroup").first { $0.hasPrefix("0::") }?.dropFirst(3).split(separator: "/") ?? []
    let files = (0...own.count).map { own.prefix($0).joined(separator: "/") + "/memory.max" }
    for file in files + ["memory/memory.limit_in_bytes"] {
      limits += words(in: "/sys/fs/cgroup/" + file).compactMap { Int($0) }
    }
    return limits.filter { $0 > 0 }.min() ?? .max
  }()

  private static let pageSize = sysconf(Int32(_SC_PAGESIZE))

  /// False, with a note, once half is used: the visited set grows by leaps, and a checkpoint needs room as well.
  static func leavesRoom() -> Bool {
    let used = words(in: "/proc/self/statm").map { (Int($0) ?? 0) * pageSize }
    // Address space comes first there, then what is resident.
    guard let (_, allowed) = zip(used, [limit(of: RLIMIT_AS), allowed]).first(where: { $0 > $1 / 2 }) else {
      return true
    }
    Console.message("note: the search stops, because it has used half of the memory (\(allowed >> 20) MiB in all)")
    return false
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
