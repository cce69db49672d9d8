import CodePlaces
import Testing

/// Method: locks are written and compared with their stored bytes, and damaged ones are read.
@Suite struct LockFileTests {
  private let one = "0123456789abcdef"
  private let two = "fedcba9876543210"

  private func read(_ text: String) throws(LockFile.Mistake) -> LockFile { try LockFile(bytes: Array(text.utf8)) }

  @Test func `a lock stays as it is stored`() throws {
    let lock = LockFile(fingerprints: ["b.py#f": one, "a.py: post.deliver(": two])
    let text = "headway.lock/1\nfedcba9876543210 a.py: post.deliver(\n0123456789abcdef b.py#f\n"
    #expect(lock.bytes == Array(text.utf8))
    #expect(try read(text) == lock)
  }

  @Test func `a byte order mark, CRLF and trailing blanks are accepted`() throws {
    let lock = try read("\u{FEFF}headway.lock/1 \r\n\(one) a.py: b \t\r\n")
    #expect(lock == LockFile(fingerprints: ["a.py: b ": one]))
    #expect(lock["a.py: b "] == one)
  }

  @Test(arguments: ["0123 a", "0123456789abcdeg a", "0123456789abcdef0 a", "0123456789abcdef ", "a"])
  func `a malformed line is absent`(line: String) throws {
    #expect(try read("headway.lock/1\n\(line)\n") == LockFile(fingerprints: [:]))
  }

  @Test func `a place with two fingerprints matches neither`() throws {
    let lock = try read("headway.lock/1\n<<<<<<< a\n\(one) a\n\(one) b\n=======\n\(two) a\n\(one) a\n\(one) b\n")
    #expect(![nil, one, two].contains(lock["a"]))
    #expect(lock["b"] == one)
    #expect(try LockFile(bytes: lock.bytes) == lock)
  }

  @Test func `other files are refused`() {
    #expect(throws: LockFile.Mistake.foreign) { try read("") }
    #expect(throws: LockFile.Mistake.foreign) { try read("# yarn lockfile v1\nheadway.lock/1\n") }
    #expect(throws: LockFile.Mistake.unknownVersion("headway.lock/10")) { try read("headway.lock/10\n") }
  }
}
