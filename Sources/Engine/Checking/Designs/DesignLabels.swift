public import Results

extension [GraphReport] {
  /// The label of each design in headings and tables: its name, or its file if another design has the same name.
  ///
  /// - Parameter shorten: fits a design's name into a column. File paths are never shortened, so they stay distinct.
  public func labels(shorten: (String) -> String = { $0 }) -> [String] {
    let counts = Dictionary(map { ($0.name, 1) }, uniquingKeysWith: +)
    return map { counts[$0.name] == 1 ? shorten($0.name) : $0.file }
  }
}
