import DesignRules
import Diagnostics
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Edits that pass a check, or a part of it, and would make the real system worse.
@Suite struct CautiousRemedyTests {
  @Test(arguments: [("", 1), ("{write: job, to: running, from: [queued]}, ", 0)])
  func `a guard takes its states from a read only if the row has not changed since`(_ claim: String, _ count: Int)
    throws
  {
    let design = """
      rows: {job: {by: id, states: [queued, running, done], initial: queued}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api:
          do: [{read: job, is: {running: [{stop: taken}], done: [{stop: done}]}}, \(claim){write: job, to: done}]
      """
    #expect(Proposer(try #require(Draft(load(design))), about: ["api"]).guardsFromReads.count == count)
  }

  private func offers(for design: String) -> [String] { plan(load(design), mostRuns: 3_000).offers.map(\.text) }

  /// The design after each proposal.
  private func edits(of kind: RemedyKind, about name: String, in design: String) throws -> [String] {
    let proposer = Proposer(try #require(Draft(load(design))), about: [name])
    return proposer.proposals(of: kind).map { String(decoding: proposer.draft.making($0).bytes, as: UTF8.self) }
  }

  @Test(arguments: ["{effect: welcome}", "{choose: {known: [{effect: welcome}], unknown: [{fail: bad_address}]}}"])
  func `a node that becomes durable does not retry an optional call forever`(mail: String) {
    let design = """
      nodes:
        app: {kind: client, do: [{call: members, timeout: 30s}]}
        members: {do: [{call: bank, key: id}, {write: member, key: id}, {call: mailer, key: id, on_error: ignore}]}
        bank: {kind: external, idempotency: true, do: [{effect: fee}]}
        mailer: {kind: external, idempotency: true, do: [\(mail)]}
      expect: {once: [fee], all_or_none: [[fee, member]]}
      """
    let durable = offers(for: design).filter { $0.contains("work: durable") }
    #expect(!durable.isEmpty && durable.allSatisfy { $0.contains("on_error: ignore, retry: 0") })
  }

  @Test(arguments: ["", ", {fail: unavailable}"])
  func `a failover is not switched off by endless retries`(ending: String) throws {
    let design = """
      nodes:
        donor: {kind: client, do: [{call: gifts, timeout: 30s}]}
        gifts: {do: [{call: first, timeout: 5s, on_error: [{call: second}\(ending)]}]}
        first: {kind: external, do: [{effect: card, key: id}]}
        second: {kind: external, do: [{effect: wallet, key: id}]}
      expect: {exclusive: [[card, wallet]]}
      """
    #expect(try edits(of: .durable, about: "gifts", in: design).first?.contains("retry: 0") == true)
    let found = plan(load(design), mostRuns: 3_000)
    #expect(found.verdict == .fail && found.offers.allSatisfy(\.behaviorChanges.isEmpty))
  }

  @Test(arguments: [("", false), (", undo: {effect: refund, key: id}", true)])
  func `a booking moves behind a payment only if the design can refund that`(undo: String, isMoved: Bool) {
    let design = """
      nodes:
        site: {kind: client, do: [{call: trip, key: id}]}
        trip:
          work: durable
          do:
            - {reply: started}
            - {call: airline, key: id, retry: 3}
            - {call: bank, key: id\(undo)}
        airline: {kind: external, do: [{effect: seat, key: id}]}
        bank:
          kind: external
          idempotency: true
          do: [{choose: {accepted: [{effect: charge, key: id}], refused: [{fail: declined}]}, recorded: true}]
      expect: {all_or_none: [[seat, charge]]}
      """
    let changes = plan(load(design), mostRuns: 3_000).offers.flatMap(\.changes)
    #expect(changes.contains { $0.kind == .lastStep } == isMoved)
  }

  private static let deposit = """
    rows: {slot: {by: slot_id, states: [held, confirmed, released], initial: held}}
    nodes:
      patient: {kind: client, do: [{call: clinic}]}
      clinic:
        do:
          - {read: slot, is: {released: [{stop: expired}]}}
          - {effect: deposit, key: slot_id}
          - {write: slot, to: confirmed}
      reaper:
        trigger: every 5m
        do: [{scan: slot, in: [held], older: 15m, do: [{write: slot, from: [held], to: released, else: []}]}]
    workflow: {unique: [slot_id]}

    """

  @Test func `a guard after a payment says that a refused request needs a refund`() {
    let guarded = offers(for: Self.deposit)
    #expect(!guarded.isEmpty && guarded.allSatisfy { $0.contains("if this write is refused, take back deposit") })
  }

  @Test(arguments: [(2, true), (1, false)])
  func `the error branch of a second instance can win the row too`(instances: Int, isWarned: Bool) throws {
    let design = """
      rows: {renewal: {by: domain_id, states: [due, renewed, unpaid]}}
      nodes:
        owner: {kind: client, do: [{write: renewal, from: [missing], to: due, else: []}]}
        renewer:
          instances: \(instances)
          concurrency: 1
          trigger: cron 1h
          do:
            - scan: renewal
              in: [due]
              do:
                - {call: cards, key: domain_id, on_error: [{write: renewal, to: unpaid}, {stop: unpaid}]}
                - {write: renewal, to: renewed}
        cards: {kind: external, do: [{effect: fee, key: domain_id}]}
      """
    let guarded = try edits(of: .transition, about: "renewer", in: design).filter { $0.contains("renewed, from:") }
    #expect(!guarded.isEmpty && guarded.allSatisfy { $0.contains("if this write is refused") == isWarned })
  }

  @Test func `such a guard is no partial remedy`() throws {
    let guards = Proposer(try #require(Draft(load(Self.deposit))), about: ["clinic"]).conditionalWrites.joined()
    #expect(!guards.isEmpty && guards.allSatisfy { !$0.isModest || $0.pattern != .conditionalWrite })
    let found = plan(load(Self.deposit + "expect: {implies: [{if: deposit, then: {slot: confirmed}}]}"))
    #expect(found.verdict == .fail && found.offers.flatMap(\.changes).allSatisfy { $0.pattern != .conditionalWrite })
  }

  @Test func `a partial remedy invents no undo, and keeps the edits that stand alone`() throws {
    let design = """
      channels: {payments: {product: kafka, key: card_id}}
      nodes:
        terminal: {kind: client, do: [{publish: payments}]}
        scorer:
          engine: flink
          checkpoint: 30s
          trigger: payments
          do: [{choose: {suspicious: [{call: cards}, {call: cases}], normal: []}}]
        cards: {do: [{effect: freeze, key: payment_id}]}
        cases: {do: [{effect: case}]}
      expect: {at_most_once: [freeze, case], all_or_none: [[freeze, case]]}
      """
    let kinds = try #require(plan(load(design), mostRuns: 8_000).partial).fix.changes.map(\.kind)
    #expect(kinds.contains(.key) && !kinds.contains(.undo))
  }

  @Test func `work that nothing can refuse is finished, and not undone`() throws {
    let design = """
      nodes:
        provider: {kind: client, do: [{call: webhooks, key: event_id, retry: 5}]}
        webhooks: {do: [{reply: received}, {call: accounts, retry: 2}, {effect: receipt, key: event_id}]}
        accounts: {do: [{write: credits}]}
      expect: {once: [credits, receipt], all_or_none: [[credits, receipt]]}
      """
    #expect(try !#require(offers(for: design).first).contains("undo"))
  }

  @Test func `no timeout lets the work after a wait run without its signal`() throws {
    func proposesTimeout(_ steps: String) throws -> Bool {
      let design = """
        nodes:
          agent: {kind: client, do: [{call: lease}]}
          lease: {work: durable, do: [{reply: started}, {call: esign}, \(steps)]}
          esign: {do: [{signal: signed}]}
        """
      return Proposer(try #require(Draft(load(design))), about: ["lease"]).timeouts.joined().contains {
        $0.subject == "wait"
      }
    }
    #expect(try !proposesTimeout("{wait: signed}, {effect: tenancy, key: id}"))
    #expect(try proposesTimeout("{wait: {signed: [{effect: tenancy, key: id}]}}"))
  }

  @Test func `the removal of all retries is a last resort`() throws {
    let design = "nodes: {web: {kind: client, do: [{call: wallet, retry: 2}]}, wallet: {do: [{effect: gems}]}}"
    let changes = Proposer(try #require(Draft(load(design))), about: ["wallet"]).fewerRetries.joined()
    #expect(changes.map(\.isLastResort) == [true])
  }

  @Test(arguments: [(", {write: job, to: done}", true), ("", false)])
  func `a sweep does not release a row that waits for a callback`(ending: String, isSwept: Bool) throws {
    let design = """
      rows: {job: {by: job_id, states: [submitted, done]}}
      channels: {jobs: {kind: queue}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        vendor: {kind: client, do: [{call: callback}]}
        worker: {trigger: jobs, do: [{write: job, from: [missing], to: submitted, else: []}\(ending)]}
        callback: {do: [{write: job, from: [submitted], to: done, else: []}]}
      expect: {ends: {job: [done]}}
      """
    #expect(Proposer(try #require(Draft(load(design))), about: ["worker"]).sweeps.isEmpty != isSwept)
  }

  @Test(arguments: [("key: edit_id", true), ("key: product_id", false)])
  func `dead letters that give up an order say so`(identity: String, isSaid: Bool) throws {
    let design = """
      channels: {edits: {kind: topic, key: product_id}}
      nodes:
        web: {kind: client, do: [{publish: edits}]}
        feed: {trigger: edits, do: [{effect: entry, \(identity)}]}
      """
    let fix = try #require(plan(load(design), mostRuns: 3_000).offers.first)
    #expect(fix.text.contains("dlq: true"))
    #expect(fix.text.contains("must not overwrite a later one with its product_id") == isSaid)
    #expect(fix.changes.assumptions.contains { $0.contains("out of order") } == isSaid)
  }

  @Test(arguments: [("", true), (", on_error: [{reply: unavailable}]", false)])
  func `a call becomes a message only if its callee reports no failure`(fallback: String, isProposed: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay\(fallback)}]}
        pay: {do: [{effect: charge}]}
      """
    let changes = Proposer(try #require(Draft(load(design))), about: ["shop"]).proposals(of: .queue).joined()
    #expect(changes.contains { $0.subject == "web -> shop" } == isProposed)
  }

  @Test func `long waits between deliveries come after short ones`() throws {
    let design = """
      channels: {photos: {kind: queue, dlq: true, redrive: desk}}
      nodes:
        agency: {kind: client, do: [{send: photos}]}
        ingest: {trigger: photos, do: [{call: search, key: id}]}
        search: {do: [{write: entry, key: id}]}
      expect: {eventually: [entry], rides_out: {search: 2d}}
      """
    #expect(try #require(offers(for: design).first).contains("backoff: [10s, 1m, 10m, 4h]"))
  }

  @Test(arguments: [("dirty", false), ("placed", true)])
  func `no guard refuses the next change of a row that is marked for a sync`(state: String, isGuarded: Bool) throws {
    let design = """
      rows: {contact: {by: contact_id, states: [\(state), done]}}
      nodes:
        clerk: {kind: client, do: [{call: crm}]}
        crm: {do: [{write: contact, to: \(state)}]}
        job: {trigger: every 5m, do: [{scan: contact, in: [\(state)], do: [{write: contact, to: done}]}]}
      expect: {ends: {contact: [done]}}
      """
    #expect(try edits(of: .transition, about: "crm", in: design).contains { $0.contains("[missing]") } == isGuarded)
  }

  @Test func `a late write that records an effect succeeds after a sweep`() throws {
    let design = """
      rows: {run: {by: run_id, states: [due, sending, sent], initial: due}}
      nodes:
        clerk: {kind: client, do: [{call: payroll}]}
        payroll:
          do: [{write: run, to: sending}, {call: bank}, {write: run, to: sent}]
        janitor:
          trigger: every 30m
          do: [{scan: run, in: [sending], older: 30m, do: [{write: run, from: [sending], to: due, else: []}]}]
        bank: {kind: external, do: [{effect: salaries}]}
      expect: {once: [{salaries: run_id}]}
      """
    #expect(try edits(of: .transition, about: "payroll", in: design).first?.contains("[sending, due]") == true)
    let keyed = try edits(of: .providerKeys, about: "payroll", in: design)
    #expect(!keyed.isEmpty && keyed.allSatisfy { $0.contains("bank, key: run_id") })
  }

  @Test(arguments: [("", "retry: 3, key: request_id}"), (", key: mail_id", "{call: cms, retry: 3}")])
  func `the retry of a client sends an id unless each effect has its own`(key: String, call: String) throws {
    let design = "nodes: {web: {kind: client, do: [{call: cms}]}, cms: {do: [{effect: mail\(key)}]}}"
    #expect(try edits(of: .retry, about: "cms", in: design).first?.contains(call) == true)
  }

  @Test(arguments: [("", ", retry: 3"), (", retry: 3", "")])
  func `the first query of a new workflow gives up, unless its caller retries`(retry: String, limit: String)
    throws
  {
    let design = """
      nodes:
        till: {kind: client, do: [{call: cards\(retry)}]}
        cards: {do: [{read: card, row: id, missing: [{call: fraud}, {call: basket}, {write: spent}]}]}
        fraud: {do: [{compute: score}]}
        basket: {do: [{effect: credit}]}
      """
    let text = try #require(try edits(of: .durable, about: "cards", in: design).first)
    #expect(text.contains("{call: fraud\(limit)}, {call: basket}"))
  }

  @Test(arguments: [("30s", true), ("none", false)])
  func `a node that becomes durable still reaches its undo while a caller waits`(timeout: String, givesUp: Bool) throws
  {
    let design = """
      nodes:
        app: {kind: client, do: [{call: topup, timeout: \(timeout)}]}
        topup: {do: [{call: wallet.debit, undo: {call: wallet.refund}}, {call: carrier}, {call: ledger}]}
        ledger: {do: [{write: entry}]}
        wallet: {handlers: {debit: [{write: debit}], refund: [{write: refund}]}}
        carrier: {kind: external, do: [{effect: airtime}]}
      """
    let text = try #require(try edits(of: .durable, about: "topup", in: design).first)
    #expect(text.contains("{call: carrier, retry: 3}") == givesUp && text.contains("undo: {call: wallet.refund}"))
    // The airtime has no undo, so the work after it has to be finished.
    #expect(text.contains("{call: ledger}"))
  }

  @Test func `a saga whose steps are in a block also gets a limit on its retries`() throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: topup}]}
        topup: {do: [{do: [{write: debit, undo: {write: refund}}]}, {call: carrier}]}
        carrier: {kind: external, do: [{effect: airtime}]}
      """
    #expect(try edits(of: .durable, about: "topup", in: design).first?.contains("{call: carrier, retry: 3}") == true)
  }

