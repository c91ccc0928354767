# Corrects the node that deviates from each change ticket.
steps:
  - { for: node1-old-switch, name: cable, wait: 4m, do: { type: disconnectCable, port: HB-SW1/1 } }
  - { for: node1-old-switch, name: cable, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE1/nic2, to: HB-SW2/1 } }

  - { for: node1-new-switch, name: cable, wait: 4m, do: { type: disconnectCable, port: HB-SW2/1 } }
  - { for: node1-new-switch, name: cable, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE1/nic2, to: HB-SW1/1 } }

  - { for: node2-old-switch, name: cable, wait: 4m, do: { type: disconnectCable, port: HB-SW1/2 } }
  - { for: node2-old-switch, name: cable, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE2/nic2, to: HB-SW2/2 } }

  - { for: node2-new-switch, name: cable, wait: 4m, do: { type: disconnectCable, port: HB-SW2/2 } }
  - { for: node2-new-switch, name: cable, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE2/nic2, to: HB-SW1/2 } }

  - for: node1-old-subnet
    name: address
    wait: 1m
    do:
      type: configureConnection
      node: NODE1
      adapter: nic2
      name: Private
      address: 192.168.20.1
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - for: node1-new-subnet
    name: address
    wait: 1m
    do:
      type: configureConnection
      node: NODE1
      adapter: nic2
      name: Private
      address: 192.168.10.1
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - for: node2-old-subnet
    name: address
    wait: 1m
    do:
      type: configureConnection
      node: NODE2
      adapter: nic2
      name: Private
      address: 192.168.20.2
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - for: node2-new-subnet
    name: address
    wait: 1m
    do:
      type: configureConnection
      node: NODE2
      adapter: nic2
      name: Private
      address: 192.168.10.2
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
