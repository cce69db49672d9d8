import Foundation
import Testing

/// The compiler copies a struct field by field, so a huge one costs minutes of build time and megabytes of code.
///
/// The sizes come from the value witness tables in the program, so that a new type is checked without being listed.
/// A generic type has no fixed size, and is checked as a part of whatever stores it.
@Suite struct ValueSizeTests {
  private static let limit = 1_536

  @Test func `no value type is larger than the limit`() throws {
    let sizes = try valueSizes(in: Program.executable)
    #expect(sizes.count > 1_000 && sizes.values.contains { $0 > 256 })
    for (symbol, size) in sizes.sorted(by: { $0.key < $1.key }) where size > Self.limit {
      Issue.record("\(symbol) has \(size) bytes: make it a class, or mark its large properties `@Boxed`")
    }
  }

  /// In bytes, by the mangled name of the table.
  private func valueSizes(in program: URL) throws -> [String: Int] {
    let elf = ELFFile(bytes: try Data(contentsOf: program, options: .alwaysMapped))
    // The size follows eight function pointers.
    let tables = elf.symbols(endingIn: "WV").filter { $0.name.hasPrefix("$s") }
    return Dictionary(tables.map { ($0.name, elf.number(at: $0.offset + 64)) }, uniquingKeysWith: max)
  }
}

/// As much of a 64-bit little-endian executable as it takes to find the data behind a symbol.
private struct ELFFile {
  let bytes: Data

  func number(at offset: Int, length: Int = 8) -> Int {
    bytes[offset..<offset + length].reversed().reduce(0) { $0 << 8 | Int($1) }
  }

  /// With the offsets of their data in the file.
  func symbols(endingIn suffix: String) -> [(name: String, offset: Int)] {
    let sections = (0..<number(at: 60, length: 2)).map { number(at: 40) + 64 * $0 }
    guard let table = sections.first(where: { number(at: $0 + 4, length: 4) == 2 }) else { return [] }
    let (start, names) = (number(at: table + 24), number(at: sections[number(at: table + 40, length: 4)] + 24))
    return stride(from: start, to: start + number(at: table + 32), by: 24).compactMap { symbol in
      let name = bytes.withUnsafeBytes { buffer in
        buffer.baseAddress.map {
          String(cString: $0.assumingMemoryBound(to: CChar.self) + names + number(at: symbol, length: 4))
        }
      }
      let index = number(at: symbol + 6, length: 2)
      guard let name, name.hasSuffix(suffix), (1..<sections.count).contains(index) else { return nil }
      let section = sections[index]
      return (name, number(at: symbol + 8) - number(at: section + 16) + number(at: section + 24))
    }
  }
}
