# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Install a Windows service pack
  steps:
    - do: Move all groups off the node
      where: Group ▸ Move Group. Setup warns about any groups that the node still owns
      commands: [moveGroup]
      tests: [service-packs]
    - do: Start Setup from the CD
      where: >-
        Windows CD ▸ Service Pack Setup, Welcome and Service Pack pages. The level determines which CDs are
        available
      commands: [installServicePack]
      tests: [service-packs, screens-of-windows]
    - do: Restart the node
      where: Last page, unless "Do not restart now" is selected
      commands: [restartComputer]
      tests: [service-packs]
    - do: Verify the installed service pack
      where: >-
        System ▸ General, or systeminfo at the command prompt. Analyzing Configuration warns if the nodes
        differ
      tests: [service-packs]
- procedure: Set the system time
  steps:
    - do: Check the server's time
      where: >-
        Taskbar, Control Panel ▸ Date and Time, or the time command. Event Viewer and cluster.log take their
        timestamps from the local clock
      tests: [clocks]
    - do: Check the domain's time
      where: "`net time`"
      tests: [clocks]
    - do: Set the time manually
      where: Date and Time, or `time HH:MM:SS`
      commands: [setClock]
      tests: [clocks, screens-of-windows]
    - do: Alternatively, synchronize with the domain
      where: "`w32tm /resync`, or `net time \\\\DC1 /set` if the server is not a domain member"
      commands: [synchronizeClock]
      tests: [clocks, clocks-and-letters]
- procedure: Remove or reassign a drive letter
  steps:
    - do: Check where each volume is mounted
      where: Disk Management; mountvol at the prompt
      tests: [mountvol]
    - do: Remove the drive letter
      where: >-
        Change Drive Letter and Paths (asks for confirmation), or `mountvol S: /d`. Exchange stores that have
        files on the volume are dismounted
      commands: [removeDriveLetter]
      tests: [drive-letters, screens-of-windows]
    - do: Assign a new drive letter or restore the old one
      where: "Change Drive Letter and Paths; `mountvol T: VOLUME`"
      commands: [changeDriveLetter]
      tests: [drive-letters, mountvol]
    - do: Remount the stores
      where: Exchange System Manager ▸ store ▸ Mount Store, once the path is valid again
      commands: [mountStore]
      tests: [drive-letters]
- procedure: Connect to an iSCSI storage array
  steps:
    - do: Install an iSCSI array, and connect it and one adapter on each node to the LAN
      where: Parts shelf, rack room or wiring list
      commands: [placeDevice, connectCable]
      tests: [level-09]
    - do: Assign IP addresses to the array's ports
      where: Rack room ▸ array ▸ Settings ▸ iSCSI ports
      commands: [setPortalAddress]
      tests: [iscsi, screens-of-windows]
    - do: Assign each node an address in the same subnet
      where: Network Connections
      commands: [configureConnection]
      tests: [iscsi]
    - do: Open iSCSI Initiator
      where: Start ▸ Control Panel ▸ iSCSI Initiator; iscsicli at the prompt
      tests: [screens-of-windows, iscsi]
    - do: Add the target portal
      where: Target Portals page ▸ Add
      commands: [addTargetPortal, removeTargetPortal]
      tests: [screens-of-windows, iscsi]
    - do: Log on to the target and make the connection persistent
      where: Available Targets page ▸ Log On
      commands: [logOnTarget, logOffTarget]
      tests: [screens-of-windows, hardware-cases]
    - do: Review the persistent targets
      where: Persistent Targets page
      commands: [removePersistentTarget]
      tests: [screens-of-windows, hardware-cases]
    - do: Configure LUN masking
      where: Rack room ▸ array ▸ Settings ▸ Disks
      commands: [setLunMask]
      tests: [hardware-cases]
    - do: Prepare the disks, create the cluster and add nodes as usual
      where: Disk Management, Cluster Administrator
      tests: [level-09]
