# yaml-language-server: $schema=../../public/scenario.schema.json
# Dirty volumes and the automatic disk check.
certification: [70-284.storage]
cases:
  - id: H-3-dependent-resources-wait-for-chkdsk
    cites: [H-1, H-3, H-4, F2-47]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 10m }
      - always: { for: 30m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - expect: { running: chkdsk, is: false }
      - move: { group: EVS1, to: B }
      - within: { time: 5m, expect: { running: chkdsk, on: B } }
      - expect: { event: 1066, source: ClusSvc, log: System, on: B }
      - expect: { running: chkdsk, on: A, is: false }
      - always: { for: 9m, expect: { resource: Disk (EVS1), state: Online Pending, owner: B } }
      - expect: { resource: SA (EVS1), stateNot: Online }
      - expect: { complaint: noMailbox, about: EVS1 }
      - within: { time: 6m, expect: { group: EVS1, state: Online, owner: B } }
      - expect: { event: 1069, count: 0 }
      - expect: { running: chkdsk, is: false }
      - move: { group: EVS1, to: A }
      - never: { for: 10m, expect: { running: chkdsk } }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }

  - id: H-5-an-exchange-volume-is-checked-within-minutes
    cites: [H-5, H-3]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      longAgo: [{ fault: { kind: dirty, resource: Disk (EVS1) } }]
    steps:
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - always: { for: 55s, expect: { resource: Disk (EVS1), state: Online Pending } }
      - within: { time: 5m, expect: { resource: Disk (EVS1), state: Online } }
      - within: { time: 10m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }

  - id: H-2-a-planned-move-leaves-the-volume-clean
    cites: [H-2]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - move: { group: EVS1, to: B }
      - never: { for: 15m, expect: { running: chkdsk } }
      - expect: { event: 1066, count: 0 }
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }

  - id: H-6-the-cluster-waits-for-the-quorum-disk-check
    cites: [H-6, H-1]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: "Disk Q:", takes: 10m }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - never: { for: 9m, expect: { group: G1, state: Online, owner: B } }
      - within: { time: 5m, expect: { group: G1, state: Online, owner: B } }
      - within: { time: 2m, expect: { group: Cluster Group, state: Online, owner: B } }

  - id: H-6-a-cold-start-waits-for-the-quorum-disk-check
    cites: [H-6, H-1]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - shutdown: B
      - wait: 5m
      - fault: { kind: dirty, resource: "Disk Q:", takes: 10m }
      - reboot: A
      - within: { time: 10m, expect: { running: chkdsk, on: A } }
      - never: { for: 9m, expect: { group: G1, state: Online } }
      - within: { time: 5m, expect: { group: G1, state: Online, owner: A } }

  - id: H-6-no-node-joins-during-the-quorum-disk-check
    cites: [H-6]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: dirty, resource: "Disk Q:", takes: 10m }
      - fault: { kind: serviceCrash, node: A }
      - within: { time: 1m, expect: { running: chkdsk, on: B } }
      - never: { for: 9m, expect: { node: A, service: Running } }
      - within: { time: 5m, expect: { group: Cluster Group, state: Online, owner: B } }
      - within: { time: 20m, expect: { node: A, state: Up } }

  - id: H-10-an-ended-quorum-disk-check-starts-again
    cites: [H-10, H-6]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: "Disk Q:", takes: 10m }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - wait: 5m
      - stopCheck: B
      - never: { for: 9m, expect: { group: G1, state: Online, owner: B } }
      - expect: { running: chkdsk, on: B }
      - within: { time: 10m, expect: { group: G1, state: Online, owner: B } }

  - id: H-10-another-node-takes-over-the-quorum-disk-check
    cites: [H-10, H-6]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: "Disk Q:", takes: 30m }
      - fault: { kind: power, node: A }
      - within: { time: 3m, expect: { running: chkdsk, on: B } }
      - fault: { kind: power, node: B }
      - heal: { kind: power, node: A }
      - within: { time: 20m, expect: { running: chkdsk, on: A } }
      - within: { time: 35m, expect: { group: G1, state: Online, owner: A } }

  - id: H-3-replacing-the-lun-ends-its-check
    cites: [H-3, F2-51]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 20m }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { running: chkdsk, on: B } }
      - array: { do: replace, disk: D1 }
      - within: { time: 1m, expect: { running: chkdsk, is: false } }
      - never: { for: 30m, expect: { resource: D1, state: Online } }
      - expect: { event: 1034 }

  - id: H-7-skipchkdsk-postpones-the-check
    cites: [H-7, H-8]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 2h }
      - run: cluster res D1 /priv SkipChkdsk=1
      - run: cluster res D1 /priv | find "SkipChkdsk" | find "1 (0x1)"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - never: { for: 10m, expect: { running: chkdsk } }
      - run: cluster res D1 /priv SkipChkdsk=0
      - move: { group: G1, to: A }
      - within: { time: 1m, expect: { running: chkdsk, on: A } }
      - always: { for: 119m, expect: { resource: D1, state: Online Pending } }
      - within: { time: 3m, expect: { group: G1, state: Online, owner: A } }

  - id: H-7-skipchkdsk-does-not-end-a-running-check
    cites: [H-7]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 20m }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { running: chkdsk, on: B } }
      - run: cluster res D1 /priv SkipChkdsk=1
      - always: { for: 19m, expect: { resource: D1, state: Online Pending } }
      - within: { time: 2m, expect: { group: G1, state: Online } }

  - id: H-8-default-disk-check-properties
    cites: [H-8]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - run: cluster res D1 /priv | find "SkipChkdsk" | find "0 (0x0)"
      - run: cluster res D1 /priv | find "ConditionalMount" | find "1 (0x1)"

  - id: H-11-a-manual-check-clears-the-dirty-bit
    cites: [H-11, H-7, F2-48]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 10m }
      - run: cluster res D1 /maint:on
      - run: "chkdsk E: /f"
      - expect: { running: chkdsk, on: A }
      - within: { time: 15m, expect: { running: chkdsk, is: false } }
      - run: cluster res D1 /maint:off
      - move: { group: G1, to: B }
      - never: { for: 5m, expect: { running: chkdsk } }
      - expect: { group: G1, state: Online, owner: B }

  - id: F2-48-an-interrupted-manual-check-leaves-the-volume-dirty
    cites: [F2-48, H-11]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 10m }
      - run: "chkdsk E: /f"
      - within: { time: 2m, expect: { event: 1069, on: A, about: D1 } }
      - within: { time: 2m, expect: { event: 1066 } }
      - within: { time: 15m, expect: { group: G1, state: Online } }

  - id: H-10-the-other-node-restarts-the-check
    cites: [H-10, F2-47]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 10m }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { running: chkdsk, on: B } }
      - wait: 8m
      - fault: { kind: power, node: B }
      - within: { time: 2m, expect: { running: chkdsk, on: A } }
      - always: { for: 9m, expect: { resource: D1, state: Online Pending, owner: A } }
      - within: { time: 2m, expect: { group: G1, state: Online, owner: A } }

  - id: H-10-ending-chkdsk-restarts-the-check
    cites: [H-10, H-8]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - refused: { step: { stopCheck: B } }
      - fault: { kind: dirty, resource: D1, takes: 10m }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { running: chkdsk, on: B } }
      - wait: 8m
      - stopCheck: B
      - never: { for: 9m, expect: { resource: D1, state: Online } }
      - within: { time: 3m, expect: { group: G1, state: Online } }
      - expect: { event: 1066, count: 2 }

  - id: H-3-a-repaired-volume-needs-no-check
    cites: [H-3]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 10m }
      - heal: { kind: dirty, resource: D1 }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - expect: { event: 1066, count: 0 }

  - id: H-3-a-delayed-fault-affects-only-later-moves
    cites: [H-3, H-1]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: D1, type: Physical Disk }, { name: R1, dependsOn: [D1] }]
    steps:
      - fault: { kind: dirty, resource: D1, takes: 5m, in: 10m }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - fault: { kind: power, node: B, when: { running: chkdsk, on: A } }
      - at: 11m
      - move: { group: G1, to: A }
      - within: { time: 1m, expect: { running: chkdsk, on: A } }
      - always: { for: 4m, expect: { resource: D1, state: Online Pending, owner: A } }
      - within: { time: 2m, expect: { group: G1, state: Online, owner: A } }
      - expect: { node: B, state: Down }

  - id: H-3-a-check-delays-only-its-own-virtual-server
    cites: [H-3]
    given:
      nodes: [A, B, C]
      evs: [{ name: EVS1, owner: A }, { name: EVS2, owner: B }]
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 10m }
      - offline: { group: EVS1 }
      - within: { time: 5m, expect: { group: EVS1, state: Offline } }
      - online: { group: EVS1 }
      - always: { for: 9m, expect: { usersWithMail: { evs: EVS2 }, atLeast: 100 } }
      - expect: { running: chkdsk, on: A }
      - within: { time: 6m, expect: { group: EVS1, state: Online } }

  - id: H-53-a-missing-dependency-leaves-a-store-dismounted
    cites: [H-53, H-52]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 100 }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: A, disk: 3 }
      - disks: { do: format, node: A, disk: 3, folder: 'E:\Data' }
      - within: { time: 2m, expect: { volume: { disk: 3 }, at: 'E:\Data' } }
      - create:
          resource: { name: D2, type: Physical Disk, disk: 'E:\Data', dependsOn: [Disk (EVS1)] }
          group: EVS1
      - online: { resource: D2 }
      - within: { time: 1m, expect: { resource: D2, state: Online } }
      - systemManager: { do: createMailboxStore, server: EVS1, store: New, database: 'E:\Data\new.edb' }
      - systemManager: { do: mountStore, server: EVS1, store: New }
      - within: { time: 5m, expect: { store: { evs: EVS1, store: New }, mounted: true } }
      - fault: { kind: dirty, resource: D2, takes: 10m }
      - move: { group: EVS1, to: B }
      - within: { time: 8m, expect: { resource: IS (EVS1), state: Online, owner: B } }
      - within: { time: 3m, expect: { store: { evs: EVS1 }, mounted: true } }
      - expect: { store: { evs: EVS1, store: New }, mounted: false }
