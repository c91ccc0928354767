# Installs Exchange 2000 on NODE2 for the trainee to upgrade (E-77).
steps:
  - patience: 1h
    do:
      type: installExchange
      node: NODE2
      components: [messaging, systemManagement]
      path: C:\Program Files\Exchsrvr
      version: "2000"
