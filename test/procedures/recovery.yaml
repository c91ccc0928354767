# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Back up a node for Automated System Recovery
  steps:
    - do: Open Backup
      where: Start ▸ All Programs ▸ Accessories ▸ System Tools ▸ Backup; ntbackup at the prompt (A-4)
      tests: [recovery-browser, ntbackup]
    - do: Switch to Advanced Mode
      where: Backup or Restore Wizard, first page
      tests: [recovery-browser]
    - do: Start the ASR wizard
      where: Welcome tab ▸ Automated System Recovery Wizard, or Tools ▸ ASR Wizard (A-5)
      tests: [recovery-browser]
    - do: Wait for the wizard to open
      where: Automated System Recovery Preparation Wizard
      tests: [recovery-browser]
    - do: Click Next
      where: Welcome page
      tests: [recovery-browser]
    - do: Select the backup media type and location
      where: Backup Destination page (a tape or a file path)
      tests: [recovery-browser, backup]
    - do: Review the ASR backup set summary
      where: Completing page
      tests: [recovery-browser]
    - do: Click Finish
      where: Completing page
      commands: [backUpNode]
      tests: [recovery-browser]
    - do: Wait for the system files to be backed up
      where: Backup Progress, which has a Cancel button
      commands: [cancelBackup]
      tests: [recovery-browser, backup]
    - do: Insert a blank floppy disk
      where: Prompt at the end of the backup, or Tools ▸ Write the ASR Floppy (A-1)
      commands: [writeRecoveryFloppy]
      tests: [recovery-browser, backup]
- procedure: Restore a node with Automated System Recovery
  steps:
    - do: Shut down the failed node
      where: Start ▸ Shut Down. If the node does not respond, hold the power button
      commands: [shutDownComputer, holdPowerButton]
      tests: [orderly-shutdown, backup]
    - do: Log on to the other node
      where: Server screen
      tests: [screens]
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [screens]
    - do: Open the connection dialog box
      where: File ▸ Open Connection
      tests: [screens]
    - do: Select the option to open a connection
      where: Open Connection, Action (U-20)
      tests: [screens]
    - do: Enter a period to specify the local computer
      where: Open Connection, Cluster or server name
      tests: [screens]
    - do: Click OK
      where: Open Connection
      tests: [screens]
    - do: Prevent failback for each group
      where: Group ▸ Properties ▸ Failback (P-3) (A-7)
      commands: [setGroupProperties]
      tests: [properties, recovery-cases]
    - do: Close Cluster Administrator
      where: Console window
      tests: [resource-wizards]
    - do: Insert the CD into the failed node
      where: Wiring list ▸ Replace system disk, and then the server screen
      commands: [replaceSystemDisk]
      tests: [recovery-browser, backup]
    - do: Start text-mode Setup
      where: Server screen (press ENTER)
      tests: [recovery-browser, backup-console]
    - do: Press F2
      where: Welcome to Setup page
      tests: [recovery-browser, backup-console]
    - do: Re-create the ASR floppy disk if it is missing
      where: Backup on another node ▸ Tools ▸ Re-create an ASR Floppy (A-2)
      commands: [recreateRecoveryFloppy]
      tests: [recovery-browser, recovery-cases]
    - do: Insert the ASR floppy disk
      where: Floppy disk selection page. The disk must match the backup media (A-2)
      tests: [recovery-browser, recovery-cases]
    - do: Wait while Setup prepares the recovery
      where: Progress page
      commands: [restoreNode]
      tests: [recovery-browser, backup]
    - do: Wait while a minimal version of Windows loads
      where: Progress page
      tests: [administration-screens]
    - do: Wait while Setup copies files and restarts the computer
      where: Progress page. The restart is not shown separately
      tests: [administration-screens]
    - do: Wait to be prompted for the backup location
      where: Setup asks for the location along with the floppy disk, before recovery begins
      tests: [recovery-browser]
    - do: Select the backup
      where: Media selection page
      tests: [recovery-browser, recovery-cases]
    - do: Wait while Backup restores the system
      where: Progress page. Windows then starts and the node rejoins the cluster (A-7)
      tests: [backup, recovery-cases]
- procedure: Check a cluster disk
  steps:
    - do: Turn on maintenance mode
      where: cluster res /maint:on at the prompt (H-11)
      commands: [setResourceProperties]
      tests: [maintenance-cases]
    - do: Check the volume
      where: chkdsk /f at the prompt of the owner node
      commands: [repairVolume]
      tests: [chkdsk]
    - do: Turn off maintenance mode
      where: cluster res /maint:off at the prompt
      commands: [setResourceProperties]
      tests: [maintenance-cases]
- procedure: Extend a cluster disk
  steps:
    - do: Expand the LUN
      where: Wiring list ▸ storage array settings ▸ Expand (H-20)
      commands: [growArrayDisk]
      tests: [disk-browser]
    - do: Check the unallocated space
      where: Disk Management on the owner node
      tests: [disk-browser]
    - do: Select the volume and extend it
      where: diskpart at the prompt of the owner node (H-21)
      commands: [extendVolume]
      tests: [storage-array]
- procedure: Replace a cluster disk
  steps:
    - do: Re-create the LUN
      where: Wiring list ▸ storage array settings ▸ Re-create
      commands: [replaceArrayDisk]
      tests: [disk-browser, disk-procedures]
    - do: Initialize and format the disk
      where: Disk Management
      commands: [initialiseDisk, formatVolume]
      tests: [windows-wizards]
    - do: Create a Physical Disk resource
      where: Cluster Administrator ▸ New Resource
      commands: [createResource]
      tests: [resource-wizards]
    - do: Replace the old resource
      where: Server Cluster Recovery Utility (H-32)
      commands: [replaceDiskResource]
      tests: [disk-browser]
- procedure: Resolve a drive letter conflict
  steps:
    - do: Change the USB disk's letter
      where: Disk Management ▸ Change Drive Letter and Paths (H-36)
      commands: [setLocalDriveLetter]
      tests: [disk-browser, disk-procedures]
- procedure: Rebuild a cluster that cannot start
  steps:
    - do: Clean up each node
      where: cluster node /forcecleanup at the prompt (N-28)
      commands: [cleanUpNode]
      tests: [rebuilding-cases]
    - do: Create the new cluster
      where: New Server Cluster Wizard, or cluster /create at the prompt
      commands: [createCluster]
      tests: [rebuilding-cases]
    - do: Add the other nodes
      where: Add Nodes Wizard, or cluster /add at the prompt
      commands: [addNode]
      tests: [cluster-wizards]
