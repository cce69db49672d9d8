/// The file that a design begins as: one client, which does nothing yet.
enum NewDesign {
  /// Throws if anything exists at the path.
  static func create(at path: String) throws(CommandFailure) {
    guard [".yaml", ".yml"].contains(where: path.hasSuffix), !GraphPaths.stem(of: path).isEmpty else {
      throw CommandFailure(message: "the file of a design needs a name that ends in .yaml", status: 64)
    }
    let text = "nodes:\n  client: {kind: client, do: []}\n"
    let exists = CommandFailure.cannot("'\(path)' exists already, and was left as it is")
    guard !GraphPaths.exists(path) else { throw exists }
    let isCreated: Bool
    do { isCreated = try OutputFile(path).create(Array(text.utf8)) } catch { throw .cannot(error.message) }
    if !isCreated { throw exists }
  }
}
