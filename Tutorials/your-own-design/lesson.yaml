title: Your own design
summary: Four questions for the system that you are paid for.
about: [own, review, checklist, graph file]
minutes: 20
needs: [decide]
design: yours.yaml
own: true
steps:
  - say: |
      This lesson is about a design of yours:

        headway learn your-own-design --graph FILE

      You work on a copy; your file stays as it is. Without a file, three programs
      stand in for yours, with two mistakes that most of us make.

      The first question needs no run. Stand on what your customers talk to, and
      show the coupling: who must be up for them to get an answer?
    task: Show the coupling.
    goal: viewed(coupling)
    hints:
      - It is a layer over the drawing, and the inspector says it in words.
      - <nextPlace> goes from one place to the next, <overlay> changes the layer.
      - Press <overlay>, then read `needs up` in the inspector.
    solution: [show: coupling]
    done: |
      Count the names. Each of them can close your shop, and each was a line that
      somebody drew because it was the shortest way.
  - say: |
      The second question: what does the file alone give away? The design rules
      read it as a reviewer would who has seen many systems fail. In another
      terminal, `headway lint FILE` lists what they find, each with its line and
      its cure.

      Mend each error here (<editSource>), or accept it there with a reason: `allow`.
    task: Mend or accept every error that the rules find.
    goal: lint(error) = 0
    hints:
      - Each finding has a code, and `headway explain CODE` shows the mistake and its cure.
      - The usual cures are one `tx` for what belongs together, and a business `key` on each effect.
      - <editSource> opens the file. Save it, and the lab goes on with the new design.
    solution: [design: mended.yaml]
    done: |
      An accepted finding is worth as much as a mended one, if the reason is good.
      It stands in the file now, where the next person will look for it.
  - say: |
      The third question: what does one fault do? Every crash, pause, lost message
      and outage that the lab knows, at every step, one at a time.

      If something is found, open it. <explain> says which steps led there.
    task: Check the design until nothing is lost, doubled, half done or stuck.
    goal: checked and found(LOST) = 0 and found(DUP) = 0 and found(PARTIAL) = 0 and found(STUCK) = 0
    hints:
      - <check> does it, and the number beside a finding opens its run.
      - Work that is asked again needs a key. Work that must not be lost needs somebody who asks again.
      - After each change press <check> once more; the lab begins with the new file.
    solution: [check]
    done: |
      No reviewer can do this by thinking. Put the file into your repository, and
      `headway check` into the pipeline: it will be asked again with every change.
  - say: |
      The last question is yours. Which failure do you lie awake about? A slow
      bank, a region that is gone, the broker in the middle of a deploy?

      Make it happen, at the worst moment that you can find.
    task: Break something yourself, and look at the end of the run.
    begin: [run: calm]
    goal: struck(any) >= 1 and ended
    ask: Has anything gone wrong that you would have to explain to a customer (yes or no)?
    answer: ["yes", "no", "not really", maybe]
    hints:
      - Select what you do not trust, and press <faultMenu>.
      - <nextNotable> finds the moments that matter. Just behind an effect is a good one.
      - Press <nextNotable>, then <faultMenu>, choose, then <tip>.
    solution: [next, {fault: "{crash: shop}"}, {go: end}]
    done: |
      Either answer is better than the one you had before. If it was yes, <shrink> makes
      the run as short as it can be and saves it: `headway check` will replay it first.
aha: A design that was never broken on purpose has only been lucky.
read:
  - {explain: HW201}
  - {explain: HW202}
  - {source: "Michael Nygard, Release It!, 2nd edition 2018", for: failures to try next}
