# Allow four minutes to read the logs. Restore mailbox access first, and then redundancy.
steps:
  # Move the logs to the other EVS2 disk, which has free space. The stores are then remounted (F-19).
  - for: log-drive
    wait: 4m
    name: mail
    do:
      type: setStorageGroupPaths
      node: NODE2
      server: EVS2
      storageGroup: First Storage Group
      logPath: U:\Exchsrvr\MDBDATA
      systemPath: U:\Exchsrvr\MDBDATA
  - for: dismounted
    wait: 4m
    name: mail
    do: { type: mountStore, node: NODE2, server: EVS2, storageGroup: First Storage Group, store: Mailbox Store (EVS2) }
  - { for: offline, wait: 4m, name: mail, do: { type: onlineGroup, group: EVS2 } }
  - { for: not-restarted, wait: 4m, name: mail, do: { type: onlineGroup, group: EVS2 } }
  - for: not-restarted
    do: { type: setResourceProperties, resource: Exchange Information Store Instance - (EVS2), restartAction: restartAffectGroup }
  - { for: address, wait: 4m, name: mail, do: { type: offlineGroup, group: EVS2 } }
  - for: address
    name: mail
    do:
      type: setResourceProperties
      resource: EVS2 IP Address
      parameters: { address: 10.1.0.42, mask: 255.255.0.0, network: Public, enableNetbios: true }
  - { for: address, name: mail, patience: 5m, do: { type: onlineGroup, group: EVS2 } }

  - for: disk-owners
    patience: 10m
    do: { type: setResourceProperties, resource: "Disk T:", possibleOwners: [NODE1, NODE2] }
  - for: name-owners
    patience: 10m
    do: { type: setResourceProperties, resource: EVS1 Network Name, possibleOwners: [NODE1, NODE2] }
  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }
  - { for: node1-path, do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/b0 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: ARRAY1/psu2, to: UPS-A/out5 } }
