import Primitives
import Text

/// Virtual time as the screen writes it: seconds to the millisecond, from an hour on hours, minutes and seconds.
func clockText(_ instant: SimInstant) -> String {
  let milliseconds = instant.microseconds / 1_000
  let seconds = milliseconds / 1_000
  if seconds < 3_600 { return "\(seconds).\(padded(milliseconds % 1_000, to: 3))s" }
  return "\(seconds / 3_600)h\(padded(seconds / 60 % 60, to: 2))m\(padded(seconds % 60, to: 2))s"
}
