import Testing

/// Method: a function starts a state machine that charges a card. Each version removes one condition of the repeat.
struct RepeatedStartTests {
  private static let queue = "{Type: SQS, Properties: {Queue: !GetAtt Orders.Arn}}"

  private func repeats(event: String = queue, overlay: String = "") throws -> [String] {
    let template = """
      Resources:
        Checkout:
          Type: AWS::Serverless::StateMachine
          Properties:
            Definition:
              StartAt: Charge
              States:
                Charge: {Type: Task, Resource: !GetAtt ChargeCard.Arn, Next: Mail}
                Mail: {Type: Task, Resource: !GetAtt SendMail.Arn, End: true}
        ChargeCard: {Type: AWS::Serverless::Function}
        SendMail: {Type: AWS::Serverless::Function}
        Orders: {Type: AWS::SQS::Queue}
        Starter:
          Type: AWS::Serverless::Function
          Properties:
            Policies: [{StepFunctionsExecutionPolicy: {StateMachineName: !GetAtt Checkout.Name}}]
            Events: {In: \(event)}
      """
    return try Templates(template, and: ["headway.yaml": "from: t.yaml\n" + overlay]).told.filter {
      $0.hasPrefix("HW202")
    }
  }

  @Test(arguments: [
    ("", ["HW202 guess t.yaml:17"]),
    ("nodes: {Starter: {do: [{call: Checkout, await: false, reliable: true}]}}", ["HW202 warning t.yaml:17"]),
    ("nodes: {Starter: {do: [{call: Checkout, await: false, reliable: true, key: id}]}}", []),
    ("nodes: {ChargeCard: {do: [{effect: charge, key: id}]}, SendMail: {do: [{effect: mail, key: id}]}}", []),
  ])
  func `a redelivery starts a second execution unless it is named`(_ overlay: String, _ told: [String]) throws {
    #expect(try repeats(overlay: overlay) == told)
  }

  @Test func `a scheduled starter gets no warning`() throws {
    #expect(try repeats(event: "{Type: Schedule, Properties: {Schedule: rate(1 day)}}") == [])
  }
}
