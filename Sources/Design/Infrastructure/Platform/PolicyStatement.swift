import Documents
import GraphFile

/// One statement of an IAM policy.
struct PolicyStatement {
  let item: Item

  var allows: Bool { item["Effect"]?.text ?? "Allow" == "Allow" }
  /// True for a denial that applies to every request. One with a condition, such as on TLS, lets the usual ones pass.
  var alwaysDenies: Bool { item["Effect"]?.text == "Deny" && item.at("Condition") == nil }

  /// The entry of `Action` or `NotAction` through which the statement covers an action, which is given in lower case.
  func entry(covering action: String) -> Item? {
    func covers(_ entry: Item) -> Bool { Self.matches(entry.text?.lowercased() ?? "", action) }
    guard let excepted = item.at("NotAction") else { return item.all("Action").first(where: covers) }
    return excepted.all().contains(where: covers) ? nil : excepted.word("*")
  }

  /// Matches an IAM pattern, in which `*` stands for any text and `?` for one character.
  static func matches(_ pattern: String, _ text: String) -> Bool {
    let (pattern, text) = (Array(pattern.utf8), Array(text.utf8))
    var (inPattern, inText) = (0, 0)
    var star: (inPattern: Int, inText: Int)?
    while inText < text.count {
      let wanted = inPattern < pattern.count ? pattern[inPattern] : nil
      if wanted == UInt8(ascii: "*") {
        inPattern += 1
        star = (inPattern, inText)
      } else if wanted == text[inText] || wanted == UInt8(ascii: "?") {
        (inPattern, inText) = (inPattern + 1, inText + 1)
      } else if let last = star {
        (inPattern, inText) = (last.inPattern, last.inText + 1)
        star = (inPattern, inText)
      } else {
        return false
      }
    }
    return pattern[inPattern...].allSatisfy { $0 == UInt8(ascii: "*") }
  }
}
