package import Documents

/// The values that settings have in a design, for comparing two versions of it.
extension Item {
  /// This graph file with every value in its canonical spelling.
  package var respelled: Item { Respelling.canonical(self, as: .table(Tables.graph)) }

  /// The default that this channel's product gives to one of its keys; nil if it gives none.
  package func productDefault(_ key: String) -> String? {
    guard let product = RealSystem.product(of: self) else { return nil }
    if key == "max_deliveries", let limit = product.traits.deliveriesBeforeParking, self["dlq"]?.isOff == false {
      return String(limit)
    }
    return product.defaults.item[key]?.text ?? product.functionReader?.item[key]?.text
  }
}
