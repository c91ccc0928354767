# 48-shared-disk, seed 9052: NODE1 is hard-reset during chkdsk. No test move is made.
steps:
  - { do: { type: setLocalDriveLetter, node: NODE2, drive: 0, letter: U } }
  - { wait: 20s, do: { type: holdPowerButton, device: NODE1 } }
  - { wait: 10s, do: { type: pressPowerButton, device: NODE1 } }
