extension String {
  /// Whether the default of a parameter that is declared secret has to be withheld. A switch, a number of the size of a
  /// setting, or no value at all gives nothing away.
  var couldBeSecret: Bool { !isEmpty && Bool(self) == nil && !(Double(self) != nil && count <= 7) }
}
