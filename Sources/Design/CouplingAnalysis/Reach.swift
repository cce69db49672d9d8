import ProgressGraph

/// Who can be reached from whom, for all vertices at once.
///
/// The whole relation would be a square of bits. It is made in bands of columns instead, each of them closed over the
/// components in one pass: the cost is arcs times columns / 64, the memory is one band.
struct Reach: Sendable {
  let arcs: Arcs
  let components: Components

  init(_ arcs: Arcs) {
    self.arcs = arcs
    components = Components(arcs)
  }

  /// Columns `first..<first + Band.width` of the relation: a row of `Band.words` words for each component.
  struct Band {
    static let words = 16
    static let width = words * 64
    let first: Int
    var bits: [UInt64]

    init(first: Int, rows: Int) {
      self.first = first
      bits = Array(repeating: 0, count: rows * Self.words)
    }

    mutating func insert(_ column: Int, row: Int) {
      let position = column - first
      guard (0..<Self.width).contains(position) else { return }
      bits[row * Self.words + position / 64] |= 1 << UInt64(position % 64)
    }

    mutating func unite(row: Int, with other: Int, of band: Band) {
      for word in 0..<Self.words { bits[row * Self.words + word] |= band.bits[other * Self.words + word] }
    }

    subscript(_ row: Int) -> ArraySlice<UInt64> { bits[row * Self.words..<(row + 1) * Self.words] }
  }

  /// The first columns of all bands that cover so many.
  static func bands(over columns: Int) -> StrideTo<Int> { stride(from: 0, to: columns, by: Band.width) }

  /// Adds to the row of every component the rows of those it leads to.
  func close(_ band: inout Band) {
    // Through the buffer, because this loop is where all the time goes and every row is one of the band's own.
    band.bits.withUnsafeMutableBufferPointer { bits in
      for component in 0..<components.count {
        for vertex in components[component] {
          for next in arcs[vertex] {
            let successor = components.number[next]
            guard successor != component else { continue }
            let (row, other) = (component * Band.words, successor * Band.words)
            for word in 0..<Band.words { bits[row + word] |= bits[other + word] }
          }
        }
      }
    }
  }

  /// Each vertex reaches itself, and what its successors reach.
  ///
  /// - Parameter columns: only so many vertices, the first ones, are looked for.
  func closed(from first: Int, columns: Int) -> Band {
    var band = Band(first: first, rows: components.count)
    for vertex in first..<min(first + Band.width, columns) {
      band.insert(vertex, row: components.number[vertex])
    }
    close(&band)
    return band
  }

  /// Indexed by vertex: how many of the first vertices it reaches, less one for itself.
  func sizes(columns: Int) -> [Int] {
    var sizes = Array(repeating: 0, count: components.count)
    for first in Self.bands(over: columns) {
      let band = closed(from: first, columns: columns)
      for component in 0..<components.count {
        sizes[component] += band[component].reduce(0) { $0 + $1.nonzeroBitCount }
      }
    }
    return components.number.map { sizes[$0] - 1 }
  }

  /// For each of the first vertices, which have these weights: the product of the others that its source reaches.
  func products(of weights: [Double], from sources: [Int]) -> [Double] {
    var products = Array(repeating: 1.0, count: weights.count)
    for first in Self.bands(over: weights.count) {
      let band = closed(from: first, columns: weights.count)
      let factors = ByteProducts(weights, from: first)
      for vertex in weights.indices {
        for (position, word) in band[components.number[sources[vertex]]].enumerated() where word != 0 {
          let column = vertex - first - position * 64
          let others = (0..<64).contains(column) ? word & ~(1 << UInt64(column)) : word
          products[vertex] *= factors.product(of: others, at: position)
        }
      }
    }
    return products
  }
}

/// The product of the weights that a byte of columns selects, for each of its 256 values: a word costs eight look-ups
/// instead of a multiplication for each of its bits.
private struct ByteProducts {
  /// 256 for each byte of the band.
  private var table: [Double] = []

  init(_ weights: [Double], from first: Int) {
    let bytes = min(Reach.Band.words * 8, (weights.count - first + 7) / 8)
    table.reserveCapacity(bytes * 256)
    for byte in 0..<bytes {
      let start = table.count
      table.append(1)
      for value in 1..<256 {
        let column = first + byte * 8 + value.trailingZeroBitCount
        table.append(table[start + (value & (value - 1))] * (column < weights.count ? weights[column] : 1))
      }
    }
  }

  func product(of word: UInt64, at position: Int) -> Double {
    var (product, rest, row) = (1.0, word, position * 8)
    while rest != 0 {
      product *= table[row * 256 + Int(truncatingIfNeeded: rest & 0xFF)]
      rest >>= 8
      row += 1
    }
    return product
  }
}
