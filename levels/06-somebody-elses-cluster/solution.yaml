# Fix all six errors without causing downtime.
steps:
  - { name: feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
  - { name: path, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
  - { name: role, do: { type: setNetworkProperties, network: Public, role: all } }
  - { name: resume, do: { type: resumeNode, node: NODE2 } }
  - { name: owners, do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] } }
  - name: exchange
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
