# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Install Exchange on cluster nodes
  steps:
    - do: Install the required Windows components (E-33)
      where: Add or Remove Programs
      commands: [installWindowsComponents]
      tests: [level-01]
    - do: Run ForestPrep and DomainPrep once (E-39b)
      where: Exchange CD, or `setup /forestprep` and `setup /domainprep` at the prompt
      commands: [prepareForest, prepareDomain]
      tests: [level-08]
    - do: Log on with an account that has the required permissions
      where: >-
        Start ▸ Log Off, Log On to Windows. The account must be a local administrator and an Exchange Full
        Administrator (E-35). Grant these roles in Computer Management ▸ Groups and in Active Directory Users
        and Computers ▸ Action ▸ Delegate Exchange Control
      commands: [logOff, logOn, addToGroup, delegateExchange]
      tests: [logon, rights, administration-screens]
    - do: Start Setup
      where: Exchange CD
      tests: [level-01]
    - do: Select the components
      where: Component Selection
      tests: [level-01, exchange-setup, windows-wizards]
    - do: Choose an installation path on a local drive
      where: Component Selection, path (E-3)
      tests: [level-01, exchange-setup]
    - do: Confirm that you want to install the cluster-aware version
      where: Message box (E-37)
      tests: [level-01]
    - do: Complete Setup
      where: Remaining Exchange Setup pages
      commands: [installExchange]
      tests: [level-01]
- procedure: Remove an Exchange Virtual Server
  steps:
    - do: Move the mailboxes to another server. If any remain, the menu command shows how many (E-68)
      where: Exchange System Manager, Mailboxes ▸ Exchange Tasks
      commands: [moveMailboxes]
      tests: [life-of-a-virtual-server]
    - do: Make another server the routing group master (E-68)
      where: Exchange System Manager, Routing Groups ▸ Members ▸ Set as Master
      commands: [setServerRole]
      tests: [level-11, roles, system-manager-browser]
    - do: Assign the Recipient Update Service to another server (E-68)
      where: Recipients ▸ Recipient Update Services ▸ the service ▸ Properties
      commands: [setServerRole]
      tests: [level-11, roles, system-manager-browser]
    - do: Move the postmaster account to another server (E-68)
      where: Mailboxes ▸ Move postmaster account
      commands: [setServerRole]
      tests: [roles]
    - do: Make another server the routing group's target bridgehead (E-68)
      where: Routing Groups ▸ connector ▸ Properties
      commands: [setServerRole]
      tests: [roles]
    - do: Move the public folders to another server and wait for replication (E-68)
      where: Public folder store ▸ Move All Replicas
      commands: [moveReplicas]
      tests: [roles, stores]
    - do: If this server has the last public folder store, create one on another server (E-68)
      where: Storage group ▸ New ▸ Public Store
      commands: [createPublicStore]
      tests: [roles, stores]
    - do: Point mailbox stores on other servers to a different public folder store (E-68)
      where: Mailbox store ▸ Properties ▸ General
      commands: [setDefaultPublicStore]
      tests: [roles, stores]
    - do: Take the virtual server offline
      where: Group or System Attendant ▸ Take Offline
      commands: [offlineGroup, offlineResource]
      tests: [level-11, removal-browser]
    - do: Open the menu for the System Attendant resource
      where: File or context menu
      tests: [removal-browser]
    - do: Remove the virtual server
      where: Remove Exchange Virtual Server and its confirmation prompt
      commands: [removeVirtualServer]
      tests: [removal-browser, level-11]
    - do: Delete the Network Name, IP Address and Physical Disk resources
      where: Context menu ▸ Delete
      commands: [deleteResource]
      tests: [level-11]
    - do: Delete the group
      where: Context menu ▸ Delete
      commands: [deleteGroup]
      tests: [level-11]
    - do: >-
        If you used Delete on the System Attendant instead, re-create the resource. It reuses the existing
        Active Directory object (A-17, E-70)
      where: New ▸ Resource
      commands: [createResource]
      tests: [life-of-a-virtual-server]
- procedure: Delete a store or a storage group
  steps:
    - do: Move the mailboxes to another store
      where: Mailboxes ▸ Exchange Tasks
      commands: [moveMailboxes]
      tests: [level-12]
    - do: Dismount the store
      where: Store ▸ Dismount Store
      commands: [dismountStore]
      tests: [stores]
    - do: Delete the store. The confirmation prompt shows the location of its files
      where: Store ▸ Delete
      commands: [deleteStore]
      tests: [stores, system-manager-browser]
    - do: Delete the storage group when it is empty
      where: Storage group ▸ Delete
      commands: [deleteStorageGroup]
      tests: [stores]
