public import Primitives

extension Graph {
  /// The load of runs that are no scenario: the calm run, runs with faults of the command line, and the search.
  ///
  /// One trigger; two where the design cares for their order or has rows, right after one another and with one value
  /// of the fields it goes by, because one alone can neither overtake nor be overtaken. Two at once where one record of
  /// a batch can bring others back or skip them. One more than a consumer has places where a prefetched record must not
  /// wait for too long.
  public var usualLoad: Load {
    let meeting = meetingFields
    let fields = meeting.filter { !workflow.unique.contains($0) }
    guard fields.isEmpty else { return Load(count: 2, every: .milliseconds(1), same: fields) }
    let sharesFate = handlers.contains { handler in
      handler.readers.contains { $0.batch > 1 && ($0.partial != .record || $0.onError == .skipRest) }
    }
    if sharesFate { return Load(count: 2, every: .zero) }
    if let places = placesBeforePrefetching { return Load(count: places + 1, every: .milliseconds(1)) }
    return Load(count: 1, every: .zero, same: meeting)
  }

  /// The fields by which two requests can meet.
  private var meetingFields: [NameID] { (orderedFields + racedFields).withoutRepeats }

  /// The fields by which one request can do, or undo, the work of another.
  public var racedFields: [NameID] { (contendedFields + busyFields).withoutRepeats }

  /// The fields of `serial` by which new work joins or replaces a run, or is refused.
  public var busyFields: [NameID] {
    nodes.compactMap { $0.busy == .wait ? nil : $0.serial }.filter { !isFresh($0) }.compactMap(requestField(of:))
  }

  /// Where the usual load shares several fields, a search also shares each of these alone. Two orders for one product
  /// meet at its row, although a lock by the order keeps two triggers of one order apart.
  public var fieldsSharedAlone: [NameID] {
    ((meetingFields.count > 1 ? racedFields : []) + coarseKeys).withoutRepeats
  }

  /// The fields that order work and are also keys. They can name something larger than a request only if the file
  /// states another field for an effect under `once`.
  public var coarseKeys: [NameID] {
    let isStated = expectations.once.compactMap(expectations.value).contains {
      $0.isStated && itemField($0.field) == nil
    }
    let known = meetingFields
    return isStated ? orderingFields.filter { !known.contains($0) } : []
  }

  /// The fields that some load of a search shares.
  public var shareableFields: [NameID] { fields(sharedWith: meetingFields + coarseKeys + signalLinks.flatMap(\.keys)) }

  /// The further loads of a search, as `usualLoad(sharing:)` takes them. The first is a single trigger, because a
  /// second one for the same row can make up for work that the first loses. Several entry points have no such load.
  public func furtherSharings(starts: [Int] = []) -> [[NameID]] {
    let alone = fieldsSharedAlone.map { [$0] }
    if case let keys = signalKeys(connecting: starts), !keys.isEmpty {
      let all = eachOnce(meetingFields + keys)
      return alone.map { eachOnce($0 + keys) }.filter { $0 != all }.withoutRepeats
    }
    guard starts.count < 2, !racedFields.isEmpty else { return alone }
    let usual = usualLoad
    return (usual.count > 1 ? [[]] : []) + alone.filter { $0 != usual.same && !workflow.unique.contains($0[0]) }
  }

  /// - Parameter same: nil for the usual load; empty for a single trigger, which shares its rows with the timers.
  public func usualLoad(sharing same: [NameID]?, starts: [Int] = []) -> Load {
    var load = usualLoad
    if same?.isEmpty == true {
      load = Load(count: 1, every: .zero, same: meetingFields)
    } else if case let keys = signalKeys(connecting: starts), !keys.isEmpty {
      load = Load(count: 2, every: .milliseconds(1), same: same ?? (meetingFields + keys).withoutRepeats)
    } else if starts.count > 1, meetingFields.contains(where: workflow.unique.contains) {
      // Requests of different entry points share a unique field too.
      load = Load(count: 2, every: .milliseconds(1), same: same ?? meetingFields)
    } else if let same, load.count == 1, same.allSatisfy(coarseKeys.contains) {
      load = Load(count: 2, every: .milliseconds(1), same: same)
    } else {
      load.same = same ?? load.same
    }
    return load.starting(at: starts) ?? load
  }

  /// The same by the names of the fields and entry points.
  public func usualLoad(sharingNamed same: [String]?, starts entries: [String]?) -> Load {
    usualLoad(
      sharing: same.map { names in keyFields.filter { names.contains(self[$0]) } }, starts: starts(named: entries ?? [])
    )
  }

  /// The places of the smallest consumer whose records can time out only while they are prefetched, where that does
  /// harm. Nil beyond three places, because every further trigger multiplies the runs of a search.
  private var placesBeforePrefetching: Int? {
    let places = handlers.flatMap { handler in
      let node = self[handler.node]
      return handler.readers.filter { reader in
        let channel = self[reader.channel]
        return node.acknowledgement == .before && reader.prefetch > 0
          && (channel.acceptsLateAcks || channel.onTimeout == .stop)
      }.map { ($0.concurrency ?? node.concurrency) * node.instances }
    }
    return places.filter { $0 <= 3 }.min()
  }

  /// A field by which a receiver recognises work is left out: it names one piece of work, and two triggers that shared
  /// it would be one.
  private var orderedFields: [NameID] {
    let identities = Set(steps.compactMap(\.verb.identity))
    return orderingFields.filter { !identities.contains($0) }
  }

  /// The fields of `ordered`, of `serial`, of FIFO queues and of topics with `fifo: key`.
  public var orderingFields: [NameID] {
    var fields = expectations.ordered.map(\.field) + nodes.compactMap(\.serial)
    for channel in channelIDs where self[channel].isFifo || self[channel].order == .key {
      if let key = self[channel].key { fields.append(key) }
      fields += steps.compactMap { $0.verb.output == channel ? $0.verb.key : nil }
    }
    return fields.filter { !isFresh($0) && itemField($0) == nil }.withoutRepeats
  }
}
