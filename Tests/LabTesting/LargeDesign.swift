/// Designs of any size, in the shapes that companies have.
public enum LargeDesign {
  /// One trigger puts many records on a topic.
  public static func fanOut(records: Int, readers: Int) -> String {
    let shop = "shop: {do: [{each: \(records), do: [{publish: lines}]}]}"
    let all = (0..<readers).map { "reader\($0): {trigger: lines, do: [{write: row\($0)}]}" }
    return design("fan-out", ["web: {kind: client, do: [{call: shop}]}", shop] + all)
  }

  /// Every reader gets the event of every publisher.
  ///
  /// - Parameter careless: the readers whose effect has no key, and so happens more than once.
  public static func bus(publishers: Int, readers: Int, careless: Set<Int> = []) -> String {
    let calls = (0..<publishers).map { "[{call: publisher\($0)}]" }.joined(separator: ", ")
    var nodes = ["web: {kind: client, do: [{parallel: [\(calls)]}]}"]
    nodes += (0..<publishers).map { "publisher\($0): {do: [{publish: bus}]}" }
    nodes += (0..<readers).map { reader in
      let key = careless.contains(reader) ? "" : ", key: order_id"
      return "reader\(reader): {trigger: bus, do: [{effect: mail\(reader)\(key)}]}"
    }
    let mails = (0..<readers).map { "mail\($0)" }.joined(separator: ", ")
    return design("bus", nodes)
      + "channels: {bus: {kind: topic, dlq: true, redrive: ops}}\nexpect: {once: [\(mails)]}\n"
  }

  /// Within a team, services call each other and every fifth hands on through a queue; teams are joined by topics.
  public static func teams(_ teams: Int, of size: Int) -> String {
    let services = (0..<teams * size).map { number in
      let next = number + 1
      let trigger = number % size == 0 || number % 5 == 0 ? "inbox\(number)" : "rpc"
      let onward = next % size == 0 ? "publish: inbox" : next % 5 == 0 ? "send: inbox" : "call: service"
      let steps = ["{write: row\(number), key: order_id}"] + (next < teams * size ? ["{\(onward)\(next)}"] : [])
      return
        "service\(number): {team: team\(number / size), trigger: \(trigger), do: [\(steps.joined(separator: ", "))]}"
    }
    return design("teams", ["web: {kind: client, do: [{publish: inbox0}]}"] + services)
  }

  private static func design(_ name: String, _ nodes: [String]) -> String {
    "name: \(name)\nnodes:\n" + nodes.map { "  \($0)\n" }.joined()
  }
}
