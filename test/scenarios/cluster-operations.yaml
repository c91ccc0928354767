# yaml-language-server: $schema=../../public/scenario.schema.json
# Renaming a cluster, changing its address and removing it (N-28, N-32, G-10, R-28).
certification: [70-223.cluster-service]
cases:
  - id: R-28-a-renamed-cluster-answers-to-its-old-name-until-it-is-restarted
    cites: [R-28]
    given: { nodes: [A, B] }
    steps:
      - run: "cluster CLUSTER /rename:POST"
      - expect: { resource: Cluster Name, state: Online }
      - run: "cluster CLUSTER node /status" # the old name is still registered
      - refused: { step: { run: "cluster POST node /status" }, code: 1722 }
      - offline: { resource: Cluster Name }
      - within: { time: 10s, expect: { resource: Cluster Name, state: Offline } }
      - refused: { step: { run: "cluster CLUSTER node /status" }, code: 1722 }
      - online: { resource: Cluster Name }
      - within: { time: 10s, expect: { resource: Cluster Name, state: Online } }
      - run: "cluster POST node /status"
      - refused: { step: { run: "cluster CLUSTER node /status" }, code: 1722 }

  - id: R-28-a-move-of-the-cluster-group-registers-the-new-name
    cites: [R-28, G-10]
    given: { nodes: [A, B] }
    steps:
      - run: "cluster /rename:POST"
      - move: { group: Cluster Group, to: B }
      - within: { time: 30s, expect: { group: Cluster Group, owner: B, state: Online } }
      - run: "cluster POST node /status"
      - refused: { step: { run: "cluster CLUSTER node /status" }, code: 1722 }

  - id: G-10-the-address-of-the-cluster-is-changed-offline
    cites: [G-10, R-28]
    given: { nodes: [A, B] }
    steps:
      - offline: { resource: Cluster IP Address }
      - within: { time: 30s, expect: { resource: Cluster IP Address, state: Offline } }
      - expect: { resource: Cluster Name, state: Offline }
      - run: 'cluster res "Cluster IP Address" /priv Address=10.1.0.99'
      - refused: { step: { run: { line: "ping 10.1.0.99", on: B } } }
      - online: { group: Cluster Group }
      - within: { time: 30s, expect: { resource: Cluster Name, state: Online } }
      - run: { line: "ping 10.1.0.99", on: B }

  - id: G-10-what-is-of-the-cluster-itself-is-not-deleted-whatever-it-is-called
    cites: [G-10]
    given: { nodes: [A, B] }
    steps:
      - run: 'cluster res "Cluster IP Address" /rename:"Address of all"'
      - run: 'cluster res "Cluster Name" /rename:"Name of all"'
      - run: 'cluster res "Address of all" /offline /wait'
      - within: { time: 10s, expect: { resource: Address of all, state: Offline } }
      - refused: { step: { run: 'cluster res "Name of all" /delete' }, code: 5026 }
      - refused: { step: { run: 'cluster res "Address of all" /delete' }, code: 5026 }
      - run: "cluster . /rename:POST"
      - run: 'cluster res "Name of all" /online /wait'
      - within: { time: 10s, expect: { resource: Name of all, state: Online } }
      - run: "cluster POST node /status"

  - id: N-32-the-last-node-is-evicted-at-the-prompt
    cites: [N-32, N-22]
    given: { nodes: [A], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    steps:
      - run: "cluster node A /evict"
      - expect: { node: A, state: Evicted, service: Stopped }
      - expect: { exists: { resource: Cluster Name }, is: false }
      - refused: { step: { run: { line: "cluster group", on: A } }, code: 1722 }
      - refused: { step: { add: B }, code: cluster.none }
      - refused: { step: { startService: A } }

  - id: N-32-the-last-node-of-a-dead-cluster-is-cleaned-up
    cites: [N-32, N-28]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - evict: B
      - refused: { step: { run: { line: "cluster node A /forcecleanup", on: A } }, code: node.notDown }
      - fault: { kind: disk, resource: "Disk Q:" }
      - within: { time: 1m, expect: { node: A, state: Down } }
      - refused: { step: { evict: A }, code: cluster.unreachable }
      - run: { line: "cluster node A /forcecleanup", on: A }
      - expect: { node: A, state: Evicted, service: Stopped }
      - always: { for: 5m, expect: { node: A, state: Evicted, service: Stopped } } # it is not restarted

  - id: N-28-a-node-of-a-cluster-is-evicted-not-cleaned-up
    cites: [N-28]
    given: { nodes: [A, B] }
    steps:
      - stopService: B
      - within: { time: 30s, expect: { node: B, state: Down } }
      - refused:
          { step: { run: { line: "cluster node B /forcecleanup", on: B } }, code: cluster.stillHasNodes }
      - expect: { node: B, state: Down }

  - id: N-31-of-two-new-nodes-the-second-fails-and-the-first-stays
    cites: [N-31, N-26]
    given: { nodes: [A] }
    steps:
      - add: B
      - add: C
      - wait: 30s
      - fault: { kind: power, node: C }
      - within: { time: 10m, expect: { node: B, state: Up, nodeId: 2 } }
      - always: { for: 5m, expect: { node: C, state: Evicted } } # C was never added to the database
      - move: { group: Cluster Group, to: B }
      - within: { time: 1m, expect: { group: Cluster Group, owner: B, state: Online } }
      - heal: { kind: power, node: C }
      - wait: 5m
      - expect: { node: C, service: Stopped } # no cluster configuration remains on C either
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up, nodeId: 3 } }

  - id: N-33-the-users-of-a-removed-cluster-are-without-mail
    cites: [N-33, N-32]
    given: { nodes: [A], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - evict: A
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 1000 }

  - id: G-7-users-keep-their-mail-when-the-resources-change-groups
    cites: [G-7, CM-30]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - run: { on: A, line: cluster group G2 /create }
      - run: 'cluster res "HTTP (EVS1)" /move:G2'
      - always: { for: 5m, expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
      - move: { group: G2, to: B }
      - wait: 10m
      - expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 }

  - id: R-52-a-group-does-not-start-on-a-node-that-cannot-own-it
    cites: [R-52]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }, { name: R2 }] }] }
    steps:
      - offline: { group: G1 }
      - within: { time: 1m, expect: { group: G1, state: Offline } }
      - set: { resource: R2, possibleOwners: [B] }
      - refused: { step: { online: { group: G1 } }, code: owner.notPossible }

  - id: V-15-a-broadcast-address-is-rejected
    cites: [V-15]
    given: { nodes: [A, B] }
    steps:
      - refused:
          {
            step: { run: 'cluster res "Cluster IP Address" /priv Address=10.1.255.255' },
            code: address.invalid,
          }

  - id: CM-46-a-failed-group-that-is-still-stopping-rejects-a-start
    cites: [CM-46]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 100 }] }
    steps:
      - run: 'cluster res "Name (EVS1)" /priv Name=MAIL2'
      - run: cluster group EVS1 /move:B /wait || echo failed
      - refused: { step: { online: { group: EVS1 } }, code: 5023 }
