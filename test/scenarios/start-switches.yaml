# yaml-language-server: $schema=../../public/scenario.schema.json
# Cluster service startup switches (Q-38 to Q-45).
certification: [70-293.recover-nodes]
cases:
  - id: Q-38-a-forced-quorum-of-the-nodes-that-are-left
    cites: [Q-38, Q-44]
    given:
      nodes: [A, B, C, D, E]
      quorum: mns
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { node: D, service: Stopped } }
      - stopService: D
      - stopService: E
      - startService: { node: D, switches: "/forcequorum D,E" }
      - within: { time: 30s, expect: { node: D, state: Up } }
      - startService: { node: E, switches: "/FO D,E" }
      - within: { time: 30s, expect: { node: E, state: Up } }
      - within: { time: 20s, expect: { group: G1, ownerIn: [D, E], state: Online } }
      - create: { group: G2 }
      - expect: { exists: { group: G2 } }

  - id: Q-38-force-quorum-is-for-majority-node-sets-and-wants-a-list
    cites: [Q-38, Q-44]
    given: { nodes: [A, B, { name: C, state: serviceStopped }], quorum: mns }
    steps:
      - refused: { step: { startService: { node: C, switches: /forcequorum } }, code: switch.nodesMissing }
      - refused: { step: { startService: { node: C, switches: "/forcequorum C,Z" } }, code: node.notMember }

  - id: Q-44-force-quorum-is-refused-with-a-quorum-disk
    cites: [Q-44]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - refused:
          { step: { startService: { node: B, switches: /forcequorum B } }, code: switch.majorityNodeSetOnly }

  - id: Q-39-who-is-not-on-the-list-stays-outside
    cites: [Q-39]
    given:
      nodes: [A, B, C]
      quorum: mns
      groups: [{ name: G1, owner: C, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: C, service: Stopped } }
      - stopService: C
      - startService: { node: C, switches: /forcequorum C }
      - within: { time: 30s, expect: { group: G1, owner: C, state: Online } }
      - heal: { kind: power, node: A }
      - never: { for: 15m, expect: { node: A, state: Up } }
      - expect: { event: 1009, on: A }
      - expect: { node: C, state: Up }

  - id: Q-40-stopped-and-started-without-the-switch-all-is-normal
    cites: [Q-40]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: C, service: Stopped } }
      - stopService: C
      - startService: { node: C, switches: /forcequorum C }
      - within: { time: 30s, expect: { node: C, state: Up } }
      - heal: { kind: power, node: A }
      - heal: { kind: power, node: B }
      - wait: 3m
      - expect: { node: A, service: Stopped }
      - stopService: C
      - within: { time: 1m, expect: { node: C, service: Stopped } }
      - startService: C
      - within: { time: 2m, expect: { node: C, state: Up } }
      - within: { time: 2m, expect: { node: A, state: Up } }
      - within: { time: 2m, expect: { node: B, state: Up } }
      - fault: { kind: power, node: A }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: C, service: Stopped } }

  # Startup switches
  - id: Q-41-fixquorum-starts-without-the-quorum
    cites: [Q-41, Q-46]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: B, resources: [{ name: R1 }] }
        - { name: G2, owner: A, resources: [{ name: DR, type: Physical Disk }] }
    steps:
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - expect: { node: A, service: Stopped }
      - stopService: B
      - stopService: A
      - startService: { node: A, switches: /fixquorum }
      - within: { time: 1m, expect: { resource: Cluster Name, state: Online } }
      - expect: { resource: Cluster IP Address, state: Online }
      - always: { for: 2m, expect: { group: G1, state: Offline } }
      - expect: { group: G2, state: Offline }
      - expect: { resource: "Disk Q:", stateNot: Online }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - startService: B
      - never: { for: 5m, expect: { node: B, state: Up } }
      - stopService: B
      - online: { group: G2 }
      - within: { time: 10s, expect: { group: G2, owner: A, state: Online } }
      - run: cluster /quorum:DR
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { quorum: {}, owner: A, held: true } }
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }

  - id: Q-41-a-second-node-with-the-same-switch-stays-out-too
    cites: [Q-41]
    given: { nodes: [{ name: A, state: up }, { name: B, state: serviceStopped }] }
    steps:
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: { node: A, switches: /FQ }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - startService: { node: B, switches: /FQ }
      - never: { for: 3m, expect: { node: B, state: Up } }
      - expect: { node: A, state: Up }

  - id: Q-42-noquorumlogging-starts-with-a-corrupt-log
    cites: [Q-42, Q-48]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: quorumLogCorrupt }
      - stopService: B
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - wait: 10s
      - startService: { node: A, switches: /noquorumlogging }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - within: { time: 1m, expect: { group: Cluster Group, owner: A, state: Online } }
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - never: { for: 3m, expect: { node: A, state: Up } }

  - id: Q-43-resetquorumlog-makes-the-log-anew
    cites: [Q-43, Q-47]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: quorumLogMissing }
      - stopService: B
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - wait: 10s
      - startService: { node: A, switches: /resetquorumlog }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { node: A, state: Up } }

  - id: Q-43-on-a-good-log-the-switch-does-nothing
    cites: [Q-43]
    given: { nodes: [A] }
    steps:
      - stopService: A
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - startService: { node: A, switches: /RQ }
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }

  - id: Q-45-diagnostic-switches-change-nothing
    cites: [Q-45]
    given: { nodes: [A, { name: B, state: serviceStopped }, { name: C, state: serviceStopped }] }
    steps:
      - startService: { node: B, switches: /debugresmon /loglevel 3 /norepevtlogging }
      - within: { time: 1m, expect: { node: B, state: Up } }
      - refused: { step: { startService: { node: C, switches: /fixthequorum } }, code: switch.unknown }
