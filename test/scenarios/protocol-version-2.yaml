# The rules of [MS-CMRP] version 2, through cluster.exe. The scenario of a known departure shows the simulator's behavior.
cases:
  - id: CM-1-v2-unique-resource-names
    cites: [CM-1]
    given: &plain
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
    steps:
      - refused: { step: { run: 'cluster res r1 /create /group:G1 /type:"Generic Application"' }, code: 5010 }

  - id: CM-2-v2-characters-in-names
    cites: [CM-2]
    given: *plain
    steps:
      - run: 'cluster res R3 /rename:"Web <1>?"'
      - expect: { resource: "Web <1>?", state: Online }

  - id: CM-3-v2-state-of-a-new-resource
    cites: [CM-3]
    given: *plain
    steps:
      - run: 'cluster res R4 /create /group:G1 /type:"Generic Application"'
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online, owner: B } }
      - always: { for: 2m, expect: { resource: R4, state: Offline, owner: B } }

  - id: CM-4-v2-resources-without-a-dll
    cites: [CM-4]
    given: *plain
    steps:
      - run: "cluster restype Tape /create /dll:tape.dll"
      - refused: { step: { run: 'cluster res T1 /create /group:G1 /type:"Tape"' } }

  - id: CM-5-v2-renaming-a-resource
    cites: [CM-5]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster res R1 /rename:"r2"' }, code: 183 }

  - id: CM-6-v2-deleting-a-running-resource
    cites: [CM-6]
    given: *plain
    steps:
      - refused: { step: { run: "cluster res R3 /delete" }, code: 5019 }

  - id: CM-7-v2-deleting-a-core-resource
    cites: [CM-7]
    given: *plain
    steps:
      - offline: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Offline } }
      - refused: { step: { run: 'cluster res "Cluster Name" /delete' }, code: 5026 }

  - id: CM-8-v2-deleting-a-provider
    cites: [CM-8]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: "cluster res R1 /delete" }, code: 5001 }
      - run: "cluster res R2 /delete"
      - run: "cluster res R1 /delete"

  - id: CM-9-v2-deleting-a-failed-resource
    cites: [CM-9]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - run: "cluster res R3 /delete"
      - expect: { group: G1, state: Online }

  - id: CM-10-v2-pending-states
    cites: [CM-10]
    given: &slow
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
            - { name: Slow, behaviour: { onlineAfter: 30s } }
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - expect: { resource: Slow, state: Online Pending, owner: A }

  - id: CM-11-v2-dependents-of-a-failed-resource
    cites: [CM-11]
    given: *plain
    steps:
      - set: { resource: R1, restart: false }
      - run: "cluster res R1 /fail"
      - within: { time: 1m, expect: { resource: R2, state: Offline } }

  - id: CM-12-v2-recovery-from-an-initiated-failure
    cites: [CM-12]
    given: *plain
    steps:
      - run: "cluster res R2 /fail"
      - within: { time: 1m, expect: { event: 1069, about: R2 } }
      - within: { time: 1m, expect: { resource: R2, state: Online } }

  - id: CM-13-v2-states-in-which-a-failure-can-be-initiated
    cites: [CM-13]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - refused: { step: { run: "cluster res Slow /fail" }, code: 5084 }
      - online: { resource: Slow }
      - wait: 5s
      - refused: { step: { run: "cluster res Slow /fail" }, code: 5084 }

  - id: CM-14-v2-starting-providers-first
    cites: [CM-14]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "cluster res R2 /online"
      - within: { time: 1m, expect: { resource: R2, state: Online } }
      - expect: { resource: R1, state: Online }
      - expect: { resource: R3, state: Offline }

  - id: CM-15-v2-starting-an-online-resource
    cites: [CM-15]
    given: *plain
    steps:
      - run: "cluster res R1 /online"
      - always: { for: 2m, expect: { resource: R1, state: Online } }

  - id: CM-16-v2-requests-for-a-pending-resource
    cites: [CM-16]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - refused: { step: { run: "cluster res Slow /online" }, code: 5023 }
      - refused: { step: { run: "cluster res Slow /offline" }, code: 5023 }

  - id: CM-17-v2-starting-a-resource-on-a-paused-node
    cites: [CM-17]
    given: *plain
    steps:
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - pause: A
      - refused: { step: { run: "cluster res R3 /online" }, code: 70 }

  - id: CM-18-v2-stopping-an-offline-resource
    cites: [CM-18]
    given: *plain
    steps:
      - set: { resource: R1, restart: false }
      - fail: R1
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - run: "cluster res R2 /offline"
      - run: "cluster res R2 /offline"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - always: { for: 2m, expect: { resource: R2, state: Offline } }

  - id: CM-19-v2-stopping-a-failed-resource
    cites: [CM-19]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - refused: { step: { run: "cluster res R3 /offline" }, code: 5038 }

  - id: CM-20-v2-existing-and-missing-dependencies
    cites: [CM-20]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: 'cluster res R2 /adddep:"R1"' }, code: 5003 }
      - refused: { step: { run: "cluster res R3 /removedep:R1" }, code: 5002 }

  - id: CM-21-v2-states-in-which-a-dependency-can-be-added
    cites: [CM-21]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - refused: { step: { run: 'cluster res R2 /adddep:"R3"' }, code: 5019 }
      - run: 'cluster res R3 /adddep:"R1"'
      - online: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Online } }
      - refused: { step: { run: 'cluster res R2 /adddep:"R3"' }, code: 5019 }

  - id: CM-22-v2-circular-dependencies
    cites: [CM-22]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: 'cluster res R1 /adddep:"R2"' }, code: 1059 }
      - refused: { step: { run: 'cluster res R1 /adddep:"R1"' }, code: 87 }

  - id: CM-23-v2-dependencies-of-the-quorum-resource
    cites: [CM-23]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster res "Disk Q:" /adddep:"Cluster Name"' }, code: 5069 }

  - id: CM-24-v2-states-in-which-a-dependency-can-be-removed
    cites: [CM-24]
    given: *plain
    steps:
      - offline: { resource: R2 }
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - refused: { step: { run: "cluster res R2 /removedep:R1" }, code: 5023 }
      - offline: { resource: R1 }
      - within: { time: 1m, expect: { resource: R1, state: Offline } }
      - run: "cluster res R2 /removedep:R1"
      - refused: { step: { run: "cluster res R2 /removedep:R1" }, code: 5002 }

  - id: CM-25-v2-adding-a-possible-owner-twice
    cites: [CM-25]
    given: *plain
    steps:
      - refused: { step: { run: "cluster res R1 /addowner:B" }, code: 5010 }

  - id: CM-26-v2-removing-a-node-that-is-not-a-possible-owner
    cites: [CM-26]
    given: *plain
    steps:
      - run: "cluster res R1 /removeowner:B"
      - refused: { step: { run: "cluster res R1 /removeowner:B" }, code: 5042 }

  - id: CM-27-v2-removing-the-current-owner
    cites: [CM-27]
    given: *plain
    steps:
      - refused: { step: { run: "cluster res R3 /removeowner:A" }, code: 5023 }
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - refused: { step: { run: "cluster res R3 /removeowner:A" }, code: 5023 }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "cluster res R3 /removeowner:A"

  - id: CM-28-v2-moving-a-group-to-a-node-that-is-not-a-possible-owner
    cites: [CM-28]
    given: *plain
    steps:
      - set: { resource: R1, possibleOwners: [A] }
      - refused: { step: { run: "cluster group G1 /move:B" }, code: owner.notPossible }

  - id: CM-29-v2-no-active-possible-owner
    cites: [CM-29]
    given: *plain
    steps:
      - set: { resource: R1, possibleOwners: [A] }
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: G1, state: Offline, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline, owner: B } }
      - heal: { kind: power, node: A }
      - within: { time: 5m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-30-v2-changing-a-resources-group
    cites: [CM-30]
    given: *plain
    steps:
      - refused: { step: { run: "cluster res R2 /moveto:G1" }, code: 183 }
      - create: { group: { name: G2, owner: A } }
      - run: "cluster res R2 /moveto:G2"
      - move: { group: G2, to: B }
      - within: { time: 1m, expect: { resource: R1, state: Online, owner: B } }
      - expect: { resource: R3, state: Online, owner: A }

  - id: CM-31-v2-changing-to-a-group-on-another-node
    cites: [CM-31]
    given: *plain
    steps:
      - create: { group: { name: G2, owner: B } }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - refused: { step: { run: "cluster res R3 /moveto:G2" }, code: 5016 }

  - id: CM-32-v2-stopping-dependents-first
    cites: [CM-32]
    given: *plain
    steps:
      - run: "cluster res R1 /offline"
      - within: { time: 1m, expect: { resource: R1, state: Offline } }
      - expect: { resource: R2, state: Offline }
      - expect: { resource: R3, state: Online }

  - id: CM-33-v2-private-properties-of-an-online-resource
    cites: [CM-33]
    given: &address
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: IP1, type: IP Address }
    steps:
      - run: "cluster res IP1 /priv Address=10.1.0.177"
      - refused: { step: { run: { on: B, line: "ping 10.1.0.177" } } }
      - offline: { resource: IP1 }
      - within: { time: 1m, expect: { resource: IP1, state: Offline } }
      - online: { resource: IP1 }
      - within: { time: 1m, expect: { resource: IP1, state: Online } }
      - run: { on: B, line: "ping 10.1.0.177" }

  - id: CM-34-v2-maintenance-mode-of-other-resources
    cites: [CM-34]
    given: *plain
    steps:
      - refused: { step: { run: "cluster res R1 /maint:on" }, code: 1 }

  - id: CM-35-v2-end-of-maintenance-mode
    cites: [CM-35]
    given: &disk
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: D1, type: Physical Disk }
    steps:
      - run: "cluster res D1 /maint:on"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }
      - run: 'cluster res D1 /maint | find "is off"'

  - id: CM-36-v2-unique-resource-types
    cites: [CM-36]
    given: *plain
    steps:
      - run: "cluster restype Tape /create /dll:tape.dll"
      - refused: { step: { run: "cluster restype tape /create /dll:tape.dll" }, code: 5010 }

  - id: CM-37-v2-deleting-a-resource-type-in-use
    cites: [CM-37]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster restype "IP Address" /delete' }, code: 145 }

  - id: CM-38-v2-deleting-an-unused-resource-type
    cites: [CM-38]
    given: *plain
    steps:
      - run: "cluster restype Tape /create /dll:tape.dll"
      - run: 'cluster restype "Tape" /delete'
      - refused: { step: { run: 'cluster restype "Generic Script" /delete' }, code: 50 }

  - id: CM-40-v2-owner-of-a-new-group
    cites: [CM-40]
    given: *plain
    steps:
      - run: { on: B, line: "cluster group G2 /create" }
      - expect: { group: G2, state: Offline, owner: B }

  - id: CM-41-v2-unique-group-names
    cites: [CM-41]
    given: *plain
    steps:
      - refused: { step: { run: "cluster group g1 /create" }, code: 5010 }

  - id: CM-42-v2-deleting-a-group-with-resources
    cites: [CM-42]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster group "G1" /delete' }, code: 145 }
      - refused: { step: { run: 'cluster group "Cluster Group" /delete' }, code: 145 }

  - id: CM-43-v2-renaming-a-group
    cites: [CM-43]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster group G1 /rename:"Cluster Group"' }, code: 183 }

  - id: CM-44-v2-precedence-of-group-states
    cites: [CM-44]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - expect: { group: G1, state: Pending }
      - fail: R3
      - expect: { group: G1, state: Failed }

  - id: CM-45-v2-partially-online-groups
    cites: [CM-45]
    given: *plain
    steps:
      - offline: { resource: R2 }
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - offline: { resource: R3 }
      - within: { time: 1m, expect: { resource: R3, state: Offline } }
      - expect: { group: G1, state: Partially Online }

  - id: CM-46-v2-starting-a-group
    cites: [CM-46]
    given: *slow
    steps:
      - run: "cluster group G1 /online"
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - wait: 5s
      - refused: { step: { run: "cluster group G1 /online" }, code: 5023 }
      - within: { time: 1m, expect: { group: G1, state: Online } }

  - id: CM-47-v2-starting-a-group-on-a-paused-node
    cites: [CM-47]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - pause: A
      - refused: { step: { run: "cluster group G1 /online" }, code: 70 }

  - id: CM-48-v2-stopping-a-group
    cites: [CM-48]
    given: *plain
    steps:
      - run: "cluster group G1 /offline"
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "cluster group G1 /offline"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline } }

  - id: CM-49-v2-anti-affinity-of-a-starting-group
    cites: [CM-49]
    given: *plain
    steps:
      - set: { group: G1, antiAffinity: [Web] }
      - set: { group: Cluster Group, antiAffinity: [Web] }
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "cluster group G1 /online"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-50-v2-moving-a-pending-group
    cites: [CM-50]
    given: *slow
    steps:
      - offline: { resource: Slow }
      - within: { time: 1m, expect: { resource: Slow, state: Offline } }
      - online: { resource: Slow }
      - wait: 5s
      - refused: { step: { run: "cluster group G1 /move" }, code: group.busy }

  - id: CM-51-v2-moving-a-group-without-a-target
    cites: [CM-51]
    given: *plain
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "cluster group G1 /move" }, code: 5005 }

  - id: CM-52-v2-moving-a-group-to-its-owner
    cites: [CM-52]
    given: *plain
    steps:
      - run: "cluster group G1 /move:A"
      - always: { for: 2m, expect: { group: G1, state: Online, owner: A } }

  - id: CM-53-v2-moving-a-group-to-an-unavailable-node
    cites: [CM-53]
    given: *plain
    steps:
      - pause: B
      - refused: { step: { run: "cluster group G1 /move:B" }, code: 70 }
      - resume: B
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "cluster group G1 /move:B" }, code: 5005 }

  - id: CM-54-v2-states-after-a-move
    cites: [CM-54]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - offline: { resource: R2 }
      - within: { time: 1m, expect: { resource: R2, state: Offline } }
      - run: "cluster group G1 /move:B"
      - within: { time: 1m, expect: { resource: R3, state: Online, owner: B } }
      - expect: { resource: R2, state: Offline }

  - id: CM-55-v2-preferred-owners
    cites: [CM-55]
    given: &three
      nodes: [A, B, C]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1 }
            - { name: R2, dependsOn: [R1] }
            - { name: R3, restart: false }
    steps:
      - run: "cluster group G1 /setowners:C,B"
      - run: "cluster group G1 /move"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: C } }

  - id: CM-56-v2-pausing-a-node
    cites: [CM-56]
    given: *plain
    steps:
      - run: "cluster node A /pause"
      - run: "cluster node A /pause"
      - expect: { node: A, state: Paused }
      - resume: A
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "cluster node B /pause" }, code: 5050 }

  - id: CM-57-v2-failover-to-a-paused-node
    cites: [CM-57]
    given: *plain
    steps:
      - pause: B
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { group: G1, state: Offline, owner: B } }
      - always: { for: 2m, expect: { group: G1, state: Offline, owner: B } }
      - run: { on: B, line: "cluster node B /resume" }
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-58-v2-resuming-a-node
    cites: [CM-58]
    given: *plain
    steps:
      - pause: B
      - run: "cluster node B /resume"
      - run: "cluster group G1 /move:B"
      - within: { time: 1m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-61-v2-evicting-a-node
    cites: [CM-61]
    given: *three
    steps:
      - run: { on: B, line: "cluster node A /evict" }
      - within: { time: 3m, expect: { group: G1, state: Online, ownerNot: A } }
      - within: { time: 3m, expect: { group: Cluster Group, state: Online, ownerNot: A } }
      - move: { group: G1, to: B }
      - wait: 1m
      - stopService: C
      - within: { time: 1m, expect: { node: C, state: Down } }
      - run: { on: B, line: "cluster node C /evict" }
      - refused: { step: { run: { on: B, line: "cluster node C /pause" } }, code: 5042 }
      - always: { for: 2m, expect: { group: G1, state: Online, owner: B } }

  - id: CM-62-v2-references-to-an-evicted-node
    cites: [CM-62]
    given: *three
    steps:
      - set: { group: G1, preferredOwners: [C] }
      - stopService: C
      - within: { time: 1m, expect: { node: C, state: Down } }
      - run: "cluster node C /evict"
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }
      - run: { line: 'cluster group G1 /listowners | findstr /x /r "C.*" || echo none', prints: none }

  - id: CM-63-v2-valid-cluster-names
    cites: [CM-63]
    given: *plain
    steps:
      - refused: { step: { run: "cluster /rename:SIXTEEN-LETTERS1" }, code: 1743 }
      - refused: { step: { run: "cluster /rename:B" }, code: 52 }

  - id: CM-64-v2-renaming-a-running-cluster
    cites: [CM-64]
    given: *plain
    steps:
      - run: "cluster /rename:NEW"
      - refused: { step: { run: { on: B, line: "ping NEW" } } }
      - offline: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Offline } }
      - online: { resource: Cluster Name }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Online } }
      - run: { on: B, line: "ping NEW" }

  - id: CM-65-v2-state-of-a-new-quorum-resource
    cites: [CM-65]
    given: *disk
    steps:
      - offline: { resource: D1 }
      - within: { time: 1m, expect: { resource: D1, state: Offline } }
      - refused: { step: { run: "cluster /quorum:D1" }, code: 5004 }

  - id: CM-66-v2-class-of-the-quorum-resource
    cites: [CM-66]
    given: *plain
    steps:
      - refused: { step: { run: "cluster /quorum:R1" }, code: 5025 }

  - id: CM-67-v2-quorum-disk-in-maintenance-mode
    cites: [CM-67]
    given: *disk
    steps:
      - run: "cluster res D1 /maint:on"
      - refused: { step: { run: "cluster /quorum:D1" }, code: 5048 }

  - id: CM-68-v2-quorum-disk-with-dependents
    cites: [CM-68]
    given: *disk
    steps:
      - run: 'cluster res R9 /create /group:G1 /type:"Generic Application"'
      - run: 'cluster res R9 /adddep:"D1"'
      - refused: { step: { run: "cluster /quorum:D1" }, code: 5069 }

  - id: CM-69-v2-default-size-of-the-quorum-log
    cites: [CM-69]
    given: *plain
    steps:
      - run: "cluster /quorum /maxlogsize:64"
      - run: "cluster /quorum /maxlogsize:0"
      - run: 'cluster /quorum | find "4194304"'

  - id: CM-70-v2-renaming-a-network
    cites: [CM-70]
    given: *plain
    steps:
      - refused: { step: { run: "cluster network private /rename:public" }, code: 5010 }

  - id: CM-71-v2-network-priority
    cites: [CM-71]
    given: *plain
    steps:
      - refused: { step: { run: "cluster /setnetpri:private" }, code: 87 }
      - set: { network: public, role: client }
      - refused: { step: { run: "cluster /setnetpri:private,public" }, code: 87 }
      - run: "cluster /setnetpri:private"

  - id: CM-72-v2-persistent-state-of-a-failed-resource
    cites: [CM-72]
    given: *plain
    steps:
      - fail: R3
      - within: { time: 1m, expect: { resource: R3, state: Failed } }
      - run: "cluster res R3 /offline || echo failed"
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { resource: R3, state: Online } }

  - id: CM-73-v2-changing-the-password-with-a-node-down
    cites: [CM-73]
    given: *plain
    steps:
      - stopService: B
      - within: { time: 1m, expect: { node: B, state: Down } }
      - refused: { step: { run: "cluster /changepassword:N3w-pass!,Heart-8eat" }, code: 5037 }
      - run: "cluster /changepassword:N3w-pass!,Heart-8eat /force"

  - id: CM-75-v2-possible-owners-of-the-quorum-resource
    cites: [CM-75]
    given: *plain
    steps:
      - run: 'cluster res "Disk Q:" /removeowner:B'
      - fault: { kind: power, node: A }
      - within: { time: 2m, expect: { resource: "Disk Q:", state: Online, owner: B } }

  - id: CM-76-v2-removing-the-last-possible-owner
    cites: [CM-76]
    given: *plain
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - run: "cluster res R3 /removeowner:B"
      - refused: { step: { run: "cluster res R3 /removeowner:A" }, code: 87 }

  - id: CM-77-v2-required-dependencies
    cites: [CM-77]
    given: *plain
    steps:
      - offline: { resource: Cluster IP Address }
      - within: { time: 1m, expect: { resource: Cluster IP Address, state: Offline } }
      - refused:
          {
            step: { run: 'cluster res "Cluster Name" /removedep:"Cluster IP Address"' },
            code: resource.dependencyMissing,
          }

  - id: CM-78-v2-regrouping-the-quorum-resource
    cites: [CM-78]
    given: *plain
    steps:
      - refused: { step: { run: 'cluster res "Disk Q:" /moveto:G1' }, code: 5026 }
