/// The queue of a function's asynchronous invocations is in no file, so a design names it after the function.
extension String {
  private static let asyncSuffix = ".async"

  package var asyncQueue: String { self + Self.asyncSuffix }
  package var isAsyncQueue: Bool { hasSuffix(Self.asyncSuffix) }
  /// The function of such a queue, or else the name itself.
  package var withoutAsyncSuffix: String { isAsyncQueue ? String(dropLast(Self.asyncSuffix.count)) : self }
}
