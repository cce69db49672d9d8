/// What became of a request when its run came to rest (docs/reports.md#results).
public enum RequestResult: String, CaseIterable, Codable, Sendable {
  case done, refused, undone, failed, parked, waiting, partial, lost
}

/// What the caller of a request knows in the end.
public enum Told: String, CaseIterable, Codable, Sendable {
  case ok, error
  /// It timed out or still waits, or the request has no caller.
  case nothing
}
