import Documents
import GraphFile
import Primitives

/// Names the things that dynamic references, such as `{{resolve:ssm:/shop/orders}}`, stand for.
struct DynamicReferences {
  private static let opening = "{{resolve:"

  private var names: [String: String] = [:]

  init() {}

  /// Names each reference by the last part of its key, unless another reference or a resource has that name.
  init(in resources: [Resource]) {
    func texts(in item: Item) -> [String] {
      (item.text ?? item.typed).map { $0.utf8.contains(UInt8(ascii: "{")) ? [$0] : [] } ?? item.children.flatMap(texts)
    }
    let bodies = resources.flatMap { texts(in: $0.values) }.flatMap(Self.bodies).withoutRepeats
    var uses: [String: Int] = [:]
    for name in bodies.map(Self.shortName) + resources.filter({ $0.kind != .other }).map(\.name) {
      uses[name, default: 0] += 1
    }
    for body in bodies {
      if uses[Self.shortName(body)] == 1 {
        names[body] = Self.shortName(body)
        continue
      }
      let long = Resource.validName(body)
      uses[long, default: 0] += 1
      names[body] = uses[long].flatMap { $0 > 1 ? "\(long)-\($0)" : nil } ?? long
    }
  }

  static func isOne(_ text: String) -> Bool { text.hasPrefix(opening) && text.contains("}}") }

  /// The text with each dynamic reference replaced by its name.
  func naming(_ text: String) -> String {
    Self.bodies(in: text).prefix(8).reduce(text) {
      $0.replacing(Self.opening + $1 + "}}", with: names[$1] ?? Self.shortName($1))
    }
  }

  private static func bodies(in text: String) -> [String] {
    text.split(separator: opening, omittingEmptySubsequences: false).dropFirst().compactMap { rest in
      rest.firstRange(of: "}}").map { String(rest[..<$0.lowerBound]) }
    }
  }

  private static func shortName(_ body: String) -> String {
    let key = body.after(":") ?? body
    return Resource.validName(key.pieces("/").last?.pieces(":").first ?? key)
  }
}
