import LabEngine
package import Tracing

/// The requests of a run at one moment. Each is read on demand, because a screen follows one of thousands.
package struct MomentRequests: Equatable, Sendable {
  /// Those of the whole branch.
  package let attempts: RunAttempts
  let survey: TrackSurvey

  package func progress(of root: UInt64) -> RequestProgress { RequestProgress(of: root, in: survey.track, attempts) }

  /// The rest follows from the state of the run, which the moment compares.
  package static func == (left: Self, right: Self) -> Bool { left.survey.track.step == right.survey.track.step }
}
