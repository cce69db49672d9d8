// A fingerprinting shorthand for enums with many cases, each a tag, a few numbers and perhaps one value.
extension Fingerprinter {
  @inlinable
  public mutating func feed(numbers: Int..., then value: some Fingerprintable) {
    for number in numbers { feed(number) }
    value.feed(into: &self)
  }
}
