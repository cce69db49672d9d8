/// The `headway explain` article on a broker product, workflow engine or setting, with an example design.
public struct WordGuide: Sendable {
  public enum Kind: Sendable {
    case product, engine, key
  }

  public typealias Section = (heading: String, paragraphs: [String])

  /// The name of the only scenario in each article's example design.
  public static let scenario = "demo"

  public var word: String
  public var kind: Kind
  public var title: String
  public var sections: [Section]
  /// The text of the example graph file.
  public var design: String
  /// One of the anomalies that the example's scenario produces.
  public var shows: AnomalyCode

  public init(_ word: String, kind: Kind, title: String, sections: [Section], design: String, shows: AnomalyCode) {
    (self.word, self.kind, self.title) = (word, kind, title)
    (self.sections, self.design, self.shows) = (sections, design, shows)
  }
}
