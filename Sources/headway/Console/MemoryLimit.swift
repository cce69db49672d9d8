/// Stops an exhaustive search before it runs out of memory, so that it can still write a report and a checkpoint.
enum MemoryLimit {
  /// The memory limit in bytes: the lowest of the machine's, the container's and `ulimit -m`.
  static let allowed = OperatingSystem.memoryLimits.min() ?? .max

  /// Prints a note and returns false once half the memory is used: tables grow in jumps, and a checkpoint needs room.
  static func leavesRoom() -> Bool {
    let used = OperatingSystem.memoryInUse
    let limits = [(used.addressSpace, OperatingSystem.addressSpaceLimit), (used.resident, allowed)]
    guard let (_, allowed) = limits.first(where: { $0 > $1 / 2 }) else { return true }
    Console.message("note: the search stops, because it has used half of the memory (\(allowed >> 20) MiB in all)")
    return false
  }
}
