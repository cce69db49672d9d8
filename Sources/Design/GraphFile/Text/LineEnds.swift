extension [UInt8] {
  /// With a line feed in place of each carriage return that ends a line by itself. Every byte keeps its offset.
  package var withLineFeeds: [UInt8] {
    guard contains(0x0D) else { return self }
    var bytes = self
    for index in indices where self[index] == 0x0D && (index + 1 == count || self[index + 1] != 0x0A) {
      bytes[index] = 0x0A
    }
    return bytes
  }
}
