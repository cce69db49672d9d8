import CTexts

/// The parts of a `RunPage` that are the same for every run. None of them holds text from a design.
enum PagePlayer {
  /// Allows no request, and no script but `script`. `Scripts/check-formats browser` prints the hash after an edit.
  static let policy =
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; "
    + "script-src 'sha256-sr3Lb82H6LFVmZlGalY2xWfsfXc8/RzxaqSYeMEIdPQ='"

  // Without the line feed that ends each file.
  static let style = String(cString: player_style).dropLast()

  static let markup = String(cString: player_markup).dropLast()

  static let script = String(cString: player_script).dropLast()
}
