# Lists the input that each page rejects and the tests that cover it. Each wizard has a browser test that
# steps forward, checks that Back preserves input and that Cancel changes nothing, and enters invalid input.
# If no browser test covers a rejection, the entry says so and names the test that does.
- window: Open Connection
  page: Dialog box
  refused: Empty or unknown name
  tests: [resource-wizards]
- window: Open Connection
  page: Dialog box
  refused: Computer is not a cluster member, is not running the Cluster service or is unreachable
  tests: [refused]
- window: New Server Cluster
  page: Cluster Name and Domain
  refused: Empty, duplicate, invalid or overlong name; unknown domain
  tests: [cluster-wizards, wizard-errors]
- window: New Server Cluster
  page: Select Computer
  refused: Unknown computer
  tests: [cluster-wizards]
- window: New Server Cluster
  page: Select Computer
  refused: Computer is already a node or is not running Windows
  tests: [wizard-errors]
- window: Add Nodes
  page: Analyzing Configuration
  refused: Analysis error, such as no storage path, an unsupported edition, or a missing or different domain
  tests: [refused, domain, analysis]
- window: New Server Cluster
  page: IP Address
  refused: Address is in use or in the wrong subnet
  tests: [cluster-wizards, wizard-errors]
- window: New Server Cluster
  page: Cluster Service Account
  refused: Unknown account; missing or incorrect password
  tests: [cluster-wizards, wizard-errors]
- window: Add Nodes
  page: Select Computers
  refused: No computer selected; computer is unknown, already a node, already listed or not running Windows
  tests: [cluster-wizards, wizard-errors]
- window: Add Nodes
  page: Cluster Service Account
  refused: Missing or incorrect password
  tests: [cluster-wizards, wizard-errors]
- window: Add Nodes
  page: Adding Nodes
  refused: Last computer is off when the wizard reaches it. It is rolled back, and the other nodes remain
  tests: [cluster-wizards, cluster-cases]
- window: New Group
  page: New Group
  refused: Empty, duplicate, invalid or overlong name
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: New Resource
  refused: >-
    Empty, duplicate (including for a Network Name), invalid or overlong name; second resource of a
    single-instance type; type that the System Attendant creates
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: Dependencies
  refused: Network Name without an IP address; Print Spooler or System Attendant without a disk
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: TCP/IP Address Parameters
  refused: Address is in use or in the wrong subnet; invalid subnet mask
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: Network Name Parameters
  refused: Empty, invalid or overlong name; name is in use by a server or resource
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: Disk Parameters
  refused: Disk is already a cluster resource
  tests: [resource-wizards]
- window: New Resource
  page: File Share Parameters
  refused: Empty, invalid or overlong name; missing or incomplete path
  tests: [resource-wizards, wizard-errors]
- window: New Resource
  page: Generic Application Parameters
  refused: Missing command line; missing or incomplete current directory path
  tests: [resource-wizards]
- window: New Resource, Cluster Application
  page: Generic Service Parameters, filled in
  refused: Missing service name
  tests: [resource-wizards, application-wizard-browser]
- window: New Resource
  page: Generic Script Parameters
  refused: Missing or incomplete path
  tests: [resource-wizards]
- window: New Resource
  page: Print Spooler Parameters
  refused: Missing or incomplete spool folder path (missing dependencies are rejected on an earlier page)
  tests: [resource-wizards]
- window: File Share ▸ Properties
  page: Parameters
  refused: Missing or incomplete path
  tests: [resource-wizards]
- window: New Resource
  page: Registry Replication
  refused: Unknown registry key
  tests: [resource-wizards]
- window: New Resource
  page: Data Directory (also in the Cluster Application Wizard)
  refused: Path is empty, invalid or not on one of the group's disks
  tests: [application-wizard-browser, wizard-errors]
- window: Cluster Application
  page: All pages
  refused: See the wizard's test
  tests: [application-wizard-browser, wizard-errors]
- window: Change Group
  page: Confirmation prompt
  refused: User clicks No
  tests: [resource-wizards]
- window: Move Group
  page: Menu
  refused: Node is not up or is not a possible owner of every resource; no other possible owner
  tests: [refused, resource-wizards]
- window: Rename
  page: Dialog box
  refused: Duplicate, invalid or overlong name
  tests: [cluster-wizards]
- window: Cluster IP Address ▸ Properties
  page: Parameters
  refused: Changes while the resource is online
  tests: [cluster-wizards]
- window: Evict Node
  page: Confirmation prompt
  refused: User clicks No at the warning that this is the last node and Exchange will remain installed
  tests: [cluster-wizards]
- window: Initialize and Convert Disk
  page: Select Disks to Initialize
  refused: No disk selected
  tests: [windows-wizards]
- window: Computer Name Changes
  page: Dialog box
  refused: Empty name; clock skew; no reachable domain controller; unknown domain
  tests: [exchange-wizards, screens-of-windows]
