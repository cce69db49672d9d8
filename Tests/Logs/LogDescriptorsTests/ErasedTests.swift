import LogContract
import Primitives
import Testing

/// Method: erased values are compared with each other and with what they were made of.
@Suite struct ErasedTests {
  @Test func `values are equal by type and content`() {
    let one = Erased(1 as UInt64)
    var changed = one
    changed[as: UInt64.self] += 1
    #expect(one == Erased(1 as UInt64) && changed == Erased(2 as UInt64))
    #expect(one != changed && one != Erased(MachineID(1)))
  }

  @Test func `a timer is the same in any storage`() {
    let timer = Replica.Timer(MachineID(300))
    let small = ErasedTimer<UInt32>(resizing: timer)
    #expect(small[as: MachineID.self] == MachineID(300) && small.fingerprint == MachineID(300).fingerprint)
    #expect(Replica.Timer(resizing: small) == timer)
    #expect(timer != Replica.Timer(MachineID(301)) && timer != Replica.Timer(300 as UInt64))
  }
}
