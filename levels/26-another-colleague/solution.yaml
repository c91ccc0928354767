# Fix the errors in this variant without causing any downtime.
steps:
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { for: node1-feed, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { for: same-feed, do: { type: disconnectCable, port: NODE2/psu2 } }
  - { for: same-feed, do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
  - { for: node1-path, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: node2-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: public-role, do: { type: setNetworkProperties, network: Public, role: all } }
  - { for: stopped, do: { type: startClusterService, node: NODE2 } }
  - { for: paused, name: resume, patience: 10m, do: { type: resumeNode, node: NODE2 } }
  - for: disk-owners
    name: owners
    patience: 10m
    do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] }
  - for: name-owners
    patience: 10m
    do: { type: setResourceProperties, resource: EVS1 Network Name, possibleOwners: [NODE1, NODE2] }
  - for: no-exchange
    name: exchange
    patience: 10m
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
