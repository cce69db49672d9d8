public import Results

extension [GraphReport] {
  /// What headings and tables call each design: its name, or its file where another design has the same name.
  ///
  /// - Parameter shorten: fits a name into a column. Files stay whole, for any part may be what tells them apart.
  public func labels(shorten: (String) -> String = { $0 }) -> [String] {
    let counts = Dictionary(map { ($0.name, 1) }, uniquingKeysWith: +)
    return map { counts[$0.name] == 1 ? shorten($0.name) : $0.file }
  }
}
