/// The way to one edit: menus and questions, and at their end the edited design.
public indirect enum EditDialog: Sendable {
  public struct Choice: Sendable {
    public let label: String
    public let detail: String
    public let next: @Sendable () -> EditDialog

    init(_ label: String, detail: String = "", next: @escaping @Sendable () -> EditDialog) {
      (self.label, self.detail, self.next) = (label, detail, next)
    }
  }

  public struct Question: Sendable, Equatable {
    public let label: String
    /// The text to type over.
    public let proposal: String
    /// An answer that must work if any does.
    public let sample: String?
    private let next: @Sendable (String) -> EditDialog

    init(_ label: String, proposal: String = "", sample: String?, next: @escaping @Sendable (String) -> EditDialog) {
      (self.label, self.proposal, self.sample, self.next) = (label, proposal, sample, next)
    }

    public func answer(_ typed: String) -> EditDialog {
      next(typed.split(whereSeparator: \.isWhitespace).joined(separator: " "))
    }

    public static func == (left: Question, right: Question) -> Bool { left.label == right.label }
  }

  case menu(String, [Choice])
  case question(Question)
  case done(WhatIfDraft)
  case refused(String)

  /// Nil unless the dialog has come to an edit.
  public var result: WhatIfDraft? { if case .done(let draft) = self { draft } else { nil } }

  var refusal: String? { if case .refused(let reason) = self { reason } else { nil } }

  /// True if some choices and answers lead to an edit. Cost: a load of the design for each way that is tried.
  public var isPossible: Bool {
    switch self {
    case .menu(_, let choices): choices.contains { $0.next().isPossible }
    case .question(let question): question.sample.map { question.answer($0).isPossible } ?? true
    case .done: true
    case .refused: false
    }
  }
}
