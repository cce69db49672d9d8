extension Arrangement {
  /// False if the boxes alone exceed the space. No line is routed, so what cannot fit is not drawn in vain.
  func mayFit(_ detail: Detail) -> Bool {
    guard let space = detail.space else { return true }
    let length = detail.savings.contains(.wrapped) ? 2 * space.width : space.width
    let (width, height) = detail.isTopDown ? (space.height, space.width) : (length, space.height)
    guard parts.allSatisfy({ $0.columns.count * detail.leastGap <= width + detail.leastGap }) else { return false }
    return parts(for: detail).allSatisfy { part in
      let frames = Sockets(part, nets: nets, diagram: diagram, detail: detail).frames
      var total = -detail.leastGap
      for column in part.columns {
        total += (column.map { frames[$0].widths.least }.max() ?? 0) + detail.leastGap
        let blanks = max(0, column.count { part.items[$0].box != nil } - 1) * detail.rowsBetweenBoxes
        if column.reduce(blanks, { $0 + frames[$1].rows }) > height { return false }
      }
      return total <= width
    }
  }
}
