# yaml-language-server: $schema=../../public/scenario.schema.json
# Node states, pausing, startup and shutdown (N-1 to N-21).
certification: [70-223.cluster-service]
cases:
  - id: N-1-an-up-node-may-host-groups
    cites: [N-1, N-2]
    given:
      nodes: [A, B, { name: C, state: "off" }, { name: D, state: serviceStopped }]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }] }]
    steps:
      - expect: { node: A, state: Up, service: Running, nodeId: 1 }
      - expect: { node: B, state: Up, service: Running, nodeId: 2 }
      - expect: { node: C, state: Down, service: Stopped, nodeId: 3 } # Down does not indicate the cause
      - expect: { node: D, state: Down, service: Stopped, nodeId: 4 }
      - expect: { group: G1, owner: B, state: Online }
      - move: { group: G1, to: A }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }
      - refused: { step: { move: { group: G1, to: C } }, code: 5005 }
      - refused: { step: { move: { group: G1, to: D } }, code: 5005 }

  - id: N-3-a-paused-node-keeps-up-with-the-database
    cites: [N-3, N-6, G-12]
    given:
      nodes: [A, { name: B, state: paused }]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - offline: { resource: R2 }
      - within: { time: 10s, expect: { resource: R2, state: Offline } }
      - create: { group: { name: G2 } }
      - stopService: A # the paused node has received the changes made while it was paused
      - within: { time: 30s, expect: { node: A, state: Down } }
      - expect: { node: B, state: Paused, service: Running }
      - expect: { exists: { group: G2 }, is: true }
      - resume: B
      - within: { time: 30s, expect: { resource: R1, state: Online, owner: B } }
      - always: { for: 1m, expect: { resource: R2, state: Offline } }

  - id: N-9-a-paused-node-that-is-switched-off-comes-back-paused
    cites: [N-9, N-21]
    given: { nodes: [A, B] }
    steps:
      - pause: B
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: B, state: Down } }
      - heal: { kind: power, node: B }
      - never: { for: 5m, expect: { node: B, state: Up } }
      - expect: { node: B, state: Paused, service: Running }

  - id: N-9-a-pause-outlives-the-whole-cluster
    cites: [N-9, N-8]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { node: A, state: Paused, service: Running } }
      - never: { for: 5m, expect: { resource: R1, state: Online } }
      - resume: A
      - within: { time: 30s, expect: { group: G1, owner: A, state: Online } }

  - id: N-10-a-failed-resource-leaves-the-paused-node
    cites: [N-10]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - fail: R1 # normally, the first three failures cause a restart on the same node
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - expect: { node: A, state: Paused }

  - id: N-10-with-no-other-node-it-stays-failed
    cites: [N-10, P-22, R-50]
    given:
      nodes: [{ name: A, state: paused }, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A] }] }]
    steps:
      - fail: R1
      - never: { for: 10m, expect: { resource: R1, state: Online } }
      - expect: { resource: R1, state: Failed, owner: A }
      - refused: { step: { online: { resource: R1 } }, code: node.pausedCannotOnline }
      - resume: A
      - online: { resource: R1 }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }

  - id: N-8-an-owner-that-is-down-is-not-called-paused
    cites: [N-8, U-16]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A] }] }]
    steps:
      - fault: { kind: power, node: A }
      - within: { time: 1m, expect: { node: A, state: Down } }
      - expect: { resource: R1, owner: A }
      - refused: { step: { online: { resource: R1 } }, code: node.notUp }

  - id: N-12-a-paused-node-votes-in-a-majority
    cites: [N-12]
    given: { nodes: [A, B, C], quorum: mns }
    steps:
      - pause: B
      - fault: { kind: power, node: C }
      - within: { time: 15s, expect: { node: C, state: Down } }
      - always: { for: 2m, expect: { node: A, state: Up, service: Running } }
      - expect: { node: B, state: Paused, service: Running }

  - id: N-12-a-paused-node-keeps-the-quorum
    cites: [N-12, N-6]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - pause: A
      - always: { for: 2m, expect: { quorum: {}, owner: A, held: true } }
      - fault: { kind: power, node: B }
      - within: { time: 15s, expect: { node: B, state: Down } }
      - expect: { quorum: {}, owner: A, held: true }
      - expect: { group: Cluster Group, owner: A, state: Online }

  - id: N-13-resuming-twice-is-refused
    cites: [N-13, N-19]
    given: { nodes: [A, B] }
    steps:
      - run: { line: "cluster node B /pause", on: A }
      - expect: { node: B, state: Paused }
      - run: { line: "cluster node B /resume", on: A }
      - expect: { node: B, state: Up }
      - refused: { step: { resume: B }, code: 5058 }

  - id: N-16-a-join-whose-sponsor-dies-ends-down
    cites: [N-16, N-18]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - startService: B
      - within: { time: 10s, expect: { node: B, state: Joining } }
      - fault: { kind: power, node: A }
      - within: { time: 30s, expect: { node: B, state: Down, service: Stopped } }
      - expect: { event: 1009, source: ClusSvc, on: B }
      - within: { time: 2m, expect: { node: B, state: Up } } # B retries and forms the cluster itself
      - expect: { event: 1061, source: ClusSvc, on: B }

  - id: N-16-a-node-is-rejected-by-a-cluster-without-quorum
    cites: [N-16]
    given: { nodes: [{ name: A, state: serviceStopped }, B] }
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, service: Stopped } }
      - startService: { node: A, switches: "/fixquorum" }
      - within: { time: 1m, expect: { node: A, state: Up } }
      - startService: B
      - never: { for: 5m, expect: { node: B, state: Up } }
      - expect: { event: 1070, source: ClusSvc, on: B, since: start }
      - stopService: B
      - expect: { node: B, state: Down, service: Stopped }

  - id: N-16-without-its-account-a-node-does-not-join
    cites: [N-16, N-26]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - fault: { kind: passwordChanged, inDirectoryOnly: true }
      - startService: B
      - never: { for: 3m, expect: { node: B, state: Up } }
      - expect: { node: B, state: Down, service: Stopped }
      - expect: { node: A, state: Up } # a running node is unaffected

  - id: N-17-join-comes-before-form
    cites: [N-17, N-14]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - reboot: B
      - within: { time: 3m, expect: { node: B, state: Down } }
      - within: { time: 5m, expect: { node: B, state: Up } }
      - expect: { event: 1062, source: ClusSvc, on: B, since: start }
      - expect: { event: 1061, on: B, count: 0, since: start }
      - expect: { quorum: {}, owner: A, held: true }

  - id: N-18-neither-member-nor-quorum
    cites: [N-18]
    given: { nodes: [A, { name: B, state: serviceStopped }] }
    steps:
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - fault: { kind: hba, node: B }
      - startService: B
      - never: { for: 5m, expect: { node: B, state: Up } }
      - expect: { node: B, state: Down }
      - expect: { event: 1009, source: ClusSvc, on: B }
      - heal: { kind: hba, node: B }
      - within: { time: 90s, expect: { node: B, state: Up } } # the service retries every minute
      - expect: { quorum: {}, owner: B, held: true }

  - id: N-19-pause-and-resume
    cites: [N-19]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: R1 }] }]
    steps:
      - pause: B
      - expect: { node: B, state: Paused, service: Running }
      - resume: B
      - expect: { node: B, state: Up, service: Running }
      - expect: { group: G1, owner: B, state: Online }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Online } }

  - id: N-20-a-paused-node-that-stops-gives-its-groups-away
    cites: [N-20, N-11]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - pause: A
      - stopService: A
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 10s, expect: { node: A, state: Down } }
      - expect: { event: 1135, count: 0, since: start }

  - id: N-20-a-shutdown-is-an-orderly-stop
    cites: [N-20]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - shutdown: A
      - within: { time: 20s, expect: { group: G1, owner: B, state: Online } }
      - within: { time: 2m, expect: { node: A, state: Down } }
      - expect: { quorum: {}, owner: B, held: true }
      - expect: { event: 1135, count: 0, since: start }
      - expect: { event: 1123, count: 0, on: B, since: start }

  - id: N-21-a-hung-computer-is-missed-like-a-dead-one
    cites: [N-21]
    given:
      nodes: [A, B, C]
      quorum: { kind: disk, owner: B }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: hang, node: A }
      - always: { for: 7.1s, expect: { node: A, state: Up } }
      - within: { time: 5s, expect: { node: A, state: Down } }
      - within: { time: 20s, expect: { group: G1, ownerIn: [B, C], state: Online } }
      - expect: { event: 1135, source: ClusSvc, on: B, count: 1 }
      - expect: { event: 1135, source: ClusSvc, on: C, count: 1 }

  - id: N-21-a-hung-computer-starts-anew-only-by-its-button
    cites: [N-21, V-58]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: App }] }]
    steps:
      - fault: { kind: hang, node: A }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - reboot: A
      - within: { time: 5m, expect: { node: A, state: Up } }
      - expect: { event: 6008, on: A }
      - fault: { kind: hang, node: B }
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }
      - powerOn: B
      - within: { time: 5m, expect: { node: B, state: Up } }
