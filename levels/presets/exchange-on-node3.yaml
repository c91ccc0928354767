# Installs Exchange on NODE3 after Setup finishes on the other nodes (E-39a).
steps:
  - patience: 1h
    do:
      type: installExchange
      node: NODE3
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
