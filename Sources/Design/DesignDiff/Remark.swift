import DesignRules

/// What there is to say about something that differs, before it is told where: how bad it is, what, and why.
struct Remark {
  var weight: DesignChange.Weight
  var change: String
  var reason: String
  var basis: String?

  static func breaking(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .breaking, change: change, reason: reason, basis: basis)
  }
  static func risky(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .risky, change: change, reason: reason, basis: basis)
  }
  static func safe(_ change: String, because reason: String, by basis: String? = nil) -> Remark {
    Remark(weight: .safe, change: change, reason: reason, basis: basis)
  }

  /// Of a value that can be compared; nil where it is what it was.
  static func shift<Value: Comparable>(from old: Value, to new: Value, up: Remark, down: Remark) -> Remark? {
    old == new ? nil : old < new ? up : down
  }
  /// Of something that is there or not.
  static func flip(from old: Bool, to new: Bool, on: Remark, off: Remark) -> Remark? {
    old == new ? nil : new ? on : off
  }
  /// Of a product or an engine. To name one, or to stop naming it, moves nothing.
  static func system(from old: String?, to new: String?, moving state: String) -> Remark? {
    guard old != new else { return nil }
    if let old, let new { return .breaking("runs on \(new) instead of \(old)", because: "\(state) have to be moved") }
    return .safe("has the defaults of \(new ?? "no real system") now", because: "each setting that differs is listed")
  }
}

extension DesignChange {
  init(_ subject: String, _ remark: Remark, at place: Place, inOld: Bool = false) {
    self.init(remark.weight, subject, remark.change, because: remark.reason, by: remark.basis, at: place, inOld: inOld)
  }
}

/// What a key of the file says in another way than before; nothing where it says the same.
struct Setting {
  /// Nil where the part itself is the place.
  var key: String?
  var remark: Remark?

  init(_ key: String?, _ remark: Remark?) { (self.key, self.remark) = (key, remark) }
}

extension [Setting] {
  func changes(of subject: String, at place: (_ key: String?) -> Place) -> [DesignChange] {
    compactMap { setting in setting.remark.map { DesignChange(subject, $0, at: place(setting.key)) } }
  }
}
