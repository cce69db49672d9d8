/// Ends an exhaustive search before the system would kill it, so that there is a report and a checkpoint.
enum MemoryLimit {
  /// In bytes: the least of what the machine, the container and `ulimit -m` allow.
  static let allowed = OperatingSystem.memoryLimits.min() ?? .max

  /// False, with a note, once half is used: the visited set grows by leaps, and a checkpoint needs room as well.
  static func leavesRoom() -> Bool {
    let used = OperatingSystem.memoryInUse
    let limits = [(used.addressSpace, OperatingSystem.addressSpaceLimit), (used.resident, allowed)]
    guard let (_, allowed) = limits.first(where: { $0 > $1 / 2 }) else { return true }
    Console.message("note: the search stops, because it has used half of the memory (\(allowed >> 20) MiB in all)")
    return false
  }
}
