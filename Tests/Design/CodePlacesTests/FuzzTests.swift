import CodePlaces
import Testing

/// Method: files are joined from awkward pieces, drawn from fixed seeds. Nothing may trap, and results must be sound.
@Suite struct FuzzTests {
  private struct Dice {
    var state: UInt64

    mutating func roll(_ sides: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % sides
    }

    mutating func join(upTo count: Int, of pieces: [[UInt8]]) -> [UInt8] {
      (0..<roll(count)).flatMap { _ in pieces[roll(pieces.count)] }
    }
  }

  private static let pieces: [[UInt8]] =
    ##"a b A def class func impl end else return r R ( ) [ ] { } < > " ' ` """ ''' \ # // /* */ -- ${ #{ \( / %w ~r"##
    .split(separator: " ").map { Array($0.utf8) }
    + "f\" f' {{ where public <<A <<<A $$ [[ @ . :: : ; , = => | - é 👩‍👧 \u{FEFF}".split(separator: " ").map {
      Array($0.utf8)
    }
    + [[10], [10], [10, 32, 32], [13], [13, 10], [32], [32], [9], [0], [0xFF], [0xE2]]

  @Test(arguments: "py rb ex lua sh sql cs ts go rs swift kt scala php tf yml toml json ini txt".split(separator: " "))
  func `any bytes give a sound place or none`(ending: Substring) {
    var dice = Dice(state: ending.utf8.reduce(1) { $0 * 31 + UInt64($1) })
    for _ in 0..<150 {
      let bytes = dice.join(upTo: 50, of: Self.pieces)
      let file = CodeFile(path: "a.\(ending)", bytes: bytes)
      let word = String(decoding: dice.join(upTo: 3, of: Self.pieces), as: UTF8.self)
      for (symbol, text) in [(nil, nil), ("a", nil), ("A.b", "a"), (word, nil), (nil, word), (nil, "a")] {
        guard case .found(let place) = file.locate(symbol: symbol, text: text) else { continue }
        let position = place.position
        let isSound =
          place.fingerprint.utf8.count == 16 && position.column >= 1 && position.endColumn >= position.column
          && place.lines.contains { $0.contains(position.line) }
        #expect(isSound, "\(bytes)")
      }
    }
  }

  @Test func `a lock that can be read is written and read again without loss`() throws {
    var dice = Dice(state: 1)
    let entries = ["\n0123456789abcdef ", "\nfedcba9876543210 a"].map { Array($0.utf8) }
    let pieces = Self.pieces + Array(repeating: entries, count: 8).joined()
    for _ in 0..<500 {
      let lock = try LockFile(bytes: Array("headway.lock/1\n".utf8) + dice.join(upTo: 20, of: pieces))
      #expect(try LockFile(bytes: lock.bytes) == lock)
    }
  }
}
