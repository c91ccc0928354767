# Allow four minutes to review the overnight changes, and then undo them in reverse order.
steps:
  - { for: offline, wait: 4m, name: mail, do: { type: onlineGroup, group: EVS1 } }
  - { for: no-kerberos, wait: 4m, name: mail, do: { type: offlineGroup, group: EVS1 } }
  - for: no-kerberos
    name: mail
    do:
      type: setResourceProperties
      resource: EVS1 Network Name
      parameters: { networkName: EVS1, requireDns: true, requireKerberos: true }
  - { for: no-kerberos, name: mail, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - { for: services-stopped, wait: 4m, name: mail, do: { type: startClusterService, node: NODE1 } }
  - { for: services-stopped, name: mail, do: { type: startClusterService, node: NODE2 } }
  - { for: array-off, wait: 4m, name: mail, do: { type: pressPowerButton, device: ARRAY1 } }
  - { for: shut-down, wait: 4m, name: mail, do: { type: pressPowerButton, device: NODE1 } }
  - { for: shut-down, name: mail, do: { type: pressPowerButton, device: NODE2 } }

  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: node2-path, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { for: node1-feed, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { for: public-role, patience: 10m, do: { type: setNetworkProperties, network: Public, role: all } }
  - for: disk-owners
    patience: 10m
    do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] }
