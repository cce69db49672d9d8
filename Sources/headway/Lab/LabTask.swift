import LabUI
import Lessons
import Primitives
import Remedies
import Results
import Stepping
import Tracing

/// The work that the lab does in the background.
enum LabTask: JobTask {
  enum Slot { case request, check, originalCheck, coupling, crashPreview, story, fixCheck, challenge }

  /// What a key has asked for. One that gives way is cancelled by the next request, and any other refuses it.
  case request(givesWay: Bool)
  /// The search for the highest load, which is a request too.
  case loadSearch
  /// The check behind the list of problems. It is automatic if the lab has started it by itself.
  case check(faults: Int, isAutomatic: Bool)
  /// The check of the unedited design, if an edit came before its end.
  case originalCheck(faults: Int)
  /// The runs behind the views of coupling.
  case coupling
  case crashPreview(NodeID, LabPoint)
  case story(StoryWork)
  /// The check of the design that a tried fix would give.
  case fixCheck(text: String)
  /// The verdict on the latest design of a challenge.
  case challenge

  var slot: Slot {
    switch self {
    case .request, .loadSearch: .request
    case .check: .check
    case .originalCheck: .originalCheck
    case .coupling: .coupling
    case .crashPreview: .crashPreview
    case .story: .story
    case .fixCheck: .fixCheck
    case .challenge: .challenge
    }
  }
}

/// What a job of the lab returns or publishes.
indirect enum LabResult: Sendable {
  /// A copy of the session that has done something, and what there is to say of it.
  case session(LabSession, then: AppEvent?)
  case event(AppEvent)
  /// The findings of a check that is still running.
  case found([ViolationReport], isDue: Bool)
  case checked(GraphReport, faults: Int)
  case studied(LoadStudy)
  case remedied(FixPlan)
  /// An explanation without its fix yet.
  case explained(Explanation, branch: Int)
  case lesson(LessonCopy)
  case judged(ChallengeVerdict?)
}

typealias LabJob = Job<LabResult>
