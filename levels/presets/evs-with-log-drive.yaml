# Gives EVS1 a dedicated log drive, L, and moves the transaction logs there (A-37). Use it after first-evs.
# It requires a third shared disk.
steps:
  - { patience: 10m, do: { type: initialiseDisk, node: NODE1, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 3, fileSystem: NTFS, label: Logs, letter: L } }
  - patience: 20m
    do:
      type: createResource
      resource: "Disk L:"
      description: ""
      resourceType: Physical Disk
      group: EVS1
      separateMonitor: false
      possibleOwners: []
      dependsOn: []
      parameters: { disk: L }
  - { wait: 5m, patience: 10m, do: { type: offlineResource, resource: EVS1 System Attendant } }
  - patience: 10m
    do: { type: setResourceProperties, resource: EVS1 System Attendant, dependsOn: [EVS1 Network Name, "Disk S:", "Disk L:"] }
  - { patience: 10m, do: { type: onlineGroup, group: EVS1 } }
  - wait: 5m
    patience: 10m
    do:
      type: setStorageGroupPaths
      node: NODE1
      server: EVS1
      storageGroup: First Storage Group
      logPath: L:\Exchsrvr\mdbdata
      systemPath: L:\Exchsrvr\mdbdata
