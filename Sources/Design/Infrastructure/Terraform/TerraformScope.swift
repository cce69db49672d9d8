import Documents
import GraphFile

/// One instance of a Terraform module: the values of its names, and the instances of its blocks. All are lazy.
final class TerraformScope {
  /// The instances of one block. A module call's instance has a scope if the module's source is at hand.
  typealias Instances = [(instance: TerraformInstance, scope: TerraformScope?)]

  private static let mostInstances = 500

  /// The folder of the module, relative to that of the root module.
  let path: String
  let folder: TerraformFolder
  /// The call that made this instance; nil for the root module.
  let call: TerraformInstance?
  /// The labels of the calls from the root module to this one.
  let labels: [String]
  /// True if the calling module has other calls of the same source.
  private let isShared: Bool
  private let source: TerraformSource
  private var globals: [String: HCLObject] = [:]
  private var expansions: [String: (instances: Instances, value: HCLValue)] = [:]

  init(path: String, call: TerraformInstance?, in parent: TerraformScope?, _ source: TerraformSource) {
    (self.path, self.call, self.source) = (path, call, source)
    labels = (parent?.labels ?? []) + (call?.block.labels ?? [])
    isShared = parent?.folder.callCounts[call?.block.source ?? ""] ?? 0 > 1
    folder = source.folder(path)
  }

  func instances(of block: HCLBlock) -> Instances { expansion(of: block).instances }

  /// Breaks the reference cycles between this scope and its instances.
  func release() { (globals, expansions) = ([:], [:]) }

  // MARK: Names

  var evaluator: HCLEvaluator {
    HCLEvaluator(budget: source.budget, global: { .lazy(self.global($0)) }, file: source.text, entries: source.entries)
  }

  private func global(_ name: String) -> HCLObject {
    if let known = globals[name] { return known }
    let object = source.object { self.member($0, of: name) }
    globals[name] = object
    return object
  }

  private func member(_ name: String, of global: String) -> HCLValue {
    let unknown = HCLValue(.unknown("\(global).\(name)"), at: .start)
    switch global {
    case "var": return variable(name)
    case "local": return folder.locals[name].map(evaluator.value) ?? unknown
    case "path": return unknown.with(.string(name == "module" && !path.isEmpty ? path : "."))
    case "terraform": return source.variable("terraform." + name, default: nil, at: .start)
    case "data":
      return unknown.with(.lazy(source.object { self.member($0, of: "data." + name) }))
    default: return folder["\(global).\(name)"].map { expansion(of: $0).value } ?? unknown
    }
  }

  private func variable(_ name: String) -> HCLValue {
    let declared = folder.variables[name]
    var usual = declared?["default"].map(evaluator.value)
    if declared?.isSensitive == true { usual = usual?.withoutSecrets }
    var value: HCLValue
    if let call, let given = call.block[name] {
      value = call.evaluator.value(of: given).eachAlternative { passed in
        if passed.isNull, let usual, declared?["nullable"].map(evaluator.value)?.flag == false { return usual }
        var pinned = passed
        pinned.isPinned = true
        return pinned
      }
      value.isPinned = value.isPinned || value.test != nil
    } else if let call {
      value = usual ?? HCLValue(.unknown("var.\(call.name).\(name)"), at: call.block.place)
      // The default may suit the other calls, so it is this call that has to pass another value.
      if isShared { (value.place, value.isPinned) = (call.block.place, true) }
    } else {
      value = source.variable(name, default: usual, at: declared?.place ?? .start)
    }
    return declared?["type"].map { evaluator.convert(value, to: $0) } ?? value
  }

  // MARK: Instances

  private func expansion(of block: HCLBlock) -> (instances: Instances, value: HCLValue) {
    if let known = expansions[block.address] { return known }
    expansions[block.address] = ([], HCLValue(.unknown(nil), at: block.place))
    let isCounted = block["for_each"] == nil
    let loop = (block["for_each"] ?? block["count"]).map(evaluator.value)
    let (entries, isUncertain) = loop.map { self.entries(of: block, $0, isCounted: isCounted) } ?? ([], false)
    var (instances, fields): (Instances, HCLFields) = ([], HCLFields())
    for (position, entry) in (loop == nil ? [nil] : entries.map(Optional.some)).enumerated()
    where source.budget.spend(100) {
      var inner = evaluator
      if let entry {
        let members = isCounted ? [("index", entry.key)] : [("key", entry.key), ("value", entry.value)]
        inner.bindings[isCounted ? "count" : "each"] = HCLValue(.object(HCLFields(members)), at: block.place)
      }
      let key = entries.count > 1 ? entry?.key.text ?? String(position) : nil
      let instance = instance(of: block, key: key, isCounted: isCounted, isUncertain: isUncertain, inner)
      let scope = block.type == "module" ? source.scope(of: instance, in: self) : nil
      instances.append((instance, scope))
      let name = entry.map { $0.key.isUnknown && key == nil ? HCLFields.anyKey : HCLText.spelling(of: $0.key) }
      fields.set(name ?? "", HCLValue(.lazy(object(for: instance, scope)), at: block.place))
    }
    var value = HCLValue(isCounted ? .list(fields.values) : .object(fields), at: block.place)
    if let loop { value = value.depending(on: loop) } else { value = fields.values.first ?? value.with(.unknown(nil)) }
    if source.hasSingleInstances, loop != nil, let only = fields.values.first {
      value = value.with(.object(HCLFields([(HCLFields.anyKey, only)])))
    }
    if isUncertain || loop?.isOpen == true { value = value.assumed }
    expansions[block.address] = (instances, value)
    return (instances, value)
  }

