import LabEngine
import LabGraph
import Primitives
import Results
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// Colour only repeats what a glyph or a word says, and the default colours can be read on black and on
/// white. That NO_COLOR takes away colour and nothing else is seen at the terminal itself (`LabTerminalTests`).
@Suite struct ColorAccessibilityTests {
  /// Method: every state that a thing can be in, one after the other in the same place of the same pane, as characters
  /// alone; no two may look alike.
  @Test(arguments: GlyphSet.allCases, [false, true])
  func everyHealthHasItsOwnCharacters(glyphs: GlyphSet, isList: Bool) throws {
    var seen: Set<String> = []
    for health in PlaceStatus.Health.allCases {
      var state = try Checkout.state(glyphs: glyphs)
      state.map.look.isList = isList
      state.moment.nodes[0].health = health
      let isNew = seen.insert(state.text).inserted
      #expect(isNew, "\(health)")
    }
  }

  @Test(arguments: GlyphSet.allCases) func everyVerdictHasItsOwnCharacters(glyphs: GlyphSet) throws {
    var seen: Set<String> = []
    for verdict in [PropertyStatus.Verdict.holds, .violated, .open, .observed] {
      var state = try Checkout.state(glyphs: glyphs)
      state.focus = .properties
      state.isEnlarged = true
      state.moment.properties = [PropertyStatus("once charge", verdict)]
      // The glyph alone must do: the words behind it may be cut off.
      let isNew = seen.insert(String(state.drawn().lines()[2].prefix(4))).inserted
      #expect(isNew, "\(verdict)")
    }
  }

  /// Method: a message that arrives, one that is lost and one under way are told apart without colour, and so are calls
  /// and records.
  @Test(arguments: GlyphSet.allCases) func fatesOfMessagesDiffer(glyphs: GlyphSet) throws {
    let graph = try Checkout.graph()
    let passages = Checkout.traffic(in: graph).passages
    var seen: Set<String> = []
    let end = RunStep(9, at: .start)
    for fate in [Passage.Fate.underWay, .arrived(end), .lost(end, .dropped)] {
      for content in [Passage.Content.call, .record] {
        var state = try Checkout.state(step: 40, glyphs: glyphs)
        var passage = passages[0]
        (passage.content, passage.fate) = (content, fate)
        state.history.traffic.passages = [passage]
        state.focus = .lanes
        state.isEnlarged = true
        let isNew = seen.insert(state.text).inserted
        #expect(isNew, "\(fate) \(content)")
      }
    }
  }

  @Test func theDefaultThemeLeavesTextAndGroundToTheTerminal() {
    let palette = Theme.terminal.palette(colours: 256)
    #expect(palette.inks.allSatisfy { $0.background == nil } && palette[.plain].foreground == nil)
  }
}
