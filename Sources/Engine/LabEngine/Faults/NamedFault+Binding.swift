package import GraphFile
package import ProgressGraph
package import Results

extension NamedFault {
  /// This fault with its names resolved to the ids of a design, which need not be the design that it came from.
  ///
  /// It goes through the reader of graph files, so a fault fits a design exactly if it could be written in its file.
  ///
  /// - Parameter graph: the deployed graph, because a fault may name a machine that deployment adds.
  package func bound(in graph: Graph) -> Result<Fault, FaultMistakes> { GraphReader.decodeFault(text, in: graph) }
}
