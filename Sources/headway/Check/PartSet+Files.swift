import Checking
import DesignRules
import Documents
import LabEngine
import Reporting
import Results

/// The parts of a sharded check as `merge` and `fix --from` read them.
extension PartSet {
  static func read(_ paths: [String]) throws -> PartSet {
    let files = try paths.map { path in
      do {
        return try PartFile(InputFile.read(path, limit: PartFile.sizeLimit), name: GraphPaths.shown(path))
      } catch let failure as InputFile.Failure {
        throw CommandFailure.unreadable(path, failure)
      } catch let failure as JSONError {
        throw CommandFailure.invalid("shard result", in: GraphPaths.shown(path), failure)
      }
    }
    return try explainingFailures { try PartSet(files) }
  }

  /// Turns what is wrong with the parts into the failure of a command.
  static func explainingFailures<Value>(of body: () throws -> Value) throws -> Value {
    do {
      return try body()
    } catch let failure as PartSet.Incoherent {
      throw CommandFailure.cannot(failure.message)
    } catch let failure as JSONError {
      throw CommandFailure.invalid("shard result", in: "a part", failure)
    }
  }

  var rules: RuleOptions { RuleArguments.options(of: order.rules.compactMap(RuleArguments.Regrading.init)) }
}
