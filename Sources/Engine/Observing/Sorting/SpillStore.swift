/// Storage for what does not fit in memory, and threads to use it. The command owns it, and reports its failures.
package protocol SpillStore: AnyObject {
  /// Returns the offset of room for this many bytes. Only one thread may call it at a time.
  func reserve(_ count: Int) -> Int
  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int)
  /// Returns false if the bytes cannot be read back.
  func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Bool
  /// Starts a job, perhaps on another thread. Call the result once, to wait for it; until then, leave its data alone.
  func start(_ job: @escaping () -> Void) -> () -> Void
}
