# Allow four minutes to read the logs. Restore mailbox access first, and then redundancy.
steps:
  - { name: read, wait: 4m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }

  - for: address
    do:
      type: setResourceProperties
      resource: EVS1 IP Address
      parameters: { address: 10.1.0.41, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - for: registration
    do:
      type: setResourceProperties
      resource: EVS1 Network Name
      parameters: { networkName: EVS1, requireDns: false, requireKerberos: true }
  - { for: clock, do: { type: synchronizeClock, node: NODE2, source: domain } }
  - { for: right, do: { type: setUserRight, node: NODE2, right: actAsSystem, account: svc-cluster, granted: true } }
  - { for: right, do: { type: stopClusterService, node: NODE2 } }
  - { for: right, patience: 5m, do: { type: startClusterService, node: NODE2 } }
  - for: resolver
    do:
      type: configureConnection
      node: NODE2
      adapter: nic1
      name: Public
      address: 10.1.0.22
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - { for: hidden-disk, do: { type: setLunMask, disk: 2, nodes: null } }
  - for: second-name
    patience: 5m
    do: { type: setResourceProperties, resource: EVS1 System Attendant, dependsOn: [EVS1 Network Name, "Disk S:"] }
  - { for: second-name, do: { type: deleteResource, resource: EVS1 Old Name } }
  - { name: online, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  # Clearing the requirement is a workaround. The DNS server still needs repair.
  - { for: registration, name: dns, do: { type: callTechnician, fault: dns, target: { kind: cluster } } }

  - { for: hang, name: repair, do: { type: holdPowerButton, device: NODE1 } }
  - { for: cords, name: repair, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
  - { for: cords, name: repair, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
  - { for: hang, name: repair, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - { for: cords, name: repair, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
  - { for: shut-down, name: repair, do: { type: pressPowerButton, device: NODE1 } }
  - { for: stopped, name: repair, do: { type: startClusterService, node: NODE1 } }
