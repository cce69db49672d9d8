import GraphFile
public import LabEngine

extension Lab {
  /// The keys of graph files, the products and the engines, as Markdown.
  public static var keyReference: String { GraphReader.keyReference() }
  package static var keyNames: [String] { KeyIndex.names }
  package static func uses(ofKey name: String) -> (summary: String, paragraphs: [String])? { KeyIndex.uses(of: name) }
}
