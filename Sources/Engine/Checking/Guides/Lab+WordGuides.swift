import GraphFile
public import LabEngine
public import ProgressGraph

extension Lab {
  /// The products, engines and keys that can be looked up.
  public static var wordGuides: [WordGuide] { GraphReader.wordGuides }
}