- window: Internet Protocol (TCP/IP) Properties
  page: Dialog box
  refused: >-
    Address is in use or is not a host address; invalid subnet mask, gateway or DNS server; octet above 255
  tests: [windows-wizards, screens-of-windows]
- window: Reset Password
  page: Dialog box
  refused: Passwords do not match or are too short
  tests: [windows-wizards]
- window: Windows Setup
  page: Computer Name and Administrator Password
  refused: Empty, invalid or duplicate name; passwords do not match
  tests: [windows-wizards, wizard-errors]
- window: Windows Setup
  page: Networking Settings
  refused: Empty or invalid workgroup name
  tests: [windows-wizards, wizard-errors]
- window: New Partition
  page: Assign Drive Letter or Path
  refused: Path is not a folder below a drive root or is on drive C (letters in use are not offered)
  tests: [windows-wizards, wizard-errors]
- window: New Partition
  page: Format Partition
  refused: Label is too long for FAT32 or contains invalid characters
  tests: [windows-wizards, wizard-errors]
- window: New Object - User
  page: User names
  refused: Empty, duplicate, invalid or overlong name
  tests: [windows-wizards, wizard-errors]
- window: New Object - User
  page: Password
  refused: Passwords do not match or are too short; mutually exclusive check boxes
  tests: [windows-wizards]
- window: iSCSI Initiator
  page: Add Target Portal
  refused: Unreachable address
  tests: [screens-of-windows]
- window: iSCSI Initiator
  page: Available Targets
  refused: Logging off from a target whose disks are in use
  tests: [hardware-cases]
- window: Windows Components
  page: Windows Components
  refused: No new component selected
  tests: [windows-wizards]
- window: Exchange Setup
  page: License Agreement
  refused: Agreement not accepted
  tests: [windows-wizards]
- window: Exchange Setup
  page: Component Selection
  refused: Missing component; folder is not on a local drive
  tests: [windows-wizards]
- window: Exchange Setup
  page: Component Selection
  refused: Exchange is already installed
  tests: [wizard-errors]
- window: Exchange Setup
  page: Prerequisites
  refused: >-
    Missing Windows components; Cluster service is stopped; MSDTC is not online; Setup is running on another
    node
  tests: [windows-wizards, wizard-errors]
- window: Exchange Setup
  page: Prerequisites
  refused: >-
    Forest is not prepared; node is not a domain member; user is not a local administrator; removal while the
    service is stopped or the node hosts a virtual server
  tests: [exchange-wizards, wizard-errors]
- window: Exchange Setup
  page: Prerequisites
  refused: >-
    Too many virtual servers; removal from the last node while a virtual server exists elsewhere; user has no
    role in the organization
  tests: [wizard-errors]
- window: Exchange Setup
  page: Prerequisites
  refused: >-
    Name matches an SMTP domain. No browser test covers this, because recipient policy domains come from the
    level file (`smtpDomains`), no built-in level defines any, and no console can set them
  tests: [virtual-server-cases]
- window: Exchange Setup
  page: Administrator Account
  refused: Empty or unknown account name
  tests: [exchange-wizards, wizard-errors]
- window: Exchange Administration Delegation
  page: Users or Groups, Delegate Control
  refused: No changes; removing the last Full Administrator; user has no role; empty or unknown account name
  tests: [exchange-wizards]
- window: Exchange Task Wizard
  page: Move Mailbox
  refused: Server has no other store
  tests: [exchange-wizards]
- window: Exchange Task Wizard
  page: Task Schedule
  refused: Invalid start or end time
  tests: [exchange-wizards]
- window: Automated System Recovery Preparation
  page: Backup Destination
  refused: Destination is neither a tape nor a path; drive does not exist
  tests: [recovery-browser]
- window: Text-mode Setup
  page: Floppy disk selection
  refused: No disk inserted
  tests: [recovery-browser]
- window: Text-mode Setup
  page: Media selection
  refused: Media does not match the floppy disk or is unreachable
  tests: [recovery-browser]
- window: Load-balanced cluster, New
  page: Cluster Parameters
  refused: >-
    Empty fields; address in use; invalid subnet mask; name is not fully qualified; cluster already exists
    (checked in the menu)
  tests: [load-balancing-browser, wizard-errors]
- window: Load-balanced cluster, New
  page: Port Rules
  refused: Overlapping ranges; end port is below the start port; UDP without affinity
  tests: [load-balancing-browser, wizard-errors]
- window: Load-balanced cluster, New and Add Host
  page: Connect
  refused: >-
    Computer is unreachable, is a server cluster node, is in a different subnet, has no static address or is
    already a host
  tests: [load-balancing-browser, wizard-errors]
- window: Load-balanced cluster, Add Host
  page: Host Parameters
  refused: Priority is in use
  tests: [load-balancing-browser]
- window: Network Load Balancing Manager ▸ Host Properties
  page: Port Rules
  refused: Host has its own port rules or is unreachable; UDP-only rule
  tests: [load-balancing-console]
- window: New Object - Computer
  page: Dialog box
  refused: An object with that name already exists
  tests: [directory-browser]
