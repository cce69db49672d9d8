/// The name of an enum's case with values, such as `safekeeper`.
public func caseName(of thing: Any) -> String { Mirror(reflecting: thing).children.first?.label ?? "\(thing)" }
