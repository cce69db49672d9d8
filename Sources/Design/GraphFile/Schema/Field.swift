import Documents
import ProgressGraph

/// Where the value of a key is in a design: a property of a node, a channel, a reader or a step.
///
/// Key paths are autoclosures, so that a command instantiates only those that it uses.
struct Field: Sendable {
  fileprivate final class Accessor<Owner>: Sendable {
    let spelling: @Sendable (Owner, Graph) -> String?
    let read: (@Sendable (Item, inout Owner) -> Void)?

    init(spelling: @escaping @Sendable (Owner, Graph) -> String?, read: (@Sendable (Item, inout Owner) -> Void)?) {
      self.spelling = spelling
      self.read = read
    }
  }

  fileprivate let accessor: any AnyObject & Sendable

  /// A property that takes the value as it is written.
  static func stored<Owner: SendableMetatype, Value: ScalarSetting>(
    _ path: @autoclosure @escaping @Sendable () -> WritableKeyPath<Owner, Value>
  ) -> Field {
    Field(
      accessor: Accessor<Owner>(
        spelling: { $0[keyPath: path()].spelling(in: $1) },
        read: { item, owner in if let value = Value.value(of: item) { owner[keyPath: path()] = value } }))
  }

  /// A property that depends on other keys too, so that code in `Reading` sets it.
  static func derived<Owner: SendableMetatype, Value: SettingValue>(
    _ path: @autoclosure @escaping @Sendable () -> KeyPath<Owner, Value>
  ) -> Field {
    computed { (owner: Owner) in owner[keyPath: path()] }
  }

  /// The same for a value that no single property has.
  static func computed<Owner: SendableMetatype, Value: SettingValue>(_ value: @escaping @Sendable (Owner) -> Value)
    -> Field
  {
    Field(accessor: Accessor<Owner>(spelling: { value($0).spelling(in: $1) }, read: nil))
  }
}

extension Table {
  /// Sets the `stored` fields of `owner` for the keys that the settings have.
  func read<Owner>(_ settings: Settings, into owner: inout Owner) {
    for pair in (settings.defaults.pairs ?? []) + (settings.written.pairs ?? []) {
      for field in key(pair.name)?.fields ?? [] {
        (field.accessor as? Field.Accessor<Owner>)?.read?(pair.value, &owner)
      }
    }
  }

  /// The keys that have a value in `owner`, in the order of the table.
  func settings<Owner>(of owner: Owner, in graph: Graph) -> [Setting] {
    keys.compactMap { key in
      for field in key.fields {
        guard let value = (field.accessor as? Field.Accessor<Owner>)?.spelling(owner, graph) else { continue }
        return Setting(key: key.name, value: value)
      }
      return nil
    }
  }
}
