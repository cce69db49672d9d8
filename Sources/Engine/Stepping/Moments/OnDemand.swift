/// A value that is worked out each time it is read. Of thousands of places and logs a screen shows a few.
struct OnDemand<Value: Equatable & Sendable>: Equatable, Sendable {
  private var make: @Sendable () -> Value

  /// - Parameter make: gives the same value each time.
  init(_ make: @escaping @Sendable () -> Value) { self.make = make }

  init(known value: Value) { make = { value } }

  var value: Value {
    get { make() }
    set { make = { newValue } }
  }

  static func == (left: OnDemand, right: OnDemand) -> Bool { left.value == right.value }
}
