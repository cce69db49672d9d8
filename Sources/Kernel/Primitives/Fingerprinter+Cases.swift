// A shorthand for fingerprinting an enum case: hashes a tag and a few more numbers, then one associated value.
extension Fingerprinter {
  @inlinable
  public mutating func feed(numbers: Int..., then value: some Fingerprintable) {
    for number in numbers { feed(number) }
    value.feed(into: &self)
  }
}
