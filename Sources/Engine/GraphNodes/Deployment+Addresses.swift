import Primitives
import ProgressGraph

/// Lets machines read their settings in place. A `_read` accessor would copy them, or allocate its frame.
///
/// An address is valid for as long as the deployment lives, because its graph never changes.
extension Deployment {
  func address(of node: NodeID) -> UnsafePointer<Node> { graph.nodes.address(at: node.index) }
  func address(of channel: ChannelID) -> UnsafePointer<Channel> { graph.channels.address(at: channel.index) }
}

extension Array {
  @inline(__always)
  fileprivate func address(at index: Int) -> UnsafePointer<Element> {
    guard indices.contains(index), let first = withUnsafeBufferPointer({ $0.baseAddress }) else {
      preconditionFailure("an id of another graph")
    }
    return first + index
  }
}
