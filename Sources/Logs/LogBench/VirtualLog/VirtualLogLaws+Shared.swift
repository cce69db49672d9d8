import ClusterModel
import LogPictures
public import LogViews
public import VirtualLog

// Of the laws that every log shares, what a virtual log answers: C3. S-1 and S-2 are judged with the chain.
extension VirtualLogLaws {
  /// Readers go to whoever holds an entry of the loglet that the chain names.
  public func hole(upTo tail: UInt64, in cluster: ClusterView<M>) -> UInt64? {
    let view = VirtualLogView(cluster: cluster, group: group)
    for segment in chain.segments {
      let end = min(segment.stop ?? tail, tail)
      guard segment.start < end else { continue }
      let lost = (0..<(end - segment.start)).first { position in
        !view.isTrimmed(segment.loglet, at: position) && view.entries(of: segment.loglet, at: position).isEmpty
      }
      if let lost { return segment.start + lost + 1 }
    }
    return nil
  }
}
