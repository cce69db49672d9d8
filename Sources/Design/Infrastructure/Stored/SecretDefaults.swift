extension String {
  /// Whether the default of a parameter that is declared secret has to be withheld. A switch, a number of the size of a
  /// setting, or no value at all gives nothing away.
  var couldBeSecret: Bool { !isEmpty && Bool(self) == nil && !(Double(self) != nil && count <= 7) }
}

extension HCLValue {
  /// The default of a `sensitive` variable. A collection keeps its shape, which can decide what is deployed.
  var withoutSecrets: HCLValue? {
    func cleaned(_ part: HCLValue) -> HCLValue { part.withoutSecrets ?? part.with(.unknown(nil)) }
    if let fields { return with(.object(HCLFields(fields.sorted.map { ($0, cleaned($1)) }))) }
    if let elements { return with(.list(elements.map(cleaned))) }
    return text?.couldBeSecret == true ? nil : self
  }
}
