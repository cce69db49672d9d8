import Primitives
import ProgressGraph

/// Which parts of a design are alike: the same but for their names, with neighbours that are alike in turn.
///
/// Found by colour refinement: parts begin with the colour of their own settings, and are told apart by the colours
/// around them until that changes nothing. Cost: the size of the design times its longest chain.
struct Symmetry: Sendable {
  enum Part: Hashable, Sendable {
    case node(NodeID)
    case channel(ChannelID)
    case handler(HandlerID)
    case step(StepID)
    case name(NameID)
    /// By position among the expectations of their kind.
    case allOrNone(Int)
    case exclusive(Int)
  }

  private let structure: DesignStructure
  /// Indexed like `structure.parts`; a colour is the position of the first part that has it.
  private var colours: [Int]

  init(of graph: Graph) {
    structure = DesignStructure(graph)
    colours = Self.numbered(structure.labels)
    refine()
    separateByPosition()
    refine()
  }

  func first(like id: NodeID) -> NodeID { NodeID(id.index - distanceFromFirst(.node(id))) }
  func first(like id: ChannelID) -> ChannelID { ChannelID(id.index - distanceFromFirst(.channel(id))) }
  func first(like id: HandlerID) -> HandlerID { HandlerID(id.index - distanceFromFirst(.handler(id))) }
  func first(like id: StepID) -> StepID { StepID(id.index - distanceFromFirst(.step(id))) }
  func first(like id: NameID) -> NameID { NameID(id.index - distanceFromFirst(.name(id))) }

  /// The same number for parts that are alike.
  func colour(of part: Part) -> Int { colours[structure.position(of: part)] }

  /// All that are like this one, itself among them, in the order of the file.
  func parts(like part: Part) -> [Part] {
    let colour = colour(of: part)
    return colours.indices.filter { colours[$0] == colour }.map { structure.parts[$0] }
  }

  /// How far behind the first that is like it a part stands among those of its kind.
  func distanceFromFirst(_ part: Part) -> Int { structure.position(of: part) - colour(of: part) }

  private mutating func refine() {
    func mark(_ role: Int, _ colour: Int) -> UInt64 { UInt64(role << 32 | colour).fingerprint }
    while true {
      // Sums, because the order of a part's neighbours decides nothing.
      var surroundings = colours.map { mark(0, $0) }
      for edge in structure.edges {
        surroundings[edge.from] &+= mark(2 * edge.role + 1, colours[edge.to])
        surroundings[edge.to] &+= mark(2 * edge.role + 2, colours[edge.from])
      }
      let refined = Self.numbered(surroundings)
      if refined == colours { return }
      colours = refined
    }
  }

  /// A crash between two steps leaves some kinds of work done and others not: steps of one sequence are alike only with
  /// the same other kinds before and behind them. Done once; repeated, it would peel a row of equal steps one by one.
  private mutating func separateByPosition() {
    var places = colours.map { [$0] }
    for sequence in structure.sequences {
      for steps in [sequence, sequence.reversed()] {
        var passed: Set<Int> = []
        for step in steps {
          passed.insert(colours[step])
          places[step].append(passed.count)
        }
      }
    }
    colours = Self.numbered(places)
  }

  private static func numbered<Value: Hashable>(_ values: [Value]) -> [Int] {
    var numbers: [Value: Int] = [:]
    return values.enumerated().map { position, value in
      let number = numbers[value] ?? position
      numbers[value] = number
      return number
    }
  }
}
