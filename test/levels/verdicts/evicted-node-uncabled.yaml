# 25-the-one-that-stays, seed 1: The evicted node is shut down and uncabled.
steps:
  - do:
      type: moveGroup
      group: EVS1
      to: NODE1
  - do:
      type: stopClusterService
      node: NODE2
    wait: 5m
    patience: 10m
  - patience: 10m
    do:
      type: evictNode
      node: NODE2
  - do:
      type: createResource
      resource: Local Quorum
      description: ""
      resourceType: Local Quorum
      group: Cluster Group
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: {}
  - do:
      type: onlineResource
      resource: Local Quorum
  - patience: 1m
    do:
      type: setQuorum
      resource: Local Quorum
  - do:
      type: offlineResource
      resource: "Disk Q:"
  - patience: 1m
    do:
      type: deleteResource
      resource: "Disk Q:"
  - do:
      type: shutDownComputer
      node: NODE2
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/nic1
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/nic2
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/hba1
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/hba2
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/psu1
    wait: 2m
  - do:
      type: disconnectCable
      port: NODE2/psu2
    wait: 2m
  - untilObjective: service
    patience: 4h
    do:
      type: connectCable
      cableKind: power
      from: NODE1/psu1
      to: PDU-A/out1
  - wait: 20s
    do:
      type: connectCable
      cableKind: power
      from: NODE1/psu2
      to: UPS-A/out3
  - wait: 10s
    patience: 1m
    do:
      type: pressPowerButton
      device: NODE1
