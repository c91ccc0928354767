# Transfer the server roles to EVS1 (E-68). Take EVS3 offline and remove it, uninstall Exchange, and evict
# NODE3 (E-69, E-71).
steps:
  - { name: roles, do: { type: setServerRole, node: NODE3, role: routingGroupMaster, server: EVS1 } }
  - { name: roles, do: { type: setServerRole, node: NODE3, role: recipientUpdate, server: EVS1 } }
  - { name: stop, do: { type: offlineGroup, group: EVS3 } }
  - { name: remove, patience: 5m, do: { type: removeVirtualServer, resource: EVS3 System Attendant } }
  - { name: clear, patience: 1m, do: { type: deleteResource, resource: EVS3 IP Address } }
  - { name: clear, patience: 1m, do: { type: deleteResource, resource: "Disk U:" } }
  - { name: clear, patience: 1m, do: { type: deleteGroup, group: EVS3 } }
  - { name: program, patience: 5m, do: { type: removeExchange, node: NODE3 } }
  - { name: evict, untilObjective: program, do: { type: stopClusterService, node: NODE3 } }
  - { name: evict, patience: 5m, do: { type: evictNode, node: NODE3 } }
