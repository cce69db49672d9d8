title: "Your own design: a review in four questions"
summary: Four questions for the system that you work on.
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

      The first question needs no run. What must be up for your customers to get
      an answer?
    task: Select the node that customers call (<nextPlace>), and show its coupling (<overlay>).
    goal: viewed(coupling)
    hints:
      - Coupling is a view of the map, and follows the selection.
      - <nextPlace> selects the next box, <overlay> opens the view.
      - Press <overlay>, and count the boxes that must be up.
    solution: [show: coupling]
    done: |
      An outage of this node, or of any that must be up for it, closes your shop.
      Each call that you add can make that list longer.
  - say: |
      The second question: what can be found without running anything? The design
      rules read the file like an experienced reviewer. In another terminal,
      `headway lint FILE` lists their findings, each with its line and its fix.

      Fix each error here (<editSource>), or accept it there with a reason:
      `allow`.
    task: Fix or accept every error that the rules find.
    view: graph
    goal: lint(error) = 0
    hints:
      - Each finding has a code, and `headway explain CODE` shows the mistake and its fix.
      - The usual fixes are one `tx` for what belongs together, and a business `key` on each effect.
      - <editSource> opens the file. Save it, and the lab continues with the new design.
    solution: [design: mended.yaml]
    done: |
      An accepted finding is worth as much as a fixed one, if the reason is good.
      It is in the file now, where the next person will look for it.
  - say: |
      The third question: what does one fault do? Every crash, pause, lost message
      and outage that the lab knows, at every step, one at a time.

      If something is found, open it. <explain> says which steps led there.
    task: Check (<check>) until nothing is lost, duplicated, half done or stuck.
    view: graph
    goal: checked and found(LOST) = 0 and found(DUP) = 0 and found(PARTIAL) = 0 and found(STUCK) = 0
    hints:
      - <check> does it, and the number beside a problem opens its run.
      - Work that is retried needs a key. Work that must not be lost needs something that retries it.
      - After each change press <check> once more; the lab begins with the new file.
    solution: [check]
    done: |
      No reviewer can do this by thinking. Put the file into your repository, and
      `headway check` into the pipeline: it then runs on every change.
  - say: |
      The last question is yours. Which failure worries you most? A slow bank, a
      region that is gone, the broker in the middle of a deploy?

      Make it happen, at the worst moment that you can find.
    task: Select a node (<nextPlace>), break it (<faultMenu>), and go to the end (<tip>).
    begin: [run: calm]
    view: graph
    goal: struck(any) >= 1 and ended
    ask: Has anything gone wrong that you would have to explain to a customer?
    choices:
      - right: "yes"
      - right: "no"
    answer: ["yes", "no", "not really", maybe]
    hints:
      - Select what you do not trust, and press <faultMenu>.
      - <nextNotable> goes to the next notable event. Right after an effect is a good moment.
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
