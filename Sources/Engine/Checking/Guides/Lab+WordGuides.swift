import GraphFile
public import LabEngine
public import ProgressGraph

extension Lab {
  /// The help entries for the products, workflow engines and graph file keys that a user can look up.
  public static var wordGuides: [WordGuide] { GraphReader.wordGuides }
  /// The keys of graph files, the products and the engines, as Markdown.
  public static var keyReference: String { GraphReader.keyReference() }
  package static var keyNames: [String] { KeyIndex.names }
  package static func uses(ofKey name: String) -> (summary: String, paragraphs: [String])? { KeyIndex.uses(of: name) }
}
