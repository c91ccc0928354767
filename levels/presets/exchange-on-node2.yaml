# Installs Exchange on NODE2 after Setup finishes on NODE1 (E-39a).
steps:
  - patience: 1h
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
