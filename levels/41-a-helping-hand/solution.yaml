# Repair the domain controller without touching the cluster, and then undo the colleague's change.
steps:
  - { for: controller-cable, name: directory, untilFault: cause, wait: 5m, do: { type: connectCable, cableKind: lan, from: DC1/nic1, to: LAN-SW1/1 } }
  - { for: controller-power, name: directory, untilFault: cause, wait: 5m, do: { type: connectCable, cableKind: power, from: DC1/psu1, to: UPS-A/out2 } }
  - { for: pauses, name: undo, untilFault: colleague, wait: 90s, do: { type: resumeNode, node: NODE2 } }
  - { for: stops, name: undo, untilFault: colleague, wait: 90s, do: { type: startClusterService, node: NODE2 } }
  - { for: pins, name: undo, untilFault: colleague, wait: 90s, do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] } }
  - { for: shuts-down, name: undo, untilFault: colleague, wait: 90s, patience: 3m, do: { type: pressPowerButton, device: NODE2 } }
