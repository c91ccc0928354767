# Create MSDTC in the Cluster Group, on the quorum disk (E-34).
steps:
  - patience: 30m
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
  - { do: { type: onlineResource, resource: MSDTC } }
