import Checking
import LabEngine
import LabTesting
import Results
import SpanChecking
import Testing

/// Method: recordings of real libraries that lose context, hide failures or record twice. Each has a README.
@Suite struct InstrumentationTests {
  /// The verdict, then the findings.
  private static let recordings: [(name: String, plain: String, complete: String)] = [
    ("celery-killed-before-effect", "pass", "inconclusive"),
    ("celery-retries-after-effect", "fail DUP charge", "fail DUP charge"),
    ("confluent-killed-after-effect", "inconclusive", "inconclusive"),
    ("grpc-aborted", "pass", "pass"),
    ("kafka-python-healthy", "inconclusive", "inconclusive"),
    ("kafka-python-raises-after-effect", "inconclusive", "inconclusive"),
    ("pika-poison", "pass", "inconclusive LOST orders?"),
    ("psycopg-commits-twice", "inconclusive HW601 pay? HW601 pay?", "fail HW601 pay HW601 pay"),
    ("psycopg-fails-after-commit", "inconclusive DUP charges? DUP ledger?", "inconclusive DUP charges? DUP ledger?"),
    ("psycopg-retries-transaction", "pass", "pass"),
    ("sns-to-sqs-drop", "pass", "fail LOST orders"),
    ("sqlalchemy-healthy", "pass", "pass"),
    ("sqs-boto3sqs-poison", "pass", "inconclusive"),
    ("sqs-boto3sqs-raises-after-effect", "inconclusive", "inconclusive"),
    ("sqs-botocore-healthy", "inconclusive", "inconclusive"),
    ("temporal-child-healthy", "pass", "pass"),
    ("temporal-killed-inner-span", "fail DUP charge", "fail DUP charge"),
    ("temporal-raises-after-inner-span", "fail DUP charge", "fail DUP charge"),
    ("temporal-saga-compensated", "pass", "pass"),
    ("temporal-saga-incomplete", "pass", "fail SAGA checkout"),
    ("temporal-terminated", "pass", "inconclusive"),
    ("temporal-untraced-client-healthy", "pass", "pass"),
    ("temporal-untraced-client-timeout", "fail DUP charge", "fail DUP charge"),
  ]
  private static let key =
    "spans: {fields: {order_id: [{url.path: '/orders/{order_id}'}, {url.path: '/charge/{order_id}'}]}}"

  private func summary(_ system: ObservedSystem) -> String {
    (["\(system.verdict)"] + system.findings).joined(separator: " ")
  }

  @Test(arguments: Sweep.table(recordings))
  func `the verdict is right, or says that the spans do not show enough`(
    _ name: String, _ plain: String, _ complete: String
  ) throws {
    #expect(summary(try Recording(name).observed()) == plain)
    #expect(summary(try Recording(name).observed(isComplete: true)) == complete)
    try Recording(name).checkUnderDamage()
  }

  @Test(
    arguments: Sweep.table([
      "confluent-killed-after-effect", "kafka-python-raises-after-effect", "sqs-boto3sqs-raises-after-effect",
      "kafka-python-healthy", "sqs-botocore-healthy",
    ]))
  func `a business key ties work outside a delivery to its order`(_ name: String) throws {
    #expect(try Recording(name).observed().gaps.contains("outside a delivery"))
    let keyed = Recording(name, adding: Self.key)
    let system = try keyed.observed(isComplete: true)
    #expect(summary(system) == (name.hasSuffix("healthy") ? "pass" : "fail DUP charge"))
    #expect(system.report.spans?.triggers == 6)
    try keyed.checkUnderDamage()
  }

  @Test func `an effect that failed and was retried is named as not judged`() throws {
    let gaps = try Recording("temporal-raises-after-effect").observed().gaps
    #expect(gaps.contains("`checkout/charge`: failed and was retried for 1 trigger"))
  }

  @Test(arguments: ["temporal-raises-after-inner-span", "temporal-killed-inner-span"])
  func `a run fits although two spans show each try`(_ name: String) throws {
    var system = try Recording(name).observed()
    system.addFits(isForAll: false, RunOptions(), triesPairs: false, pace: { .goOn }, save: { _, _ in nil })
    #expect(system.report.spans?.evidence.first?.fit?.faults.first?.count == 1)
  }
}
