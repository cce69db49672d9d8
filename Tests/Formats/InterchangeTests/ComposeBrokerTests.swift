import Interchange
import LabEngine
import Testing

/// Method: a Compose project whose broker is built here, and whose variables name a topic without a direction.
@Suite struct ComposeBrokerTests {
  private func drawn(broker: String = "KAFKA_ADVERTISED_LISTENERS", ledger: String = "") throws -> [String] {
    let text = """
      services:
        till: {build: ., ports: [80], depends_on: [bus], environment: {KAFKA_TOPIC: sales}}
        ledger: {build: ., depends_on: [bus], environment: {KAFKA_TOPIC: sales}, \(ledger)}
        bus: {build: ./bus, environment: {\(broker): 'PLAINTEXT://bus:9092'}}
      """
    return try Imported([text], from: .compose).drawn
  }

  @Test(arguments: ["KAFKA_ADVERTISED_LISTENERS", "KAFKA_CFG_ADVERTISED_LISTENERS"])
  func aServiceWithTheSettingsOfABrokerIsOne(_ variable: String) throws {
    #expect(try drawn(broker: variable) == ["till -topic:sales-> ledger"])
  }

  @Test func aClientOfABrokerStaysAService() throws {
    #expect(try drawn(broker: "KAFKA_BOOTSTRAP_SERVERS").contains("till -rpc-> bus"))
  }

  @Test func aServiceWithAPortIsNotTakenForTheConsumer() throws {
    #expect(try !drawn(ledger: "ports: [81]").contains("till -topic:sales-> ledger"))
  }
}
