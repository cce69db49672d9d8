/// What becomes of new work while a run with the same value of `serial` is open.
public enum BusyPolicy: String, CaseIterable, Sendable {
  case wait
  /// It starts nothing, and gets that run's reply.
  case join
  /// It gets the error `busy`; a record is redelivered.
  case refuse
  /// It interrupts that run, waits for its undos, and then starts.
  case replace

  /// The name of the error of `refuse` in an `on_error` map. Its kind is `refused`.
  public static let errorName = "busy"
}
