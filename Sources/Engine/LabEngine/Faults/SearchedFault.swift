package import ProgressGraph

/// A keyword that searches try. Crashes of replicas count apart, because they test the log and not the design.
package struct SearchedFault: Equatable, Sendable {
  let keyword: FaultKeyword
  var isOfReplica = false

  package static let crash = SearchedFault(keyword: .crash)
  package static let replicaCrash = SearchedFault(keyword: .crash, isOfReplica: true)

  /// In the order in which a report lists them.
  package static let all: [SearchedFault] =
    [crash, replicaCrash]
    + [.pause, .down, .partition, .drop, .duplicate, .delay, .reorder, .poison, .slow, .skew].map { Self(keyword: $0) }

  /// Its position in `all`; nil for a fault that only scenarios inject.
  package var position: Int? { Self.all.firstIndex(of: self) }
  var name: String { keyword.rawValue + (isOfReplica ? " of a replica" : "") }
}

extension SearchedFault {
  package init(_ fault: Fault) {
    keyword = fault.kind.keyword
    isOfReplica = keyword == .crash && fault.kind.targets.contains(where: \.isReplica)
  }
}
