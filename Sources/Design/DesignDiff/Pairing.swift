/// Which parts of two versions are the same ones, where a name alone does not tell.
///
/// Those that are alike in everything find each other first, then those that are alike in less, and last those that
/// share a name. So two lines that changed places are not taken for two lines that changed.
struct Pairing<Part> {
  /// In the order of the new version.
  private(set) var pairs: [(old: Part, new: Part)] = []
  private(set) var gone: [Part] = []
  private(set) var added: [Part] = []

  /// - Parameter likeness: what a part is known by, from everything about it to its name; as many for each part.
  init(_ old: [Part], _ new: [Part], likeness: (_ part: Part, _ isNew: Bool) -> [[String?]]) {
    let (known, wanted) = (old.map { likeness($0, false) }, new.map { likeness($0, true) })
    var isTaken = Array(repeating: false, count: old.count)
    var partners: [Int?] = Array(repeating: nil, count: new.count)
    for level in 0..<(wanted.first?.count ?? 0) {
      var free: [[String?]: [Int]] = [:]
      // Backwards, because they are taken from the end.
      for index in old.indices.reversed() where !isTaken[index] { free[known[index][level], default: []].append(index) }
      for index in new.indices where partners[index] == nil {
        guard let partner = free[wanted[index][level]]?.popLast() else { continue }
        partners[index] = partner
        isTaken[partner] = true
      }
    }
    for index in new.indices {
      if let partner = partners[index] { pairs.append((old[partner], new[index])) } else { added.append(new[index]) }
    }
    gone = old.indices.filter { !isTaken[$0] }.map { old[$0] }
  }
}
