import Glibc
import LabUI
import Screen
import Testing

/// Method: the contrast of every role with its ground as WCAG 2 defines it, in the colours of xterm.
@Suite struct ThemeTests {
  @Test(arguments: [(Theme.terminal, 3.0), (.dark, 4.5), (.light, 4.5), (.highContrast, 7)], [16, 256])
  func everyColourIsLegible(theme: (theme: Theme, least: Double), colours: Int) {
    for ink in theme.theme.palette(colours: colours).inks {
      guard let text = ink.foreground.map(luminance) else { continue }
      for ground in (ink.background.map { [$0] } ?? [0, 15]).map(luminance) {
        let contrast = (max(text, ground) + 0.05) / (min(text, ground) + 0.05)
        #expect(contrast >= min(theme.least, colours == 16 ? 4.5 : 7), "\(ink)")
      }
    }
  }

  @Test(arguments: Theme.allCases) func eightColoursHideNothing(theme: Theme) {
    #expect(theme.palette(colours: 8).inks.allSatisfy { $0.foreground == nil || $0.foreground != $0.background })
  }

  private func luminance(of colour: Int) -> Double {
    var parts = [36, 6, 1].map { [0, 95, 135, 175, 215, 255][max(0, colour - 16) / $0 % 6] }
    if colour < 16 { parts = (0..<3).map { (colour >> $0 & 1) * (colour < 8 ? 205 : 255) } }
    if colour == 12 { parts = [92, 92, 255] }
    if colour >= 232 { parts = Array(repeating: 8 + 10 * (colour - 232), count: 3) }
    let linear = parts.map { pow((Double($0) / 255 + 0.055) / 1.055, 2.4) }
    return zip(linear, [0.2126, 0.7152, 0.0722]).reduce(0) { $0 + $1.0 * $1.1 }
  }
}
