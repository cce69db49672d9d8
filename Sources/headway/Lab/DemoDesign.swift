import Glibc
import LabEngine
import LabUI

/// The design behind the front door's first choice. Each visit gets a temporary copy, so a fix can be written, and the
/// next visit finds it broken again.
struct DemoDesign {
  private static let fileName = "shop.yaml"
  private static let text = """
    name: shop
    summary: A shop whose client retries. Fix it freely; this is a temporary copy.
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {write: order, key: order_id}]}
      pay: {do: [{effect: charge}]}
    expect: {once: [charge, order]}

    """
  private static var prefix: String { "\(Console.environment("TMPDIR") ?? "/tmp")/headway-demo-" }

  static let entry = GalleryEntry(.demo, path: fileName, folder: "", name: "See a card charged twice, and fix it")
  static var loaded: LoadedGraph { Lab.load(Array(text.utf8), file: fileName) }

  /// True for a copy, which has no session.
  static func isCopy(_ path: String?) -> Bool { path?.hasPrefix(prefix) == true }

  private let folder: String
  var path: String { "\(folder)/\(Self.fileName)" }

  init() throws(CommandFailure) {
    var template = Array((Self.prefix + "XXXXXX").utf8CString)
    guard mkdtemp(&template) != nil else {
      throw .cannot("cannot create a temporary folder: \(InputFile.reason(errno)); set TMPDIR to a writable one")
    }
    folder = String(decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    do { try OutputFile(path).write(Array(Self.text.utf8), isSynced: false) } catch {
      remove()
      throw .cannot(error.message)
    }
  }

  /// The folder stays if the user has saved something else in it.
  func remove() {
    unlink(path)
    rmdir(folder)
  }
}
