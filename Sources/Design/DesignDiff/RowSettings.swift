import DesignRules
import GraphFile
import Primitives
import ProgressGraph

/// Compares the row accesses of steps and the locks of nodes.
extension DesignDiff {
  /// Compares the declarations under `rows`. A state that is gone may still be stored.
  func rowChanges() -> [DesignChange] {
    new.rows.flatMap { row -> [DesignChange] in
      let name = new[row.name]
      guard let before = old.rows.first(where: { old[$0.name] == name }) else {
        return [DesignChange(name, .unused("is a new declared row"), at: .path(["rows", name]))]
      }
      let gone = before.states.filter { !row.states.contains($0) }.map { "`\($0)`" }
      let added = row.states.filter { !before.states.contains($0) }.map { "`\($0)`" }
      let settings: Settings = [
        "states": gone.isEmpty
          ? nil : .breaking("no longer has the state \(listed(gone))", because: "stored rows may still be in it"),
        "states": added.isEmpty
          ? nil : .risky("has the new state \(listed(added))", because: "instances that are not updated do not know it")
          ,
      ]
      return (settings + storage(before, row)).completed(from: old.settings(of: before), to: new.settings(of: row))
        .changes(of: name) { .path(["rows", name] + [$0].compactMap(\.self)) }
    }
      + old.rows.map { old[$0.name] }.filter { name in !new.rows.contains { new[$0.name] == name } }.map { name in
        DesignChange(
          name, .risky("is no longer a declared row", because: "its state is neither shared nor checked"),
          at: .path(["rows", name]), inOld: true)
      }
  }

  private func storage(_ before: DeclaredRow, _ after: DeclaredRow) -> Settings {
    let (was, now) = (place(of: before, in: old), place(of: after, in: new))
    let change = "lives in \(now) instead of \(was)"
    let move: Remark =
      switch (before.isInMemory, after.isInMemory) {
      case (false, false): .breaking(change, because: "stored rows have to be moved")
      case (false, true): .risky(change, because: "a crash resets it, and instances do not share it")
      case (true, false): .risky(change, because: "a restart no longer resets it")
      case (true, true): .risky(change, because: "other instances share it, and other crashes reset it")
      }
    let expiry = after.expires.map {
      "expires after \($0.exact)" + (before.expires.map { " instead of \($0.exact)" } ?? "")
    }
    return [
      "in": was != now && before.isInMemory == after.isInMemory ? move : nil,
      "memory": before.isInMemory != after.isInMemory ? move : nil,
      // Neither direction is safe: the row may be a window, but also a claim or a cached value.
      "expires": .shift(
        from: before.expires ?? .forever, to: after.expires ?? .forever,
        up: .risky(expiry ?? "no longer expires", because: "an outdated value or an abandoned claim stays longer"),
        down: .risky(expiry ?? "expires", because: "a late record or a retry may no longer find it")),
    ]
  }

  private func place(of row: DeclaredRow, in graph: Graph) -> String {
    guard let owner = row.owner.map({ graph[$0] }) else { return "the shared database" }
    let store = row.isInMemory ? "memory" : owner.kind == .stream ? "state" : "journal"
    return "the \(store) of `\(owner.name)`"
  }

  /// Compares how two versions of a step access a row. Steps in `found`, `missing` and `else` are compared separately.
  func rowSettings(of one: StepID, _ other: StepID) -> Settings {
    let (before, after, label) = (old[one].row, new[other].row, new[other].label)
    let conditions = (before?.isConditional == true, after?.isConditional == true)
    let goesOn = Remark.risky(
      "continues when `\(label)` is refused", because: "the attempt no longer fails and retries")
    return [
      "row": rowRemark(before.map { old[$0.field] }, after.map { new[$0.field] }, label),
      "if": .flip(
        from: conditions.0, to: conditions.1,
        on: .safe(
          "writes `\(label)` only if what it read is unchanged", because: "no update is lost", by: "HW212"),
        off: .risky(
          "writes `\(label)` without a condition", because: "it can overwrite what it has not read", by: "HW212")),
      "else": before?.isGuarded != true || after?.isGuarded != true
        ? nil
        : .flip(
          from: before?.otherwise != nil, to: after?.otherwise != nil, on: goesOn,
          off: .risky("fails when `\(label)` is refused", because: "the work is lost unless something retries it")),
    ]
  }

  private func rowRemark(_ before: String?, _ after: String?, _ label: String) -> Remark? {
    switch (before, after) {
    case (nil, nil): nil
    case (nil, let field?):
      .safe("has a row for each \(field) at `\(label)`", because: "the check is stricter: races are searched")
    case (_?, nil): .risky("no longer has a row at `\(label)`", because: "the check is weaker: its races are not found")
    case (let one?, let other?):
      one == other
        ? nil
        : .risky(
          "has a row for each \(other) at `\(label)` instead of each \(one)",
          because: "rows that were written before are not found")
    }
  }

  /// Describes a change to the lease of a node's lock. The removal of a lock is reported under `serial`.
  func leaseRemark(_ before: Node, _ after: Node) -> Remark? {
    guard after.isSerial, before.lockLease != after.lockLease else { return nil }
    guard let lease = after.lockLease else {
      return .safe("has a lock that a crash releases", because: "it lasts exactly as long as the work")
    }
    if lease == .forever {
      return .risky("has a lock that never expires", because: "a crashed holder blocks all later work", by: "HW114")
    }
    guard let earlier = before.lockLease else {
      let change = "has a lock with a lease"
      return !before.isSerial
        ? .safe(change, because: "a crashed holder blocks others only until it expires")
        : .risky(change, because: "it can expire during the work, and a crash does not release it", by: "HW213")
    }
    if earlier == .forever {
      return .safe("has a lock that expires", because: "a crashed holder blocks others only until then", by: "HW114")
    }
    return .shift(
      from: earlier, to: lease,
      up: .safe("has a longer lease on its lock", because: "slower work keeps the lock", by: "HW213"),
      down: .risky("has a shorter lease on its lock", because: "slow work overlaps the next holder", by: "HW213"))
  }
}
