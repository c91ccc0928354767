# Common mistakes and their expected results.
blunders:
  # The tagged drive is a working member. Putting it back saves the data (HW-5, HW-7).
  - id: follows-the-tag
    for: miscounted
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: removePart, part: ARRAY1/bay4 } }
          - { wait: 4m, do: { type: installPart, part: ARRAY1/bay4, removed: ARRAY1/bay4 } }
          - { wait: 1m, do: { type: enableArrayDisk, disk: 2 } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1500 } }

  - id: warning-first
    for: two-warnings
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: removePart, part: ARRAY1/bay3 } }
          - { wait: 4m, do: { type: installPart, part: ARRAY1/bay3, removed: ARRAY1/bay3 } }
          - { wait: 1m, do: { type: enableArrayDisk, disk: 2 } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1500 } }

  - id: tries-the-neighbor
    for: small-drive
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: removePart, part: ARRAY1/bay5 } }
          - { wait: 4m, do: { type: installPart, part: ARRAY1/bay5, removed: ARRAY1/bay5 } }
          - { wait: 1m, do: { type: enableArrayDisk, disk: 2 } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1500 } }

  # The set is rebuilt onto the new spare, but the failed drive stays in its bay.
  - id: replaces-the-spare
    for: dark-spare
    leaveOut: [replace]
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: removePart, part: ARRAY1/bay8 } }
          - { wait: 20s, do: { type: installPart, part: ARRAY1/bay8, sizeGb: 72 } }
    expect: { outcome: lost, unmet: [parts, rebuilt] }

  # Drives are hot-pluggable, and the nodes lose the quorum disk with the array.
  - id: turns-off-the-array
    for: dark-spare
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: pressPowerButton, device: ARRAY1 } }
          - { wait: 2m, do: { type: pressPowerButton, device: ARRAY1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1000 } }

  # The first drive is still rebuilding when the second one is pulled.
  - id: does-not-wait
    for: two-warnings
    insert:
      - after: first
        steps:
          - { wait: 2m, do: { type: removePart, part: ARRAY1/bay3 } }
          - { wait: 4m, do: { type: installPart, part: ARRAY1/bay3, removed: ARRAY1/bay3 } }
          - { wait: 1m, do: { type: enableArrayDisk, disk: 2 } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 1500 } }
