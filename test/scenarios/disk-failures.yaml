# yaml-language-server: $schema=../../public/scenario.schema.json
# Correct and incorrect responses to disk failures. Each scenario measures 3 hours for 100 users.
certification: [70-284.storage]
cases:
  - id: F2-47-waiting-for-chkdsk-ends-the-outage-soonest
    cites: [F2-47, H-3]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 10m }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { event: 1066, count: 1 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1100, atMost: 1300 }

  - id: F2-47-ending-chkdsk-and-restarting-the-node-prolong-the-outage
    cites: [F2-47, H-10]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 10m }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - wait: 8m
      - stopCheck: B
      - wait: 8m
      - reboot: B
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { event: 1066, count: 3 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2900, atMost: 3300 }

  - id: F2-49-releasing-the-letter-allows-the-move
    cites: [F2-49, H-36]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: letterTaken, node: B, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 9519, on: B } }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - at: 20m
      - heal: { kind: letterTaken, node: B, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { group: EVS1, state: Online, owner: B }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 500, atMost: 700 }

  - id: F2-49-a-new-letter-for-the-cluster-disk-breaks-the-store-paths
    cites: [F2-49, L-14]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: letterTaken, node: B, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 9519, on: B } }
      - within: { time: 15m, expect: { group: EVS1, state: Online, owner: A } }
      - at: 20m
      - disks: { do: letter, node: A, disk: 2, letter: S }
      - move: { group: EVS1, to: B }
      - always: { for: 20m, expect: { store: { evs: EVS1 }, mounted: false } }
      # The stores no longer mount on node A either.
      - expect: { group: EVS1, owner: A }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atMost: 0 }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 16000 }

  - id: F2-50-restoring-the-signature-keeps-all-mail
    cites: [F2-50, H-31]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ backUp: { evs: EVS1 } }]
    steps:
      - fault: { kind: signature, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 1034 } }
      - at: 20m
      - disks: { do: writeSignature, node: A, disk: 2 }
      - online: { group: EVS1 }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { store: { evs: EVS1 }, mail: all }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2000, atMost: 2200 }

  - id: F2-50-formatting-the-disk-requires-a-restore-and-loses-mail
    cites: [F2-50, H-30]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ backUp: { evs: EVS1 } }]
    steps:
      - fault: { kind: signature, resource: Disk (EVS1) }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { event: 1034 } }
      - at: 20m
      - disks: { do: format, node: A, disk: 2, letter: E }
      - wait: 2m
      - disks: { do: writeSignature, node: A, disk: 2 }
      - online: { group: EVS1 }
      - within: { time: 10m, expect: { resource: IS (EVS1), state: Online } }
      - expect: { store: { evs: EVS1 }, mounted: false }
      - systemManager: { do: setStoreProperties, server: EVS1, canBeOverwritten: true }
      - restore: { evs: EVS1 }
      # Restoring 20 GB from tape takes just over 51 minutes.
      - wait: 52m
      - systemManager: { do: mountStore, server: EVS1 }
      - at: 3h
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - expect: { store: { evs: EVS1 }, mail: partLost }
      - expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 7300, atMost: 7700 }
