# Connect NODE2 and turn it on. Failover is automatic.
steps:
  - { name: cable, do: { type: connectCable, cableKind: lan, from: NODE2/nic1, to: LAN-SW1/3 } }
  - { name: power, do: { type: pressPowerButton, device: NODE2 } }
