import Documents
import GraphFile
package import ProgressGraph
package import Results

extension NamedFault {
  /// This fault in a design that need not be the one that it came from; nil if that lacks a part that it names.
  ///
  /// - Parameter graph: the deployed graph, because a fault may name a machine that deployment adds.
  package func bound(in graph: Graph) -> Fault? { GraphReader.fault(YamlValue(entries), text: text, in: graph) }
}

extension [NamedFault] {
  /// Nil unless all of them fit: a run that lacks one of its faults would look clean.
  package func bound(in graph: Graph) -> [Fault]? {
    let faults = compactMap { $0.bound(in: graph) }
    return faults.count == count ? faults : nil
  }
}
