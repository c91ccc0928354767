# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Create a server cluster
  steps:
    - do: Install Windows Server 2003 Enterprise Edition
      where: >-
        Windows Setup on a server with no operating system, or Windows CD ▸ Setup to reinstall (L-1 to L-4,
        L-45). Windows is preinstalled on all other servers, including those from the parts shelf
      commands: [installWindows, placeDevice]
      tests: [installing, parts-shelf, parts-shelf-browser, screens-of-windows]
    - do: Assign IP addresses to the network adapters
      where: >-
        Network Connections ▸ Properties ▸ TCP/IP. WINS servers entered under Advanced ▸ WINS appear in
        `ipconfig /all` but have no effect. To team adapters, use Advanced ▸ Network Teaming. Never team
        heartbeat adapters (W-36)
      commands: [configureConnection, teamAdapters, dissolveTeam]
      tests: [level-01, teams, screens-of-windows]
    - do: Set up the Cluster service account
      where: Active Directory Users and Computers, as a member of Domain Admins (L-47)
      commands: [createUser]
      tests: [level-01, rights]
    - do: Open Active Directory Users and Computers
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Select Users
      where: Console tree
      tests: [level-01]
    - do: Create the account
      where: >-
        New ▸ User (two pages). The cluster wizards make the account a local administrator on each node and
        grant its user rights (L-47, L-48), as shown in Computer Management and Local Security Policy
      commands: [createUser, addToGroup, setUserRight]
      tests: [level-01, windows-wizards, rights, administration-screens]
    - do: Close the console
      where: Console window
      tests: [level-01]
    - do: Prepare the shared disks as basic disks with NTFS volumes
      where: >-
        Disk Management. For a dynamic disk, use Revert To Basic Disk (L-31, L-32, L-33). Work from one server
        while the others are off (L-56). To use a mount point instead of a drive letter (L-14, L-15), choose
        New Partition or Change Drive Letter and Paths
      commands: [initialiseDisk, convertDisk, formatVolume, addMountPoint, removeMountPoint]
      tests: [level-01, dynamic-disks, windows-wizards, build-order, mount-points, partition-style]
    - do: Verify that the server is a domain member
      where: Control Panel ▸ System ▸ Computer Name, or the domain check in Analyzing Configuration (L-46)
      commands: [joinDomain]
      tests: [domain, analysis]
    - do: Verify that the server is healthy
      where: Analyzing Configuration; Event Viewer
      tests: [analysis]
    - do: Skip installing the Cluster service, which is included in this edition
      where: No page. The wizard detects the service
      tests: [level-01]
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Wait for the connection dialog box to open
      where: Open Connection to Cluster
      tests: [level-01]
    - do: Select the option to create a new cluster
      where: Open Connection, Action (U-20)
      tests: [level-01, cluster-wizards]
    - do: Wait for the wizard to open
      where: New Server Cluster Wizard (U-21)
      tests: [level-01]
    - do: Click Next
      where: Welcome page
      tests: [level-01]
    - do: Enter the cluster name and domain
      where: Cluster Name and Domain page
      tests: [level-01, cluster-wizards]
    - do: Select the first node
      where: Select Computer page. Click Advanced... for a minimum configuration
      tests: [level-01, cluster-wizards, wizards]
    - do: Review the analysis results
      where: Analyzing Configuration page (View Log, Details, Re-analyze)
      tests: [level-01, cluster-wizards, wizards]
    - do: Enter the cluster IP address
      where: IP Address page
      tests: [level-01, cluster-wizards]
    - do: Enter the account name and password
      where: Cluster Service Account page
      tests: [level-01, cluster-wizards]
    - do: Review the proposed configuration
      where: Proposed Cluster Configuration page ▸ Quorum... (Q-1, Q-3, Q-7)
      commands: [createCluster]
      tests: [level-01, level-23, cluster-wizards, wizards]
    - do: Wait for the cluster to be created
      where: Creating the Cluster page
      tests: [level-01]
    - do: Click Next, and then click Finish
      where: Completing page
      tests: [level-01]
    - do: Verify that the cluster appears
      where: Cluster Administrator console tree (U-1)
      tests: [level-01]
- procedure: Add nodes
  steps:
    - do: Log on to a node
      where: >-
        Server screen, where Administrator is already logged on. To switch accounts, use Start ▸ Log Off and
        Log On to Windows. The account must be an administrator on the new node (L-47)
      commands: [logOff, logOn]
      tests: [logon, rights, administration-screens]
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Select the option to add nodes
      where: Open Connection, Action; or File ▸ New ▸ Node
      tests: [level-01]
    - do: Enter the cluster name
      where: Open Connection, Cluster or server name
      tests: [screens, resource-wizards]
    - do: Wait for the wizard to open
      where: Add Nodes Wizard (U-22)
      tests: [level-01]
    - do: Click Next
      where: Welcome page
      tests: [level-01]
    - do: Enter the computer names
      where: Select Computers page. Click Add for each computer
      tests: [level-01, cluster-wizards]
    - do: Review the analysis, and then enter the password
      where: Analyzing Configuration and Cluster Service Account pages
      tests: [level-01, cluster-wizards]
    - do: Review the proposed configuration for each computer
      where: Proposed Cluster Configuration page
      commands: [addNode]
      tests: [level-01, cluster-wizards]
    - do: Click Finish
      where: Completing page
      tests: [level-01]
- procedure: Create the MSDTC resource
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [level-01]
    - do: Expand Groups
      where: Console tree
      tests: [level-01]
    - do: Add a resource to the Cluster Group
      where: Context menu ▸ New ▸ Resource (U-24)
      tests: [level-01]
    - do: Enter a name
      where: New Resource page
      tests: [level-01]
    - do: Select the resource type
      where: New Resource page
      tests: [level-01]
    - do: Select the possible owners
      where: Possible Owners page (R-52)
      tests: [level-01]
    - do: Add dependencies on Cluster Name and a disk
      where: Dependencies page (E-34)
      tests: [level-01]
    - do: Click Finish
      where: Last page
      commands: [createResource]
      tests: [level-01]
    - do: Verify that the resource appears
      where: Details pane
      tests: [level-01]
    - do: Note that the resource is still offline
      where: Details pane
      tests: [level-01]
    - do: Bring the resource online
      where: Context menu ▸ Bring Online
      commands: [onlineResource]
      tests: [level-01]
- procedure: Set a failover policy
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [screens]
    - do: Open a connection
      where: Open Connection to Cluster (U-20)
      tests: [screens]
    - do: Enter the cluster name
      where: Open Connection to Cluster
      tests: [screens]
    - do: Open the group's properties
      where: Context menu ▸ Properties (U-31)
      tests: [screens]
    - do: Open the failover settings
      where: Failover tab
      tests: [screens]
    - do: Set the failover threshold and period
      where: Threshold, Period (P-1, P-2)
      commands: [setGroupProperties]
      tests: [policies]
    - do: Click OK
      where: Property sheet
      tests: [policies]
- procedure: Pause and resume a node
  steps:
    - do: Open Cluster Administrator
      where: Start ▸ Administrative Tools
      tests: [prompt]
    - do: Select the node
      where: Console tree
      tests: [prompt]
    - do: Click Pause Node
      where: File or context menu
      commands: [pauseNode]
      tests: [prompt, policies]
    - do: Select the node again
      where: Console tree
      tests: [prompt]
    - do: Click Resume Node
      where: File or context menu
      commands: [resumeNode]
      tests: [prompt, policies]
