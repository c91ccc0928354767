# yaml-language-server: $schema=../../public/scenario.schema.json
# Disk maintenance mode (cluster res /maint), which suspends a disk's health checks.
certification: [70-284.storage]
cases:
  - id: C-4-a-disk-in-maintenance-mode-is-not-asked
    cites: [C-4, R-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - always: { for: 10m, expect: { resource: D1, state: Online, owner: A } }
      - run: "cluster res D1 /maint:off"
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-a-check-that-was-due-does-not-come-in-maintenance-mode
    cites: [C-4, R-34]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - run: "cluster res D1 /maint:on"
      - always: { for: 5m, expect: { resource: D1, state: Online } }

  - id: C-4-maintenance-mode-ends-when-the-group-moves
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-maintenance-mode-ends-with-the-node
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk, restart: false }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }
      - fault: { kind: sick, resource: D1, seenBy: isAlive }
      - within: { time: 65s, expect: { resource: D1, state: Failed } }

  - id: C-4-a-lost-path-is-noticed-in-maintenance-mode-too
    cites: [C-4, F-14]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: D1, type: Physical Disk }] }]
    steps:
      - within: { time: 1m, expect: { resource: D1, state: Online } }
      - run: "cluster res D1 /maint:on"
      - fault: { kind: hba, node: A }
      - within: { time: 1m, expect: { resource: D1, state: Online, owner: B } }

  - id: C-4-maintenance-mode-is-for-a-disk-that-is-online
    cites: [C-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: D1, type: Physical Disk }] }]
    steps:
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - refused: { step: { run: "cluster res R1 /maint:on" }, code: 50 }
      - offline: { resource: D1 }
      - within: { time: 1m, expect: { resource: D1, state: Offline } }
      - refused: { step: { run: "cluster res D1 /maint:on" }, code: resource.noMaintenance }
