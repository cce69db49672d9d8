import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Every finding has the file's true place: line and column of the word that it is about, wherever that word has moved.
///
/// Method: the failing example of every rule, written in five other ways that mean the same. The span has to cover
/// the same word in all of them.
@Suite struct FindingPositionTests {
  /// What the first finding of the rule underlines in the rule's own example.
  private static let tokens = [
    "HW101": "effect: charge", "HW301": "call: d", "HW302": "call: critic", "HW306": "99.9%", "HW310": "gateway",
    "HW401": "accounts", "HW402": "shop", "HW106": "30s", "HW303": "30s", "HW304": "2",
    "HW102": "before", "HW103": "orders", "HW104": "true", "HW105": "1", "HW107": "cron 1h", "HW109": "reply: thanks",
    "HW201": "write: order", "HW202": "effect: charge", "HW203": "uuid", "HW204": "call: bank",
    "HW205": "effect: charge", "HW207": "idempotent", "HW208": "5m", "HW209": "customer_id", "HW214": "order_id",
    "HW305": "forever", "HW307": "call: crm",
    "HW308": "orders", "HW309": "orders", "HW403": "effect: hotel_booked", "HW404": "call: hotel.cancel",
    "HW405": "{call: hotel.cancel}", "HW406": "publish: notes", "HW407": "wait: approval", "HW501": "changes",
    "HW503": "effect: card_blocked", "HW504": "choose", "HW507": "false", "HW508": "5m", "HW509": "finance_table",
    "HW110": "lambda_async", "HW111": "failed", "HW112": "forever", "HW113": "10s",
    "HW210": "effect: email", "HW211": "effect: email",
    "HW510": "false", "HW511": "none", "HW114": "forever", "HW212": "write: paid", "HW213": "30s",
  ]

  private static let rewritings: [(name: String, rewrite: @Sendable (String) -> String)] = [
    ("as it is", { $0 }),
    ("further down", { "# A comment.\n\n# 表 and another one.\n" + $0 }),
    ("with a comment on every line", { $0.split(separator: "\n").map { "\($0)  # why" }.joined(separator: "\n") }),
    ("with wide characters before it", { $0.replacing("kind: client", with: "team: \"表 é 👩‍👩‍👧\", kind: client") }),
    ("with line breaks of another system", { $0.replacing("\n", with: "\r\n") }),
    ("with more blanks", { $0.replacing("{", with: "{   ") }),
  ]

  @Test(arguments: RuleBook.guides.map(\.code))
  func theSpanIsTheWordThatIsMeant(_ code: String) throws {
    let example = try #require(RuleBook.guide(to: code)).failing
    let token = try #require(Self.tokens[code], "say what \(code) underlines")
    for (name, rewrite) in Self.rewritings {
      let loaded = Lab.load(Array(rewrite(example).utf8), file: "a.yaml")
      let report = Lab.lint(loaded, RuleOptions())
      let finding = try #require(report.findings.first { $0.code == code }, "\(name): \(report.diagnostics)")
      #expect(finding.span.covered.replacing("{   ", with: "{") == token, "\(code) \(name)")
      for related in finding.related { #expect(!related.span.covered.isEmpty, "\(code) \(name)") }
    }
  }
}

extension SourceSpan {
  fileprivate var covered: String {
    let end = line == endLine ? endColumn : text.count + 1
    return String(text.dropFirst(column - 1).prefix(end - column))
  }
}
