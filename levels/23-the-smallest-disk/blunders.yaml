# Common mistakes and their expected results.
blunders:
  # Accepts the default quorum disk in the unreliable array (Q-7). The cluster stops when the array fails
  # (Q-46).
  - id: takes-the-proposal
    leaveOut: [cluster, msdtc]
    insert:
      - after: start
        steps:
          - do:
              type: createCluster
              node: NODE1
              cluster: MAILCLUS
              domain: corp.example
              address: 10.1.0.30
              account: svc-cluster
              password: Heart-8eat
              quorumDisk: ""
      - after: join
        steps:
          - untilObjective: two
            do:
              type: createResource
              resource: MSDTC
              description: ""
              resourceType: Distributed Transaction Coordinator
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: [Cluster Name, "Disk T:"]
              parameters: {}
          - { do: { type: onlineResource, resource: MSDTC } }
    expect: { outcome: lost, unmet: [array, node] }

  # Accepts the default, but moves the quorum while the cluster is still running (Q-5).
  - id: sees-it-in-time
    leaveOut: [cluster, msdtc]
    insert:
      - after: start
        steps:
          - do:
              type: createCluster
              node: NODE1
              cluster: MAILCLUS
              domain: corp.example
              address: 10.1.0.30
              account: svc-cluster
              password: Heart-8eat
              quorumDisk: ""
      - after: join
        steps:
          - { untilObjective: two, do: { type: changeResourceGroup, resource: "Disk Q:", group: Cluster Group } }
          - { do: { type: setQuorum, resource: "Disk Q:" } }
          - do:
              type: createResource
              resource: MSDTC
              description: ""
              resourceType: Distributed Transaction Coordinator
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: [Cluster Name, "Disk Q:"]
              parameters: {}
          - { do: { type: onlineResource, resource: MSDTC } }
    expect: { outcome: won, medal: gold }

  # Selects a local quorum, which supports only one node (Q-1).
  - id: takes-a-local-quorum
    leaveOut: [cluster, msdtc]
    insert:
      - after: start
        steps:
          - do:
              type: createCluster
              node: NODE1
              cluster: MAILCLUS
              domain: corp.example
              address: 10.1.0.30
              account: svc-cluster
              password: Heart-8eat
              quorumDisk: Local Quorum
    expect: { outcome: lost, refused: quorum.localNeedsOneNode, unmet: [two] }

  # Selects a two-node majority node set, which survives the array failure but not a node failure (Q-32).
  - id: lets-two-nodes-vote
    leaveOut: [cluster, msdtc]
    insert:
      - after: start
        steps:
          - do:
              type: createCluster
              node: NODE1
              cluster: MAILCLUS
              domain: corp.example
              address: 10.1.0.30
              account: svc-cluster
              password: Heart-8eat
              quorumDisk: Majority Node Set
      - after: join
        steps:
          - { untilObjective: two, do: { type: changeResourceGroup, resource: "Disk Q:", group: Cluster Group } }
          - do:
              type: createResource
              resource: MSDTC
              description: ""
              resourceType: Distributed Transaction Coordinator
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: [Cluster Name, "Disk Q:"]
              parameters: {}
          - { do: { type: onlineResource, resource: MSDTC } }
    expect: { outcome: lost, unmet: [node] }

  # Accepts the default, and recovers with /fixquorum after the array fails (Q-41, Q-46).
  - id: mends-it-afterwards
    leaveOut: [cluster, msdtc]
    insert:
      - after: start
        steps:
          - do:
              type: createCluster
              node: NODE1
              cluster: MAILCLUS
              domain: corp.example
              address: 10.1.0.30
              account: svc-cluster
              password: Heart-8eat
              quorumDisk: ""
      - after: join
        steps:
          - { untilObjective: two, do: { type: changeResourceGroup, resource: "Disk Q:", group: Cluster Group } }
          - do: &msdtc
              type: createResource
              resource: MSDTC
              description: ""
              resourceType: Distributed Transaction Coordinator
              group: Cluster Group
              separateMonitor: false
              possibleOwners: []
              dependsOn: [Cluster Name, "Disk Q:"]
              parameters: {}
          - { do: { type: onlineResource, resource: MSDTC } }
      - after: online
        steps:
          - { untilObjective: mail, wait: 50m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /fixquorum } }
          - { wait: 1m, patience: 5m, do: { type: onlineResource, resource: "Disk Q:" } }
          - { do: { type: deleteResource, resource: MSDTC } }
          - { wait: 10s, patience: 5m, do: { type: setQuorum, resource: "Disk Q:" } }
          - { do: *msdtc }
          - { do: { type: stopClusterService, node: NODE1 } }
          - { wait: 1m, patience: 5m, do: { type: startClusterService, node: NODE1 } }
          - { wait: 1m, patience: 5m, do: { type: onlineResource, resource: MSDTC } }
    expect: { outcome: won, medal: bronze }

  # Tests a move before Exchange is installed on the other node, so the group returns automatically. One test
  # does not affect the medal.
  - id: tries-it
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 5m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 300 } }

  # Initiates two store failures, each of which interrupts users. Only the first counts as good practice.
  - id: tries-a-failure
    insert:
      - after: online
        steps:
          - { untilObjective: mail, wait: 5m, do: { type: failResource, resource: Exchange Information Store Instance - (EVS1) } }
          - { wait: 3m, patience: 5m, do: { type: failResource, resource: Exchange Information Store Instance - (EVS1) } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 200 } }