  @Test func `dead letters for a consumer that retries in place still let it wait out an outage`() throws {
    let design = """
      channels: {alarms: {product: kafka, start: earliest}}
      nodes:
        sensor: {kind: client, do: [{publish: alarms}]}
        alerts: {trigger: {alarms: {on_error: retry}}, do: [{call: pager, key: id}]}
        audit: {trigger: {alarms: {on_error: retry, backoff: 1s}}, do: [{call: archive, key: id}]}
        pager: {do: [{effect: page, key: id}]}
        archive: {do: [{write: entry, key: id}]}
      scenarios:
        outage: {faults: [{down: pager, at: 0s, for: 1h}, {down: archive, at: 0s, for: 1h}], result: done}
        poison: {faults: [{poison: alerts/pager}], result: parked}
      """
    let edited = try #require(try edits(of: .deadLetters, about: "alarms", in: design).first)
    #expect(check(load(edited)).scenarios.map(\.passed) == [true, true], "\(edited)")
  }

  @Test func `a lease covers the wait for a callee with fewer slots`() throws {
    let design = """
      channels: {jobs: {kind: queue}}
      nodes:
        hook: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, concurrency: 16, do: [{compute: unpack, takes: 9m}, {call: runner, timeout: 20m}]}
        runner: {concurrency: 4, do: [{compute: build, takes: 150s}]}
      """
    #expect(try edits(of: .lease, about: "jobs", in: design).first?.contains("lease: 30m") == true)
  }