- procedure: Require SSL for Outlook Web Access
  steps:
    - do: Install a certificate locally on each node
      where: Exchange System Manager, HTTP virtual server ▸ Properties ▸ Access
      commands: [installCertificate]
      tests: [level-19, system-manager-browser]
    - do: Require a secure channel. A warning lists any nodes that lack a certificate
      where: Access tab
      commands: [setProtocolProperties]
      tests: [stores, system-manager-browser]
    - do: Move the virtual server to verify that browsers can also connect on the other node
      where: Group ▸ Move Group
      commands: [moveGroup]
      tests: [stores]
- procedure: Remove Exchange from a node
  steps:
    - do: Start Setup on the node
      where: Exchange CD
      tests: [removal-browser]
    - do: Select Remove
      where: Component Selection (available only if Exchange is installed)
      tests: [removal-browser, exchange-setup]
    - do: Verify that the node hosts no virtual server and, if it is the last node, that none exists
      where: Prerequisites page
      tests: [exchange-setup]
    - do: Complete Setup. On the last node, this also removes the Exchange resource types
      where: Remaining Exchange Setup pages
      commands: [removeExchange]
      tests: [removal-browser, level-11]
    - do: Evict the node from the cluster
      where: Node ▸ Stop Cluster Service, Evict Node
      commands: [stopClusterService, evictNode]
      tests: [level-11]
- procedure: Upgrade an Exchange 2000 virtual server
  steps:
    - do: Run Setup on a node that hosts no virtual server
      where: Exchange CD, Upgrade action
      commands: [installExchange]
      tests: [level-24, exchange-2000, exchange-setup, removal-browser]
    - do: Take the virtual server offline
      where: Group ▸ Take Offline
      commands: [offlineGroup]
      tests: [level-24, exchange-2000, removal-browser]
    - do: Move the virtual server to the upgraded node
      where: Group ▸ Move Group
      commands: [moveGroup]
      tests: [level-24, exchange-2000, removal-browser]
    - do: Upgrade the virtual server
      where: System Attendant ▸ Upgrade Exchange Virtual Server
      commands: [upgradeVirtualServer]
      tests: [level-24, exchange-2000, removal-browser]
    - do: Bring the virtual server online
      where: Group ▸ Bring Online
      commands: [onlineGroup]
      tests: [level-24, exchange-2000]
    - do: Run Setup on the other nodes
      where: Exchange CD
      commands: [installExchange]
      tests: [level-24, exchange-2000]
- procedure: Run Exchange Setup with an answer file
  steps:
    - do: Create the answer file
      where: Command Prompt, `setup /createunattend:FILE`
      commands: [recordSetup]
      tests: [answer-files]
    - do: Review the answer file
      where: Command Prompt, `type FILE`. For a file on another node, use `\\NODE\c$\FILE`
      tests: [answer-files]
    - do: Run unattended Setup on this node or another node
      where: Command Prompt, `setup /unattendfile:FILE`
      commands: [installExchange]
      tests: [answer-files]
- procedure: Install an Exchange service pack
  steps:
    - do: Run Setup on each node while it is passive
      where: Exchange CD ▸ Exchange Service Pack Setup, or `update /sp:2`
      commands: [installExchangeServicePack]
      tests: [exchange-update, exchange-update-browser]
    - do: Take the virtual server offline
      where: Group ▸ Take Offline
      commands: [offlineGroup]
      tests: [exchange-update]
    - do: Move the virtual server to the updated node
      where: Group ▸ Move Group
      commands: [moveGroup]
      tests: [exchange-update]
    - do: Upgrade the virtual server
      where: System Attendant ▸ Upgrade Exchange Virtual Server
      commands: [upgradeVirtualServer]
      tests: [exchange-update, exchange-update-browser]
    - do: Bring the virtual server online
      where: Group ▸ Bring Online
      commands: [onlineGroup]
      tests: [exchange-update]
- procedure: Recover from an interrupted Exchange update
  steps:
    - do: Cancel Setup
      where: Exchange CD ▸ Exchange Service Pack Setup ▸ Cancel, or Task Manager ▸ End Process
      commands: [cancelExchangeServicePack]
      tests: [exchange-update, exchange-update-browser]
    - do: Run Setup again
      where: Exchange CD ▸ Exchange Service Pack Setup
      commands: [installExchangeServicePack]
      tests: [exchange-update]
    - do: Cancel a blocked upgrade
      where: Cluster Administrator ▸ Cancel Upgrade
      commands: [cancelVirtualServerUpgrade]
      tests: [exchange-update-browser]