  private func instance(
    of block: HCLBlock, key: String?, isCounted: Bool, isUncertain: Bool, _ evaluator: HCLEvaluator
  ) -> TerraformInstance {
    let names = [call?.name, label(of: block), key]
    let suffix = key.map { isCounted ? "[\($0)]" : "[\(HCLText.quoted($0))]" } ?? ""
    return TerraformInstance(
      block: block, address: (call.map { $0.address + "." } ?? "") + block.address + suffix,
      name: names.compactMap { $0 }.joined(separator: "-"), group: group(of: block),
      isUncertain: isUncertain || call?.isUncertain == true,
      evaluator: evaluator)
  }

  func group(of block: HCLBlock) -> (name: String, address: String) {
    let name = [call?.group.name, label(of: block)].compactMap { $0 }.joined(separator: "-")
    return (Resource.validName(name), (call.map { $0.group.address + "." } ?? "") + block.address)
  }

  /// A resource called `this` takes the name of its module.
  private func label(of block: HCLBlock) -> String? {
    block.labels.last == "this" && call != nil && block.type != "module" ? nil : block.labels.last
  }

  /// The keys and values that `count` or `for_each` makes instances for.
  private func entries(
    of block: HCLBlock, _ loop: HCLValue, isCounted: Bool
  ) -> (entries: [(key: HCLValue, value: HCLValue)], isUncertain: Bool) {
    if source.hasSingleInstances {
      // Version 0.2.0 evaluated no conditions, so only a `count` that was plainly zero left a block out.
      let isConditional = if case .conditional? = block["count"]?.form { true } else { false }
      guard loop.whole != 0 || isConditional else { return ([], false) }
      let zero = loop.with(.number(0))
      return ([isCounted ? (zero, zero) : loop.entries?.first ?? loop.anyEntry], false)
    }
    // A block that holds no part of the system follows the assumptions, but must not narrow them.
    let matters = source.matters(block, in: path)
    var assumptions = source.assumptions
    let chosen = assumptions.chooseInstances(in: loop)
    let isUnknown = chosen.map { $0.instanceCount == nil } ?? loop.isFailure
    if matters {
      source.assumptions = assumptions
      source.notes.record(
        loop, of: block, outcome: isUnknown || chosen?.hasAnyKey == true ? .one : chosen == nil ? .none : .some)
    }
    let known = chosen ?? loop
    guard chosen != nil || isUnknown else { return ([], false) }
    let count = isUnknown ? 1 : known.instanceCount ?? 0
    if count > Self.mostInstances, matters { source.notes.noteExcess(of: block, over: Self.mostInstances) }
    let positions = (0..<min(count, Self.mostInstances)).map { HCLValue(.number(Double($0)), at: loop.place) }
    let entries = isCounted ? positions.map { ($0, $0) } : known.entries ?? [known.anyEntry]
    return (
      Array(entries.prefix(Self.mostInstances)),
      isUnknown || known.hasAnyKey || loop.test != nil || source.isDoubtful(loop)
    )
  }

  private func object(for instance: TerraformInstance, _ scope: TerraformScope?) -> HCLObject {
    let (block, source) = (instance.block, source)
    if let scope {
      return source.object(names: scope.folder.outputs.keys.sorted()) { name in
        scope.folder.outputs[name]?["value"].map(scope.evaluator.value) ?? HCLValue(.failure, at: block.place)
      }
    }
    let reference = source.reference(to: instance)
    if block.type == "module" {
      return source.object(reference: reference) { source.output($0, ofRemote: instance) }
    }
    let names = ["arn", "id"] + block.attributes.map(\.name).filter { !["count", "for_each"].contains($0) }
    if block.type == "data", instance.type != "aws_iam_policy_document" {
      return source.object(names: names) { instance.attribute(ofData: $0, source) }
    }
    return source.object(names: names, reference: reference) { instance.attribute($0, reference: reference) }
  }
}