  @Test(arguments: ["", ", expires: 10m"])
  func `dead letters are a last resort for a stream join, and none within a window`(window: String) throws {
    let design = """
      rows: {seen: {by: id, in: matcher\(window)}}
      channels: {visits: {kind: topic, key: id}, sales: {kind: topic, key: id}}
      nodes:
        shop: {kind: client, do: [{publish: visits}, {publish: sales}]}
        matcher:
          kind: stream
          handlers: {visits: [{write: seen, to: found}], sales: [{read: seen, found: [{effect: fee}]}]}
      """
    let proposals = Proposer(try #require(Draft(load(design))), about: ["visits"]).deadLetters.filter { !$0.isEmpty }
    #expect(proposals.isEmpty != window.isEmpty && proposals.allSatisfy { $0.contains(where: \.isLastResort) })
  }

  @Test func `a transaction that has switched its inbox off gets it back`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: registrar, retry: 2}]}
        registrar: {do: [{tx: [{write: place}, {write: enrolment}], dedup: false}]}
      expect: {once: [place, enrolment]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["registrar"])
    let inbox = proposer.draft.making(try #require(proposer.instances(of: .inbox).first))
    #expect(check(inbox.loaded).verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [("", false), ("{reply: started}, ", true)])
  func `retries become endless only after the caller has its answer`(reply: String, isEndless: Bool) throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: shop, key: id, timeout: 20s}]}
        shop: {work: durable, do: [\(reply){write: debit, key: id}, {call: carrier, key: id, retry: 1}]}
        carrier: {do: [{effect: airtime, key: id}]}
      expect: {all_or_none: [[debit, airtime]]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["shop"])
    let call = try #require(proposer.graph.step(node: "shop", handler: nil, label: "carrier"))
    #expect(proposer.mayRetryForever(call) == isEndless)
  }

  @Test func `a gateway without a timeout does not hide the one of its client`() throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: api, key: id, timeout: 5s}]}
        api: {do: [{call: shop, key: id, timeout: none}]}
        shop: {work: durable, do: [{effect: charge, key: id}, {call: carrier, key: id, retry: 2}]}
        carrier: {do: [{effect: parcel, key: id}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["shop"])
    #expect(!proposer.mayRetryForever(try #require(proposer.graph.step(node: "shop", handler: nil, label: "carrier"))))
  }

  @Test(arguments: [("key: edit_id", true), ("key: sku, version: version", false)])
  func `dead letters against an expected order are a last resort`(write: String, isLastResort: Bool) throws {
    let design = """
      channels: {prices: {kind: topic, key: sku}}
      nodes:
        web: {kind: client, do: [{publish: prices}]}
        indexer: {trigger: prices, do: [{write: price, \(write)}]}
      expect: {ordered: [{prices: sku}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["prices"])
    let proposal = try #require(proposer.deadLetters.first)
    #expect(proposal.contains(where: \.isLastResort) == isLastResort)
  }

  @Test func `a guard on a counter says that the payment before it needs a refund`() throws {
    let design = """
      rows: {seats: {by: show_id, range: [0, 1], initial: 1}}
      nodes:
        fan: {kind: client, do: [{call: office}]}
        office: {do: [{effect: charge, key: id}, {write: seats, add: -1}]}
      """
    let guarded = try edits(of: .transition, about: "office", in: design)
    #expect(!guarded.isEmpty && guarded.allSatisfy { $0.contains("if this write is refused, take back charge") })
  }

  @Test(arguments: [("", true), (", undo: {write: refund}", false)])
  func `a client whose work can be undone does not send it to a queue`(undo: String, isQueued: Bool) throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: transfers}]}
        transfers: {do: [{write: debit\(undo)}, {write: credit}]}
      """
    let queued = try edits(of: .queue, about: "transfers", in: design).contains { $0.contains("{send: ") }
    #expect(queued == isQueued)
  }

  @Test(arguments: [("card_code", false), ("redemption_id", true)])
  func `no undo is invented for work that later requests share`(field: String, isUndone: Bool) throws {
    let design = """
      nodes:
        shopper: {kind: client, do: [{call: cards}]}
        cards: {do: [{call: wallet, key: redemption_id}, {compute: receipt}]}
        wallet: {do: [{effect: credit, key: \(field)}]}
      expect: {once: [{credit: \(field)}]}
      """
    #expect(try edits(of: .undo, about: "cards", in: design).contains { $0.contains("cancels: credit") } == isUndone)
  }

  @Test func `an exactly-once job keeps its guarantee, and gets a longer transaction timeout`() throws {
    let design = """
      channels: {clicks: {kind: topic, dlq: true, redrive: ops}, counts: {kind: topic, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{publish: clicks}]}
        job: {engine: flink, checkpoint: 10s, guarantee: exactly_once, trigger: clicks, do: [{publish: counts}]}
        board: {trigger: counts, do: [{write: total, key: id}]}
      max_outage: 2h
      expect: {eventually: [total]}
      """
    let edited = try edits(of: .guarantee, about: "job", in: design)
    #expect(edited.first?.contains("transaction_timeout: 4h") == true && !edited.joined().contains("at_least_once"))
    #expect(check(load(design)).search?.violations.isEmpty == false)
    #expect(check(load(edited.first ?? design)).search?.violations.isEmpty == true)
  }

  @Test(arguments: [(", key: purchase_id", true), ("", true), (", key: seat_id", false)])
  func `a guard is a last resort if its loser has paid separately`(key: String, isLastResort: Bool) throws {
    let design = """
      rows: {seat: {by: seat_id, states: [free, sold], initial: free}}
      nodes:
        fan: {kind: client, do: [{call: office}]}
        office:
          do: [{read: seat, is: {sold: [{stop: taken}]}}, {effect: charge\(key)}, {write: seat, to: sold}]
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["office"])
    #expect(try #require(proposer.proposals(of: .conditionalWrite).first).hasLastResort == isLastResort)
  }

  @Test(arguments: [(", undo: {write: refund}", true), ("", false)])
  func `a journal is worth its price in a partial remedy only for a written saga`(undo: String, isWorthIt: Bool) throws
  {
    let design = """
      nodes:
        app: {kind: client, do: [{call: transfers}]}
        transfers: {do: [{write: debit\(undo)}, {effect: credit}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["transfers"])
    #expect(proposer.proposals(of: .durable).joined().map(\.isModest) == [isWorthIt])
  }

  @Test(arguments: ["", ", dlq: true"])
  func `retries in place without a limit are a last resort`(parking: String) throws {
    let design = """
      channels: {edits: {product: kafka\(parking)}}
      nodes:
        web: {kind: client, do: [{publish: edits}]}
        indexer: {trigger: {edits: {on_error: later}}, do: [{write: document, key: id}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["indexer"])
    #expect(proposer.proposals(of: .retryInPlace).filter { $0.count == 1 }.map(\.hasLastResort) == [parking.isEmpty])
    // The dead letters that come with them let the consumer wait out an outage.
    let edited = try edits(of: .retryInPlace, about: "indexer", in: design)
    #expect(edited.contains { $0.contains("max_deliveries: 10") } == parking.isEmpty)
  }

  @Test(arguments: ["", ", backoff: 1s", ", max_backoff: 30s", ", backoff: 1s, max_backoff: 30s"])
  func `new dead letters let a consumer wait out half an hour`(backoff: String) throws {
    let design = """
      channels: {edits: {kind: topic\(backoff)}}
      nodes:
        web: {kind: client, do: [{publish: edits}]}
        indexer: {trigger: {edits: {on_error: retry}}, do: [{call: search}]}
        search: {do: [{write: document, key: id}]}
      scenarios:
        outage: {faults: [{down: search, for: 30m}]}
      """
    let edited = try #require(try edits(of: .deadLetters, about: "indexer", in: design).first)
    #expect(edited.contains("dlq: true"))
    #expect(check(load(edited)).scenarios.map(\.outcome) == [[]], "\(edited)")
  }

  @Test(arguments: [("timeout: 15s", true), ("timeout: none", false)])
  func `a new workflow says that it can charge after its caller has given up`(patience: String, isLate: Bool) throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: wallet, \(patience)}]}
        wallet: {do: [{call: bank, key: id}, {write: credit, key: id}]}
        bank: {do: [{effect: charge, key: id}]}
      scenarios:
        outage: {faults: [{down: bank, for: 10m}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["wallet"])
    let proposal = try #require(proposer.proposals(of: .durable).first)
    let edited = String(decoding: proposer.draft.making(proposal).bytes, as: UTF8.self)
    let requests = check(load(edited)).scenarios.flatMap(\.requests)
    #expect(requests.map { $0.result == .done && $0.told != .ok } == [isLate])
    #expect(edited.contains("show the request as pending") == isLate)
    #expect(proposal.contains { $0.assumption?.claim.contains("treat a timeout as pending") == true } == isLate)
  }

  @Test(arguments: [
    ("work: none", "15s", ", retry: 2", ["work"]), ("work: none", "15s", "", ["work"]),
    ("work: durable", "15s", "", ["exhausted"]), ("work: none", "none", "", []),
  ])
  func `a new pause says once that the work goes on`(work: String, timeout: String, retry: String, keys: [String])
    throws
  {
    let design = """
      nodes:
        app: {kind: client, do: [{call: gateway, timeout: \(timeout)}]}
        gateway: {do: [{call: wallet, timeout: none}]}
        wallet:
          \(work)
          do: [{call: bank, key: id\(retry)}, {call: ledger, key: id, retry: 2}]
        bank: {do: [{effect: charge, key: id}]}
        ledger: {do: [{write: credit, key: id}]}
      """
    let first = Proposer(try #require(Draft(load(design))), about: ["wallet"])
    let durable = first.draft.making(first.proposals(of: .durable).first { $0[0].subject == "wallet" } ?? [])
    let paused = durable.making(try #require(Proposer(durable, about: ["wallet"]).forwardRecoveries.first))
    let notes = String(decoding: paused.bytes, as: UTF8.self).matches(of: /(\w+) \(it goes on after a timeout/)
    #expect(notes.map { String($0.1) } == keys)
  }

  @Test func `a saga that gives up in time gets no note on late work`() throws {
    let design = """
      nodes:
        app: {kind: client, do: [{call: wallet, timeout: 15s}]}
        wallet: {do: [{call: bank.charge, retry: 2, undo: {call: bank.refund}}, {write: credit, key: id}]}
        bank: {handlers: {charge: [{effect: charge, key: id}], refund: [{effect: refund, key: id}]}}
      """
    let text = try #require(try edits(of: .durable, about: "wallet", in: design).first)
    #expect(text.contains("work: durable") && !text.contains("in code"))
  }

  @Test(arguments: [("", true), (", {choose: {fine: [], banned: [{fail: banned}]}}", false)])
  func `a claim that can be refused is no reason to undo the work behind it`(review: String, isLast: Bool) throws {
    let design = """
      rows: {video: {by: video_id, states: [uploaded, encoding, ready], initial: uploaded}}
      channels: {encodes: {kind: queue, dlq: true, redrive: media}}
      nodes:
        teacher: {kind: client, do: [{send: encodes}]}
        encoder:
          trigger: encodes
          work: durable
          retry: 2
          do: [{write: video, from: [uploaded], to: encoding, else: [{stop: taken}]},
            {effect: renditions, key: video_id}, {write: video, to: ready}, {call: courses}\(review)]
        courses: {do: [{write: listing, key: video_id}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["encoder"])
    let undos = proposer.undos.joined().filter { $0.assumption?.claim == "`renditions` can be taken back" }
    #expect(!undos.isEmpty && undos.allSatisfy { $0.isLastResort == isLast })
    #expect(proposer.forwardRecoveries.isEmpty != isLast)
  }

  @Test(arguments: [("{call: cards}", true), ("{do: [{call: cards}], retry: 2}", false)])
  func `a caller also retries through a block`(call: String, givesUp: Bool) throws {
    let design = """
      nodes:
        till: {kind: client, do: [\(call)]}
        cards: {do: [{call: fraud}, {write: spent}]}
        fraud: {do: [{compute: score}]}
      """
    let text = try #require(try edits(of: .durable, about: "cards", in: design).first)
    #expect(text.contains("{call: fraud, retry: 3}") == givesUp)
  }

  @Test(arguments: [("kind: client, ", false), ("trigger: every 1h, ", true)])
  func `a client that retries until it is answered keeps doing so`(kind: String, isLimited: Bool) throws {
    let design = "nodes: {meter: {\(kind)do: [{call: hub, retry: forever}]}, hub: {do: [{write: reading, key: id}]}}"
    #expect(try edits(of: .fewerRetries, about: "hub", in: design).isEmpty != isLimited)
  }

  @Test func `work before a reply stays there, if the handler has other work after it`() throws {
    let design = """
      nodes:
        farmer: {kind: client, do: [{call: controller}]}
        controller: {do: [{effect: opened, key: id}, {reply: watering}, {effect: closed, key: id}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["controller"])
    let proposal = try #require(proposer.storedRequests.first)
    let graph = proposer.draft.making(proposal).graph
    let owners = graph.stepIDs.filter { graph[$0].effect != nil }.map { graph[graph.node(of: $0)].name }
    #expect(owners == ["controller", "controller-worker"])
    #expect(Proposer(proposer.draft.making(proposal), about: ["controller"]).storedRequests.isEmpty)
    #expect(try edits(of: .queue, about: "controller", in: design) == [])
  }

  @Test func `a partial remedy keeps the version that its dead letters rely on`() throws {
    let design = """
      channels: {edits: {kind: topic, key: listing_id}}
      nodes:
        app: {kind: client, do: [{call: listings}]}
        listings: {concurrency: 8, do: [{write: listing}, {publish: edits}]}
        indexer: {trigger: edits, do: [{write: page, key: edit_id}]}
      expect: {once: [page], ordered: [{edits: listing_id}]}
      """
    let found = plan(load(design), mostRuns: 3_000)
    let partial = try #require(found.partial?.fix)
    #expect(partial.text.contains("dlq: true") && partial.text.contains("key: edit_id, version:"), "\(partial.text)")

    // A durable consumer no longer blocks its partition, but that edit can be pruned.
    let durable = Change(.durable, "indexer", [.set(.node("indexer"), "work", "durable")])
    let draft = try #require(Draft(load(design))).making([durable])
    #expect(Proposer(draft, about: ["indexer"]).deadLetters.map(\.hasLastResort) == [true])
  }

  @Test func `a write of another service is undone by that service`() throws {
    let design = """
      nodes:
        portal: {kind: client, do: [{call: setup}]}
        setup: {work: durable, do: [{call: accounts, key: id}, {choose: {free: [], full: [{fail: no_slot}]}}]}
        accounts: {do: [{effect: seat, key: id}, {write: account, key: id}]}
      """
    let edited = try edits(of: .undo, about: "setup", in: design)
    #expect(!edited.isEmpty && edited.allSatisfy { $0.contains("undo: {call: accounts.cancel") }, "\(edited)")
  }

  @Test func `a step leaves its transaction only after a full check`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: cards}]}
        cards: {do: [{tx: [{effect: credit}, {write: used}]}]}
      """
    let proposer = Proposer(try #require(Draft(load(design))), about: ["cards"])
    let move = try #require(proposer.proposals(of: .reorder).first)
    let goal = CheckGoal(FixRequest(run: idealLogs), crew: OneByOne()) { _ in .goOn }
    for extent in [CheckExtent.whole, .withoutRaces] {
      goal.extent = extent
      let trial = try #require(goal.wholly(proposer.draft))
      goal.begin(with: trial.report, of: proposer.draft)
      let offered = trial.problems.flatMap { goal.proposals(against: $0, in: trial) }
      #expect(offered.contains(move) == (extent == .whole))
    }
  }

  @Test(arguments: [("api", true), ("prices", false)])
  func `a partial remedy adds no retry that makes a counter go wrong`(callee: String, countsTwice: Bool) throws {
    let design = """
      rows: {done: {by: pack_id, range: [0, 2]}}
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: prices}, {call: api, key: pack_id}]}
        prices: {do: [{read: price}]}
        api: {do: [{each: 2, by: page_id, do: [{send: jobs, key: page_id}]}]}
        worker: {trigger: jobs, do: [{write: done, add: 1}]}
      workflow: {unique: [pack_id]}
      """
    let original = try #require(Draft(load(design)))
    let goal = CheckGoal(FixRequest(run: idealLogs), crew: OneByOne()) { _ in .goOn }
    goal.begin(with: try #require(goal.wholly(original)).report, of: original)
    let retry = Change(.retry, callee, [.set(.step(node: "web", handler: nil, label: callee), "retry", "3")])
    let trial = try #require(goal.wholly(original.making([retry])))
    try #require(trial.defects.contains { $0.code == "STATE" })
    #expect(goal.addsCause(trial) == countsTwice)
  }

  @Test func `a partition key is not borrowed from another effect`() throws {
    let design = """
      channels: {delays: {kind: topic, key: booking_id}}
      nodes:
        airline: {kind: client, do: [{publish: delays}]}
        care: {trigger: delays, do: [{effect: new_seat, key: booking_id}, {effect: voucher}]}
      expect: {once: [voucher]}
      """
    #expect(Proposer(try #require(Draft(load(design))), about: ["care"]).keyFields == ["request_id"])
  }
}
