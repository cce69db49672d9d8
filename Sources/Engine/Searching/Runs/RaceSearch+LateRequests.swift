import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// The schedules that make a request late (docs/rows.md#late-requests). A request first waits until nothing else can
/// happen. That run shows when the rows age, and so which shorter waits have another result.
extension RaceSearch.Schedule {
  /// Each request late at each of its places. Where a write tests an age, two late ones can race.
  static func late(in order: AccessOrder, _ setup: RunSetup) -> [Self] {
    guard LateRequests.canMatter(in: setup.deployment) else { return [] }
    let places = LateRequests.places(in: order)
    var groups = places.map { [$0] }
    if setup.deployment.graph.steps.contains(where: { $0.row?.older != nil && $0.row?.visit == nil }) {
      for (count, second) in places.enumerated() {
        groups += places.prefix(count).filter { $0.root != second.root }.map { [$0, second] }
      }
    }
    return groups.map { group in
      let holds = group.map(\.gate).map {
        RaceSearch.Hold(target: setup.menu.end($0.machine), point: $0.point, nth: $0.nth, times: .max, length: .forever)
      }
      return Self(holds: holds, latePlaces: group)
    }
  }

  /// If no row has aged before the late request, reversals lead to the same orders.
  func meetsAgedRow(in order: AccessOrder) -> Bool {
    guard let aging = order.rowTimeline.firstAging, let last = lastLateEvent(in: order) else { return false }
    return aging <= last
  }

  /// If these holds wait forever: each of them shortened in turn, to each delay that finds the rows at other ages.
  ///
  /// The other request of a pair still waits forever. It comes when a reversal holds the first and nothing else is due.
  func shorterWaits(in order: AccessOrder) -> [Self] {
    guard holds.allSatisfy({ $0.length == .forever }), let last = lastLateEvent(in: order) else { return [] }
    return latePlaces.indices.flatMap { hold in
      order.rowTimeline.delays(at: latePlaces[hold], through: last).map { delay in
        var shorter = self
        shorter.holds[hold].length = delay
        return shorter
      }
    }
  }

  private func lastLateEvent(in order: AccessOrder) -> Int? {
    guard !latePlaces.isEmpty else { return nil }
    return order.events.lastIndex { event in latePlaces.contains { $0.root == event.root } }
  }
}
