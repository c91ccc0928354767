# Replacement sizes, hot spares and sets that cannot be saved.
cases:
  - id: HW-9-a-smaller-replacement-is-rejected
    cites: [HW-9, HW-16]
    given:
      nodes: [A, B]
      raid: [{ disk: "Disk Q:", level: 5, drives: 3 }]
      hotSpares: [36GB]
    steps:
      - fault: { kind: part, part: ARRAY/bay1 }
      - always: { for: 10m, expect: { part: ARRAY/bay4, state: Spare } }
      - takeOut: ARRAY/bay1
      - fit: { part: ARRAY/bay1, size: 36GB }
      - always: { for: 5m, expect: { part: ARRAY/bay1, state: Failed, led: amber } }
      - expect: { event: 3120, on: A, count: 2, since: start }
      - takeOut: ARRAY/bay1
      - fit: { part: ARRAY/bay1, size: 146GB }
      - expect: { part: ARRAY/bay1, state: Starting }
      - within: { time: 3h, expect: { raid: "Disk Q:", state: Ok } }

  - id: HW-18-data-is-copied-back-from-a-hot-spare
    cites: [HW-15, HW-18]
    given:
      nodes: [A, B]
      raid: [{ disk: "Disk Q:", level: 1, drives: 2, size: 36GB }]
      hotSpares: [36GB]
    steps:
      - fault: { kind: part, part: ARRAY/bay2 }
      - takeOut: ARRAY/bay2
      - fit: { part: ARRAY/bay2 }
      - wait: 1m
      - always: { for: 1h, expect: { part: ARRAY/bay2, state: Spare } }
      - within: { time: 20m, expect: { part: ARRAY/bay2, state: Rebuilding } }
      - always: { for: 1h, expect: { raid: "Disk Q:", state: Ok } }
      - within: { time: 20m, expect: { part: ARRAY/bay3, state: Spare } }
      - expect: { part: ARRAY/bay2, state: Ok }

  - id: HW-6-a-second-failure-during-a-rebuild-needs-a-new-lun
    cites: [HW-5, HW-6, HW-17]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      raid: [{ disk: 2, level: 5, drives: 3 }]
      hotSpares: [72GB]
    steps:
      - fault: { kind: part, part: ARRAY/bay1 }
      - wait: 1h
      - expect: { risk: raid }
      - fault: { kind: part, part: ARRAY/bay2 }
      - expect: { raid: 2, state: Failed }
      - expect: { part: ARRAY/bay4, state: Spare }
      - heal: { kind: part, part: ARRAY/bay1 }
      - wait: 1m
      - refused: { step: { array: { do: replace, disk: 2 } }, code: raid.incomplete }
      - heal: { kind: part, part: ARRAY/bay2 }
      - always: { for: 10m, expect: { raid: 2, state: Failed } }
      - refused: { step: { array: { do: enable, disk: 2 } }, code: raid.incomplete }
      - array: { do: replace, disk: 2 }
      - expect: { raid: 2, state: Ok }
      - expect: { part: ARRAY/bay1, state: Ok }

  - id: HW-2-raid-6-survives-two-losses-but-not-a-raid-failure
    cites: [HW-2, HW-6]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      raid: [{ disk: 2, level: 6, drives: 4 }]
    steps:
      - takeOut: ARRAY/bay1
      - takeOut: ARRAY/bay4
      - always: { for: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - fault: { kind: raidFailure, resource: Disk (EVS1) }
      - expect: { raid: 2, state: Failed }
      - refused: { step: { array: { do: enable, disk: 2 } }, code: raid.incomplete }
