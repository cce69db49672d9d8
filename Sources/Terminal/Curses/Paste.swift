/// A text that is being pasted. The terminal marks both ends of it, so that no letter of it is taken for a key.
///
/// Where the line breaks off, the second mark never comes: then silence ends the text, and keys are keys again.
struct Paste {
  private(set) var text = ""
  private var count = 0
  /// How many milliseconds of silence are left before it is taken as it is.
  var patience = Self.patience

  private static let patience = 1_000
  /// More than anybody wants in one line; the rest is read and forgotten.
  private static let limit = 4_096

  mutating func add(_ code: UInt32) {
    patience = Self.patience
    guard count < Self.limit, let scalar = Unicode.Scalar(code) else { return }
    count += 1
    text.unicodeScalars.append(scalar)
  }
}
