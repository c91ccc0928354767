# yaml-language-server: $schema=../../public/scenario.schema.json
# Group states, ownership and persistent offline state (G-1 to G-12).
certification: [70-223.cluster-service]
cases:
  - id: G-1-online-means-all
    cites: [G-1, G-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }, { name: R3 }] }]
    steps:
      - expect: { group: G1, state: Online }
      - offline: { resource: R3 }
      - within: { time: 10s, expect: { resource: R3, state: Offline } }
      - expect: { group: G1, state: Partially Online }
      - delete: { resource: R3 }
      - expect: { group: G1, state: Online }
      - create: { resource: { name: R4 }, group: G1 } # new resources start offline
      - expect: { group: G1, state: Partially Online }
      - online: { resource: R4 }
      - within: { time: 10s, expect: { group: G1, state: Online } }

  - id: G-2-offline-when-all-are
    cites: [G-2, G-4, G-9]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }]
    steps:
      - offline: { resource: R1 }
      - within: { time: 10s, expect: { group: G1, state: Partially Online } }
      - offline: { resource: R2 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - delete: { resource: R1 }
      - delete: { resource: R2 }
      - expect: { group: G1, state: Offline }
      - delete: { group: G1 }
      - expect: { exists: { group: G1 }, is: false }

  - id: G-3-failed-outweighs-pending
    cites: [G-3, G-5]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            [{ name: R1, restart: false }, { name: R2, behaviour: { offlineAfter: 60s } }, { name: R3 }]
    steps:
      - offline: { resource: R2 }
      - expect: { group: G1, state: Pending }
      - fail: R1
      - within: { time: 1s, expect: { group: G1, state: Failed } }
      - always: { for: 5m, expect: { group: G1, state: Failed } }
      - online: { resource: R2 }
      - wait: 10s
      - expect: { group: G1, state: Failed } # one failed resource fails the group
      - online: { resource: R1 }
      - within: { time: 10s, expect: { group: G1, state: Online } }

  - id: G-4-failed-and-taken-offline-is-no-longer-failed
    cites: [G-3, G-4]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }, { name: R2 }] }]
    steps:
      - fail: R1
      - within: { time: 1s, expect: { group: G1, state: Failed } }
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }

  - id: G-5-pending-while-one-is-pending
    cites: [G-5, G-1, G-4]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: R1, behaviour: { onlineAfter: 40s, offlineAfter: 40s } }
            - { name: R2 }
            - { name: R3 }
    steps:
      - offline: { resource: R3 }
      - within: { time: 10s, expect: { group: G1, state: Partially Online } }
      - offline: { resource: R1 }
      - always: { for: 39s, expect: { group: G1, state: Pending } } # although R2 is online and R3 is offline
      - within: { time: 2s, expect: { group: G1, state: Partially Online } }
      - online: { group: G1 }
      - always: { for: 39s, expect: { group: G1, state: Pending } }
      - within: { time: 2s, expect: { group: G1, state: Online } }

  - id: G-7-all-resources-of-a-group-are-on-one-node
    cites: [G-7, G-8]
    given:
      nodes: [A, B, C]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1, threshold: 0 }, { name: R2 }, { name: R3 }] }
        - { name: G2, owner: A, resources: [{ name: R4 }] }
    steps:
      - offline: { resource: R3 }
      - within: { time: 10s, expect: { resource: R3, state: Offline } }
      - fail: R1 # the entire group fails over, including its healthy and offline resources
      - within: { time: 10s, expect: { group: G1, owner: B } }
      - expect: { resource: R1, owner: B }
      - expect: { resource: R2, owner: B }
      - expect: { resource: R3, owner: B }
      - within: { time: 10s, expect: { resource: R2, state: Online } }
      - always: { for: 2m, expect: { resource: R3, state: Offline } }
      - expect: { group: G2, owner: A, state: Online }

  - id: G-7-never-on-two-nodes
    cites: [G-7, W-27]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }]
    steps:
      - fault: { kind: switch, network: private }
      - fault: { kind: switch, network: public }
      - never: { for: 3m, expect: { group: G1, owner: B } } # B cannot win the quorum while A defends it
      - expect: { resource: R1, state: Online, owner: A }

  - id: G-7-a-resource-moves-to-another-group-of-the-same-node
    cites: [G-7, R-21]
    given:
      nodes: [A, B]
      groups:
        - {
            name: G1,
            owner: A,
            resources: [{ name: Base }, { name: Top, dependsOn: [Base] }, { name: Single }],
          }
        - { name: G2, owner: A, resources: [{ name: R2 }] }
    steps:
      - run: 'cluster res "Base" /moveto:"G2"' # moves the entire dependency tree
      - move: { group: G2, to: B }
      - within: { time: 20s, expect: { group: G2, owner: B, state: Online } }
      - expect: { resource: Base, owner: B }
      - expect: { resource: Top, owner: B }
      - expect: { resource: Single, state: Online, owner: A }
      - expect: { group: G1, owner: A, state: Online }

  - id: G-8-the-group-is-what-moves
    cites: [G-8, P-33, R-20]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources:
            - { name: Base, behaviour: { offlineAfter: 20s } }
            - { name: Top, dependsOn: [Base], behaviour: { offlineAfter: 10s } }
            - { name: Beside }
    steps:
      - move: { group: G1, to: B }
      - always: { for: 29s, expect: { group: G1, owner: A } } # goes offline cleanly before moving
      - expect: { resource: Top, state: Offline }
      - expect: { resource: Beside, state: Offline }
      - within: { time: 3s, expect: { group: G1, owner: B } }
      - within: { time: 5s, expect: { group: G1, owner: B, state: Online } }
      - expect: { started: [Base, Top] }
      - expect: { started: { together: [Base, Beside] } }

  - id: G-8-thirty-groups-of-a-dead-node
    cites: [G-8, P-16, P-34]
    given:
      nodes: [N1, N2, N3, N4, N5, N6, N7, N8]
      quorum: { kind: disk, owner: N2 }
      groups:
        [
          {
            name: "G{n}",
            count: 30,
            owner: N1,
            resources: [{ name: "R{n}" }, { name: "S{n}", dependsOn: ["R{n}"] }],
          },
        ]
    steps:
      - fault: { kind: power, node: N1 }
      - within: { time: 15s, expect: { node: N1, state: Down } }
      - within: { time: 20s, expect: { groups: "G*", allState: Online } }
      - expect: { groups: "G*", ownersAtLeast: 4 } # each group's target is chosen at random

  - id: G-10-the-cluster-group-holds-the-core
    cites: [G-10, P-19]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - expect: { exists: { group: Cluster Group }, type: IP Address, is: true }
      - expect: { exists: { group: Cluster Group }, type: Network Name, is: true }
      - expect: { exists: { group: Cluster Group }, type: Physical Disk, is: true }
      - refused: { step: { delete: { resource: Cluster Name } } }
      - refused: { step: { delete: { group: Cluster Group } } }
      - offline: { resource: Cluster IP Address } # Cluster Name depends on this resource
      - within: { time: 10s, expect: { group: Cluster Group, state: Partially Online } }
      - expect: { resource: Cluster Name, state: Offline }
      - expect: { quorum: {}, owner: A, held: true }
      - online: { group: Cluster Group }
      - within: { time: 20s, expect: { group: Cluster Group, owner: A, state: Online } }

  - id: G-10-an-application-drags-the-core-along
    cites: [G-10]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A } }
    steps:
      - create: { resource: { name: App }, group: Cluster Group }
      - online: { resource: App }
      - within: { time: 10s, expect: { resource: App, state: Online } }
      - fail: App
      - within: { time: 10s, expect: { resource: App, state: Online, owner: A } }
      - fail: App
      - within: { time: 10s, expect: { resource: App, state: Online, owner: A } }
      - fail: App
      - within: { time: 10s, expect: { resource: App, state: Online, owner: A } }
      - fail: App
      - within: { time: 30s, expect: { group: Cluster Group, owner: B, state: Online } }
      - expect: { resource: Cluster Name, state: Online, owner: B }
      - expect: { quorum: {}, owner: B, held: true }

  - id: G-11-what-was-online-comes-back-with-the-cluster
    cites: [G-11, G-12, R-45]
    given:
      nodes: [A, B]
      groups:
        - { name: G1, owner: A, resources: [{ name: R1 }] }
        - { name: G2, owner: A, resources: [{ name: R2 }] }
    steps:
      - offline: { group: G2 }
      - within: { time: 10s, expect: { group: G2, state: Offline } }
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - stopService: A # takes G1 offline without changing its persistent state
      - within: { time: 30s, expect: { node: A, service: Stopped } }
      - startService: A
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }
      - always: { for: 5m, expect: { group: G2, state: Offline } }
      - online: { group: G2 }
      - within: { time: 10s, expect: { group: G2, state: Online } }

  - id: G-12-a-failed-resource-that-was-taken-offline-stays-there
    cites: [G-12, R-29]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, restart: false }, { name: R2 }] }]
    steps:
      - fail: R1
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - online: { resource: R2 }
      - within: { time: 10s, expect: { resource: R2, state: Online } }
      - move: { group: G1, to: B }
      - within: { time: 20s, expect: { resource: R2, state: Online, owner: B } }
      - always: { for: 2m, expect: { resource: R1, state: Offline, owner: B } }

  - id: G-12-an-offline-group-moves-and-stays-offline
    cites: [G-12]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2, dependsOn: [R1] }] }]
    steps:
      - run: 'cluster group "G1" /offline /wait'
      - within: { time: 10s, expect: { group: G1, state: Offline } }
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { group: G1, owner: B } }
      - always: { for: 2m, expect: { group: G1, owner: B, state: Offline } }
      - fault: { kind: power, node: B }
      - within: { time: 40s, expect: { node: B, state: Down } }
      - always: { for: 5m, expect: { group: G1, state: Offline } }
      - online: { group: G1 }
      - within: { time: 15s, expect: { group: G1, owner: A, state: Online } }

  - id: G-12-offline-while-it-moves
    cites: [G-12, R-13]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, behaviour: { onlineAfter: 60s } }] }]
    steps:
      - move: { group: G1, to: B }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Pending } }
      - wait: 10s
      - offline: { group: G1 }
      - within: { time: 10s, expect: { group: G1, owner: B, state: Offline } }
      - always: { for: 3m, expect: { group: G1, owner: B, state: Offline } }

  - id: G-7-groups-made-in-full
    cites: [G-7, E-25, E-28]
    given: { nodes: [A, B] }
    steps:
      - create:
          group:
            name: "D{n}"
            count: 3
            owner: B
            resources: [{ name: "T{n}", dependsOn: ["D{n}"] }, { name: "D{n}", type: Physical Disk }]
      - create: { group: { name: G5, owner: B, preferredOwners: [B] } }
      - expect: { group: D2, owner: B, state: Offline }
      - online: { group: D3 }
      - within: { time: 30s, expect: { group: D3, owner: B, state: Online } }
      - expect: { started: [D3, T3] }
      - expect: { group: G5, owner: B, state: Offline }
      - expect: { exists: { type: Physical Disk, group: D1 }, is: true }
      - expect: { exists: { group: G5 }, type: Physical Disk, is: false }

  - id: W-9-every-cut-of-a-network-heals-at-once
    cites: [W-9, W-10]
    given: { nodes: [A, B, C] }
    steps:
      - fault: { kind: cut, network: private, between: [[A], [B], [C]] }
      - within: { time: 10s, expect: { network: private, stateNot: Up } }
      - heal: { kind: cut, network: private }
      - within: { time: 10s, expect: { network: private, state: Up } }

  - id: G-7-groups-by-a-pattern-of-several-stars
    cites: [G-7]
    given:
      nodes: [Node1, Node2]
      groups:
        - { name: WEB, owner: Node1, resources: [{ name: R1 }] }
        - { name: "WEB (2)", owner: Node2, resources: [{ name: R2 }] }
        - { name: SQL, owner: Node1 }
    steps:
      - expect: { groups: "W*B*", ownersAtLeast: 2, allState: Online }
      - expect: { groups: "* (*)", ownersAtLeast: 1, allState: Online }
      - expect: { group: WEB, owner: node1, ownerNot: NODE2, ownerIn: [NODE1] } # names are case-insensitive
