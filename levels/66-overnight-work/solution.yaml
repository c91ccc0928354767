# Repairs the part that the time, the switch port and the work log indicate.
steps:
  - { for: cable-10pm, name: repair, wait: 4m, do: { type: removePart, part: NODE2/nic1/cable } }
  - { for: cable-10pm, name: repair, wait: 20s, do: { type: installPart, part: NODE2/nic1/cable } }

  - { for: cable-1am, name: repair, wait: 4m, do: { type: removePart, part: NODE2/nic1/cable } }
  - { for: cable-1am, name: repair, wait: 20s, do: { type: installPart, part: NODE2/nic1/cable } }

  - { for: cable-4am, name: repair, wait: 4m, do: { type: removePart, part: NODE2/nic1/cable } }
  - { for: cable-4am, name: repair, wait: 20s, do: { type: installPart, part: NODE2/nic1/cable } }

  - { for: port-10pm, name: repair, wait: 4m, do: { type: disconnectCable, port: LAN-SW1/11 } }
  - { for: port-10pm, name: repair, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/12 } }

  - { for: port-1am, name: repair, wait: 4m, do: { type: disconnectCable, port: LAN-SW1/3 } }
  - { for: port-1am, name: repair, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/4 } }

  - { for: port-4am, name: repair, wait: 4m, do: { type: disconnectCable, port: LAN-SW1/3 } }
  - { for: port-4am, name: repair, wait: 10s, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/4 } }

  - { for: card-10pm, name: repair, wait: 4m, do: { type: shutDownComputer, node: NODE2 } }
  - { for: card-10pm, name: repair, wait: 1m, patience: 10m, do: { type: removePart, part: NODE2/nic1 } }
  - { for: card-10pm, name: repair, wait: 20s, do: { type: installPart, part: NODE2/nic1 } }
  - { for: card-10pm, name: repair, wait: 4m, do: { type: pressPowerButton, device: NODE2 } }

  - { for: card-4am, name: repair, wait: 4m, do: { type: shutDownComputer, node: NODE2 } }
  - { for: card-4am, name: repair, wait: 1m, patience: 10m, do: { type: removePart, part: NODE2/nic1 } }
  - { for: card-4am, name: repair, wait: 20s, do: { type: installPart, part: NODE2/nic1 } }
  - { for: card-4am, name: repair, wait: 4m, do: { type: pressPowerButton, device: NODE2 } }

  - { name: resume, wait: 1m, patience: 10m, do: { type: resumeNode, node: NODE2 } }
