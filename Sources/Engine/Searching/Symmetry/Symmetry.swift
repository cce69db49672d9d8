package import Primitives
import ProgressGraph
import Results

/// The symmetric parts of a design: those that are equal except for their names, and have symmetric neighbours.
///
/// Found by colour refinement: parts start with the colour of their own settings, and are split by their neighbours'
/// colours until nothing changes. Cost: the size of the design times its longest chain.
package struct Symmetry: Sendable {
  package enum Part: Hashable, Sendable {
    case node(NodeID)
    case channel(ChannelID)
    case handler(HandlerID)
    case step(StepID)
    case name(NameID)
    /// An `all_or_none` group, by its index among the expectations of that kind.
    case allOrNone(Int)
    case exclusive(Int)
  }

  private let structure: DesignStructure
  /// Each part's equivalence class (colour), indexed like `structure.parts`: the index of the class's first part.
  private var colours: [Int]

  /// Nil if `pace` says stop.
  init?(of graph: Graph, pace: () -> Pace = { .goOn }) {
    structure = DesignStructure(graph)
    colours = Self.numbered(structure.labels)
    guard refine(pace: pace) else { return nil }
    separateByPosition()
    guard refine(pace: pace) else { return nil }
  }

  func first(like id: NodeID) -> NodeID { NodeID(id.index - distanceFromFirst(.node(id))) }
  func first(like id: ChannelID) -> ChannelID { ChannelID(id.index - distanceFromFirst(.channel(id))) }
  func first(like id: HandlerID) -> HandlerID { HandlerID(id.index - distanceFromFirst(.handler(id))) }
  func first(like id: StepID) -> StepID { StepID(id.index - distanceFromFirst(.step(id))) }
  func first(like id: NameID) -> NameID { NameID(id.index - distanceFromFirst(.name(id))) }

  /// An id of the design part's symmetry class: two parts are interchangeable if their ids are equal.
  package func colour(of part: Part) -> Int { colours[structure.position(of: part)] }

  /// All parts of the design that are interchangeable with this one, including itself, in file order.
  func parts(like part: Part) -> [Part] {
    let colour = colour(of: part)
    return colours.indices.filter { colours[$0] == colour }.map { structure.parts[$0] }
  }

  /// How many positions this design part lies after the first part that is interchangeable with it.
  package func distanceFromFirst(_ part: Part) -> Int { structure.position(of: part) - colour(of: part) }

  private mutating func refine(pace: () -> Pace) -> Bool {
    func mark(_ role: Int, _ colour: Int) -> UInt64 { UInt64(role << 32 | colour).fingerprint }
    while pace() == .goOn {
      // Sum the hashes of a part's neighbours, because their order is irrelevant.
      var surroundings = colours.map { mark(0, $0) }
      for edge in structure.edges {
        surroundings[edge.from] &+= mark(2 * edge.role + 1, colours[edge.to])
        surroundings[edge.to] &+= mark(2 * edge.role + 2, colours[edge.from])
      }
      let refined = Self.numbered(surroundings)
      if refined == colours { return true }
      colours = refined
    }
    return false
  }

  /// Splits symmetry classes by step position: steps stay symmetric only with the same kinds of step before and after
  /// them, because a crash between two steps leaves some kinds of work done and others not. Runs only once; repeating
  /// it would split a series of equal steps one by one.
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
