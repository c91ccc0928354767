# Creates a four-node cluster with MSDTC and installs Exchange on one node at a time (E-34, E-39a).
steps:
  - patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Q
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }
  - { patience: 30m, do: { type: addNode, node: NODE3, password: Heart-8eat } }
  - { patience: 30m, do: { type: addNode, node: NODE4, password: Heart-8eat } }
  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { do: { type: setNetworkPriority, networks: [Private, Public] } }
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
  - patience: 1h
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE3
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - patience: 1h
    do:
      type: installExchange
      node: NODE4
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
