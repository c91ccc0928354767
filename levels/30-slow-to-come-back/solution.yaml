# Let the cluster recover automatically, and then make the passive node available for failover.
steps:
  - { for: paused, name: repair, untilObjective: mail, do: { type: resumeNode, node: NODE2 } }
  - { for: stopped, name: repair, untilObjective: mail, do: { type: startClusterService, node: NODE2 } }
  - { for: disk-owners, name: repair, untilObjective: mail, do: { type: setResourceProperties, resource: "Disk S:", possibleOwners: [NODE1, NODE2] } }
  - { for: name-owners, name: repair, untilObjective: mail, do: { type: setResourceProperties, resource: EVS1 Network Name, possibleOwners: [NODE1, NODE2] } }
