# yaml-language-server: $schema=../../public/scenario.schema.json
# Setting the PersistentState property manually (G-11, R-45).
certification: [70-223.cluster-service]
cases:
  - id: G-11-a-group-with-false-is-left-down-when-the-cluster-forms
    cites: [G-11, N-24]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }, { name: R2, dependsOn: [R1] }] }
        - { name: G2, owner: A, resources: [{ name: R3 }] }
    steps:
      - run: cluster group "G1" /prop PersistentState=0
      - always: { for: 2m, expect: { group: G1, state: Online } } # setting it does not stop the group
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: G2, owner: A, state: Online } }
      - always: { for: 5m, expect: { group: G1, state: Offline } }
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { group: G1, owner: B } }
      - always: { for: 1m, expect: { group: G1, state: Offline } }
      - fault: { kind: power, node: B }
      - within: { time: 40s, expect: { group: G1, owner: A } }
      - always: { for: 2m, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, owner: A, state: Online } }

  - id: G-11-a-group-with-false-that-runs-goes-on-elsewhere
    cites: [G-11, P-34]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: B }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: { line: cluster group "G1" /prop PersistentState=0, on: B }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - move: { group: G1, to: A }
      - within: { time: 30s, expect: { group: G1, owner: A, state: Online } }
      - fault: { kind: power, node: A }
      - within: { time: 40s, expect: { group: G1, owner: B, state: Online } }

  - id: G-11-bringing-a-group-online-makes-its-value-true-again
    cites: [G-11, G-12]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster group "G1" /prop PersistentState=0
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Online } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: G1, state: Online } }

  - id: G-11-taking-a-group-offline-makes-its-value-false
    cites: [G-11, G-12]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster group "G1" /prop PersistentState=1
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }
      - always: { for: 5m, expect: { group: G1, state: Offline } }

  - id: R-45-a-resource-without-a-value-follows-its-group
    cites: [R-45, G-11]
    given: { nodes: [A] }
    steps:
      - create: { group: { name: G1, resources: [{ name: Unset }, { name: "No" }] } }
      - run: cluster group "G1" /prop PersistentState=1
      - run: cluster resource "No" /prop PersistentState=0
      - always: { for: 1m, expect: { group: G1, state: Offline } } # setting it does not start the group
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { resource: Unset, state: Online } }
      - always: { for: 2m, expect: { resource: "No", state: Offline } }

  - id: R-45-a-resource-with-true-comes-up-although-its-group-has-no-value
    cites: [R-45, G-11]
    given: { nodes: [A] }
    steps:
      - create: { group: { name: G1, resources: [{ name: "Yes" }, { name: Unset }] } }
      - run: cluster resource "Yes" /prop PersistentState=1
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { resource: "Yes", state: Online } }
      - always: { for: 2m, expect: { resource: Unset, state: Offline } }

  - id: R-45-a-resource-with-false-is-left-down-beside-its-mates
    cites: [R-45, G-11]
    given:
      nodes: [A]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - run: cluster resource "R2" /prop PersistentState=0
      - always: { for: 1m, expect: { resource: R2, state: Online } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { resource: R1, state: Online } }
      - always: { for: 2m, expect: { resource: R2, state: Offline } }

  - id: N-24-the-group-of-the-quorum-comes-up-whatever-its-value
    cites: [N-24, G-11]
    given: { nodes: [A] }
    steps:
      - run: cluster group "Cluster Group" /prop PersistentState=0
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }

  - id: G-11-a-running-resource-ends-that-its-new-group-is-left-down
    cites: [G-11]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }] }
        - { name: G2, owner: A, resources: [{ name: R2 }] }
    steps:
      - run: cluster group "G1" /prop PersistentState=0
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: G2, owner: A, state: Online } }
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }
      - run: cluster res "R2" /moveto:G1
      - expect: { resource: R2, state: Online }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { resource: R2, state: Online, owner: B } }

  - id: G-11-bringing-one-resource-online-ends-it-too
    cites: [G-11, G-12]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - run: cluster group "G1" /prop PersistentState=0
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: Cluster Group, state: Online } }
      - startService: B
      - within: { time: 1m, expect: { node: B, state: Up } }
      - online: { resource: R1 }
      - within: { time: 10s, expect: { resource: R1, state: Online } }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { resource: R1, state: Online, owner: B } }
