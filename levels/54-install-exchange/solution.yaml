steps:
  # Create MSDTC in the Cluster Group, on the quorum disk (E-34).
  - name: msdtc
    do:
      type: createResource
      resource: MSDTC
      description: ""
      resourceType: Distributed Transaction Coordinator
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: [Cluster Name, "Disk Q:"]
      parameters: {}
  - { name: msdtc, do: { type: onlineResource, resource: MSDTC } }

  # Install Exchange on one node at a time (E-39a).
  - untilObjective: msdtc
    patience: 10m
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - name: second-node
    untilObjective: first-node
    patience: 10m
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr

  - { untilObjective: second-node, patience: 10m, do: { type: moveGroup, group: Cluster Group, to: NODE1 } }
