import Interchange
import LabEngine
import Testing

/// Method: Compose files as people have them, each for one way in which a connection could get lost without a word.
@Suite struct ComposeImportTests {
  @Test func aSwitchIsNoHost() throws {
    let text = "services: {web: {build: ., environment: {USE_SERVER: 'on'}}, 'on': {build: .}}"
    #expect(try Imported([text], from: .compose).drawn == [])
  }

  /// An image that has to do with a broker or a database is none; what is built here is a service whatever its name.
  @Test func onlyBrokersAndDatabasesAreLeftOut() throws {
    let result = try Imported(
      [
        """
        services:
          web: {build: ., depends_on: [worker, ui, probe, redis]}
          worker: {image: 'registry:5000/acme/kafka-consumer:1', depends_on: [pay, etl]}
          etl: {image: etl-kafka, depends_on: [store]}
          ui: {image: mongo-express, depends_on: [pay]}
          probe: {image: oliver006/redis_exporter@sha256:0a}
          redis: {image: redis, build: ./cache}
          pay: {image: acme/pay}
          store: {image: 'bitnami/postgresql:16'}
          idle: {image: mysql}
          events: {image: confluentinc/cp-kafka}
        """
      ], from: .compose)
    #expect(
      result.drawn == [
        "ui -rpc-> pay", "web -rpc-> probe", "web -rpc-> redis", "web -rpc-> ui", "web -rpc-> worker",
        "worker -rpc-> etl", "worker -rpc-> pay",
      ])
    #expect(result.text.contains("- write: store"))
    let cure = "`x-lab: {kind: service}` keeps it"
    #expect(
      result.remarks == [
        "10: `idle` is left out because it is a database that no service uses; \(cure)",
        "11: `events` is left out because its image is a message broker; \(cure)",
      ])
  }

  @Test func addressesAreFoundWhereverTheyStand() throws {
    let result = try Imported(
      [
        """
        services:
          a: {build: ., links: ['api:backend', store]}
          b: {build: ., environment: {DATABASE: 'postgres://u:p@db/app?x=1', SEARCH_HOST: api, MODE: api}}
          c: {build: ., links: ['api:backend'], environment: ['URL=http://backend', 'MORE=${PAY:-http://pay:80/x}']}
          d: {build: ., environment: ['DSN=host=db user=d', 'AUTH_ADDR=${AUTH_ADDR}'], env_file: .env}
          api: {build: .}
          pay: {build: ., container_name: till, environment: {SELF: 'http://pay'}}
          e: {build: ., environment: {PAY: 'till:80', CARDS: 'https://cards.test/v1', ME: 'http://localhost:1'}}
          db: {image: postgres}
        include: [other.yaml, {path: [third.yaml]}]
        """
      ], from: .compose)
    #expect(result.drawn == ["a -rpc-> api", "b -rpc-> api", "c -rpc-> api", "c -rpc-> pay", "e -rpc-> pay"])
    #expect(result.text.contains("- write: b_db") && result.text.contains("- write: d_db"))
    #expect(
      result.remarks == [
        "2: there is no service `store`, named by `a`",
        "5: the address in `AUTH_ADDR` of `d` is set outside this file",
        "5: `.env` is not read, so the addresses that it gives `d` are unknown",
        "8: `cards.test` in `CARDS` of `e` is not a service in this file, so it is left out",
        "10: `other.yaml` is not read; import it together with this file",
        "10: `third.yaml` is not read; import it together with this file",
      ])
  }

  @Test func whatAServiceExtendsIsPartOfIt() throws {
    let result = try Imported(
      [
        """
        services:
          base: {image: x, depends_on: [pay]}
          shop: {extends: base}
          web: {extends: {service: shop}, depends_on: [shop]}
          far: {extends: {service: app, file: common.yaml}}
          odd: {extends: odd}
          pay: {image: p}
        """
      ], from: .compose)
    #expect(result.drawn == ["base -rpc-> pay", "shop -rpc-> pay", "web -rpc-> pay", "web -rpc-> shop"])
    #expect(
      result.remarks == [
        "5: `app` is defined in `common.yaml`, which is not read; import that file too", "6: `odd` extends itself",
      ])
  }

  @Test(arguments: [
    "$HOST:80", "${URL}", "${NONE:-${HOST}}:80", "${EMPTY:-pay}", "${EMPTY-other}pay", "${HOST:?needed}",
    "${HOST:+pay}",
    "http://pay:${PORT}/x", "${HOST:-other}",
  ])
  func variablesAreFilledIn(_ address: String) throws {
    let result = try Imported(
      ["services:\n  shop: {environment: {PAY_ADDR: '\(address)'}}\n  pay: {build: .}"],
      beside: [".env": "# hosts\r\nexport HOST=pay # ours\r\nEMPTY=\r\nURL=\"http://${HOST}\"\r\n"])
    #expect(result.drawn == ["shop -rpc-> pay"])
    #expect(result.remarks.isEmpty)
  }

  @Test func theEnvironmentWinsOverItsFiles() throws {
    let result = try Imported(
      ["services: {a: {env_file: a.env, environment: {X_HOST: b, Z_HOST: }}, b: {}, c: {}, d: {}, e: {}}"],
      beside: ["a.env": "X_HOST=c\nY_HOST=d", ".env": "Z_HOST=e"])
    #expect(result.drawn == ["a -rpc-> b", "a -rpc-> d", "a -rpc-> e"])
  }

  @Test func aNoteStandsOnceAndIsAboutHostsOnly() throws {
    let own = "{environment: {AT: '03:00', ADDR: ':8080', PASSWORD: 'me:1234', BANK: 'https://bank.test'}}"
    let result = try Imported(["services:\n  a: \(own)\n  b: \(own)\n  c: \(own)"])
    #expect(
      result.remarks == [
        "2: `bank.test` in `BANK` of `a`, `b` and `c` is not a service in this file, so it is left out"
      ])
  }

  @Test func aNameThatBecomesAChannelIsNotCalledLeftOut() throws {
    let own = "{environment: {JOBS_QUEUE_URL: jobs}}"
    let result = try Imported(["services:\n  web: \(own)\n  worker: \(own)"])
    #expect(result.remarks.isEmpty)
  }

  @Test func variablesTellWhichWayRecordsGo() throws {
    let result = try Imported([
      """
      services:
        a: {environment: {TOPIC: raw, TOPIC_PARTITIONS: 3, QUEUE_CONNECTION: sync}}
        b: {environment: {INPUT_TOPIC: raw, DLQ_TOPIC: bad, GROUP_ID: b, QUEUE_URL: 'http://localhost:1/0/jobs'}}
        worker: {environment: {QUEUE_NAME: jobs}}
      """
    ])
    #expect(Set(result.drawn).isSuperset(of: ["a -topic:raw-> b", "b -queue:jobs-> worker"]))
    #expect(result.text.contains("raw: {kind: topic, dlq: bad}") && result.remarks.isEmpty)
  }

  @Test func laterFilesChangeEarlierOnes() throws {
    let result = try Imported(
      [
        "services:\n  a: {image: a, depends_on: [b], environment: {PAY: 'http://b'}}\n  b: {image: b}\n",
        "services:\n  a: {environment: {PAY: 'http://c'}}\n  b: {depends_on: [c, d]}\n  c: {image: c}\n",
      ], from: .compose)
    #expect(result.drawn == ["a -rpc-> b", "a -rpc-> c", "b -rpc-> c"])
    #expect(result.remarks == ["3: there is no service `d`, named by `b`"])
  }

  @Test func whatALaterFileTakesBackIsNamed() throws {
    let result = try Imported(
      [
        "services:\n  a: {image: a, depends_on: [b]}\n  b: {image: b}\n  c: {image: c}\n",
        "services:\n  a:\n    ports: !reset []\n    depends_on: !override [c]\n",
      ], from: .compose)
    #expect(result.remarks == ["4: `!override` is ignored, so the earlier entries of `depends_on` remain"])
  }

  /// Names that a graph file cannot have are changed, and whoever has a name that it can have keeps it.
  @Test func newNamesAreReported() throws {
    let result = try Imported(
      ["services:\n  a.b: {build: .}\n  a-b: {build: ., depends_on: [a.b]}\n  start: {build: .}\n"], from: .compose)
    #expect(result.drawn == ["a-b -rpc-> a-b-2"])
    #expect(
      result.remarks == [
        "2: `a.b` is called `a-b-2` in the graph file", "4: `start` is called `start-2` in the graph file",
      ])
  }

  /// Nobody says that what a service does must happen once: where several ways lead to it, nothing is doubled.
  @Test func aGuessDoublesNothing() throws {
    let result = try Imported(
      [
        """
        services:
          web: {build: ., depends_on: [a, b]}
          a: {build: ., depends_on: [shared, db]}
          b: {build: ., depends_on: [shared, db]}
          shared: {build: ., depends_on: [db, leaf]}
          leaf: {build: .}
          db: {image: postgres}
        """
      ], from: .compose)
    #expect(result.calm.isEmpty, "\(result.text)")
    #expect(result.text.contains("- write: a_db") && result.text.contains("- read: shared_db"))
  }
}
