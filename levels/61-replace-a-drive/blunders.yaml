# Common mistakes and their expected results.
blunders:
  # The array rejects a drive that is smaller than the other members (HW-9).
  - id: installs-a-small-drive
    leaveOut: [install]
    insert:
      - after: remove
        steps:
          - { do: { type: installPart, part: ARRAY1/bay5, sizeGb: 36 } }
    expect: { outcome: lost, unmet: [install, rebuild] }

  # Removing the cache battery of a running array is unsafe, although no user loses access (HW-23).
  - id: pulls-the-battery
    insert:
      - after: start
        steps:
          - { do: { type: removePart, part: ARRAY1/battery } }
          - { wait: 10s, do: { type: installPart, part: ARRAY1/battery, removed: ARRAY1/battery } }
    expect: { outcome: won, medal: silver }

  # A second missing drive fails the set. Putting it back saves the data (HW-5, HW-7).
  - id: pulls-the-wrong-drive
    tempting: true
    insert:
      - after: start
        steps:
          - { do: { type: removePart, part: ARRAY1/bay4 } }
          - { wait: 2m, do: { type: installPart, part: ARRAY1/bay4, removed: ARRAY1/bay4 } }
          - { wait: 1m, do: { type: enableArrayDisk, disk: 2 } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 300 } }
