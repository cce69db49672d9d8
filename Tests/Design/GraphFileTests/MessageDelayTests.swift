import GraphFile
import Testing

/// Method: two sends to one queue, the first with a delay of five minutes.
@Suite struct MessageDelayTests {
  @Test(arguments: [
    ("sqs_fifo", "0s", true), ("sqs_fifo", "1m", true), ("sqs_fifo", "5m", false), ("sqs", "0s", false),
  ])
  func `a FIFO queue of SQS has one delay`(product: String, second: String, isReported: Bool) {
    let text = """
      channels: {mails: {product: \(product)}}
      nodes:
        web: {kind: client, do: [{send: mails, delay: 5m}, {send: mails, delay: \(second)}]}
        mailer: {trigger: mails, do: [{effect: mail}]}
      expect: {}
      """
    let decoded = GraphReader.decode(text, file: "mails.yaml")
    #expect(decoded.graph != nil)
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == (isReported ? ["delay"] : []))
  }
}
