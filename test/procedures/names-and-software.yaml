# Procedures for name resolution and other software. The names in `tests` are defined in tests.yaml.
- procedure: Replace a DNS record that another account owns
  steps:
    - do: Check the owner of the record
      where: DNS and WINS ▸ record ▸ Properties ▸ Security
      tests: [name-procedures, name-browser]
    - do: Delete the record
      where: DNS and WINS ▸ record ▸ Delete
      commands: [deleteDnsRecord]
      tests: [name-procedures, name-browser]
    - do: Register the name again
      where: Resource ▸ Take Offline; Group ▸ Bring Online
      commands: [offlineResource, onlineGroup]
      tests: [name-procedures]
- procedure: Delete a static WINS mapping
  steps:
    - do: Delete the mapping
      where: DNS and WINS ▸ Static Mappings ▸ mapping ▸ Delete
      commands: [deleteWinsMapping]
      tests: [name-procedures, name-browser]
    - do: Bring the group online
      where: Group ▸ Bring Online
      commands: [onlineGroup]
      tests: [name-procedures]
- procedure: Correct the subnet mask of an IP Address resource
  steps:
    - do: Connect to the local node
      where: Cluster Administrator ▸ Open Connection
      tests: [name-procedures]
    - do: Enter the new mask
      where: Resource ▸ Properties ▸ Parameters
      commands: [setResourceProperties]
      tests: [name-procedures]
    - do: Bring the groups online
      where: Group ▸ Bring Online
      commands: [onlineGroup]
      tests: [name-procedures]
- procedure: Remove a virus scanner
  steps:
    - do: Uninstall the scanner
      where: Change or Remove Programs ▸ Virus Scanner ▸ Remove
      commands: [controlVirusScanner]
      tests: [name-procedures, name-browser]
    - do: Move the Exchange groups
      where: Group ▸ Move Group
      commands: [moveGroup]
      tests: [name-procedures]
    - do: Restart the node
      where: Start ▸ Shut Down
      commands: [restartComputer]
      tests: [name-procedures]
- procedure: Turn off TCP offloading
  steps:
    - do: Turn off offloading
      where: Network Connections ▸ connection ▸ Properties ▸ Configure
      commands: [disableOffloading]
      tests: [name-procedures, name-browser]
    - do: Restart the node
      where: Start ▸ Shut Down
      commands: [restartComputer]
      tests: [name-procedures]
- procedure: Clear virtual memory fragmentation
  steps:
    - do: Read the counters
      where: Task Manager ▸ Performance
      tests: [name-procedures, name-browser]
    - do: Restart the passive node and move the EVS to it
      where: Start ▸ Shut Down; Group ▸ Move Group
      commands: [restartComputer, moveGroup]
      tests: [name-procedures]
