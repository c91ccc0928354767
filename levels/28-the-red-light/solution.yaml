# Repair NODE2 without interrupting users.
steps:
  # Both nodes have the old password. NODE1 would fail at its next restart (F2-13).
  - { for: password, name: password, do: { type: setServicePassword, node: NODE1, password: Heart-8eat } }
  - { for: password, name: password, do: { type: setServicePassword, node: NODE2, password: Heart-8eat } }
  - { for: service-right, do: { type: setUserRight, node: NODE2, right: logOnAsService, account: svc-cluster, granted: true } }
  - { for: administrator, do: { type: addToGroup, group: Administrators, account: svc-cluster, node: NODE2 } }
  - { for: clock, do: { type: synchronizeClock, node: NODE2, source: domain } }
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
  - { for: plug, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
  - { name: start-service, wait: 5s, patience: 5m, do: { type: startClusterService, node: NODE2 } }
