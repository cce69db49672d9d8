import Results

/// Sends one request to the node `flow`, and returns the effects of the run in their order, separated by spaces.
///
/// - Parameters:
///   - settings: of `flow`.
///   - peer: the keys of a second node.
///   - client: the client's steps after its request.
func effects(
  of steps: String, in settings: String, faults: String = "", peer: String? = nil, client: String = ""
) throws -> String {
  let text = """
    nodes:
      web: {kind: client, do: [{call: flow, key: id, timeout: 1h, retry: 1}, \(client)]}
      flow: {\(settings), do: [\(steps)]}
      \(peer.map { "peer: {concurrency: 9, \($0)}" } ?? "")
    scenarios:
      run: {faults: [\(faults)]}
    """
  return try LabRun(text, scenario: "run", logs: .ideal).effects.joined(separator: " ")
}
