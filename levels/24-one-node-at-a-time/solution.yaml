# Upgrade the passive node, the virtual server, and then the remaining node. EVS1 is offline only for its own
# upgrade (E-76, E-77).
steps:
  - name: idle
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
  - { name: offline, untilObjective: first-node, do: { type: offlineGroup, group: EVS1 } }
  - { name: move, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { name: upgrade, patience: 10m, do: { type: upgradeVirtualServer, resource: EVS1 System Attendant } }
  - { name: online, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
  - name: other
    do:
      type: installExchange
      node: NODE1
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
