import Documents

/// An expression of HCL, the language of Terraform.
///
/// Chains of operators and of accesses are lists, so that the depth of the tree is that of the brackets in the text.
struct HCLExpression {
  indirect enum Form {
    case literal(HCLValue.Content)
    case name(String)
    /// A string with interpolations. Its `%{if}` and `%{for}` directives are parsed into expressions.
    case template([HCLExpression])
    case tuple([HCLExpression])
    case object([(key: HCLExpression, value: HCLExpression)])
    case call(String, [HCLExpression], expandsLast: Bool)
    case access(HCLExpression, [Step])
    /// Operators that are applied from left to right.
    case operation(HCLExpression, [(symbol: String, operand: HCLExpression)])
    case conditional(HCLExpression, HCLExpression, HCLExpression)
    case loop(Loop)
  }

  enum Step {
    case attribute(String)
    case index(HCLExpression)
    /// `[*]` applies all later steps to each element; the older `.*` applies only the attributes that follow it.
    case splat(isFull: Bool)
  }

  /// A `for` expression. It builds an object if it has a `key`, and a tuple otherwise.
  struct Loop {
    var names: [String]
    var collection: HCLExpression
    var key: HCLExpression?
    var value: HCLExpression
    var groups = false
    var condition: HCLExpression?
  }

  var form: Form
  var place: Place

  var name: String? { if case .name(let name) = form { name } else { nil } }
  var literalText: String? { if case .literal(.string(let text)) = form { text } else { nil } }
}

/// A block of HCL, or a whole file, which is a block without a type.
struct HCLBlock {
  struct Attribute {
    var name: String
    var place: Place
    var value: HCLExpression
    /// The offsets of the value in the parser's bytes, with the blanks and the comment after it.
    var extent: Range<Int>
  }

  var type = ""
  var labels: [String] = []
  var place: Place
  var attributes: [Attribute] = []
  var blocks: [HCLBlock] = []

  subscript(name: String) -> HCLExpression? { attributes.first { $0.name == name }?.value }

  /// The block's header as a value, for the location of diagnostics.
  var key: Item { Item(content: .scalar(([type] + labels).joined(separator: "."), isPlain: true), place: place) }
}
