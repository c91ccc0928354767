title: Build your first cluster
summary: Repeat the whole build on your own, from the first cable to the recovery from a node failure.
briefing:
  - >-
    Situation: It is 9:00 AM on Wednesday. The company needs mailboxes for 500 users by the end of the day.
    Two new servers and a storage array are mounted in rack A but are not cabled. Windows Server 2003,
    Enterprise Edition, is installed on both servers. The switch, power feeds, and domain controller are
    ready.
  - >-
    Task: By 5:00 PM, an Exchange Virtual Server (EVS) must be online in a fully redundant active/passive
    cluster, built as specified in “Names and addresses”. After users connect, a failure will occur. The
    cluster must recover without your intervention, and you must restore redundancy before the workday ends.
  - >-
    Advice: Cable the hardware, configure Windows, build the cluster, and install Exchange on both nodes. Use
    the two available power feeds, PDU-A and UPS-A. Each node has two host bus adapters, HBA1 and HBA2, for
    connecting to array controllers A and B. Downtime is not counted until the EVS first comes online, so take
    your time building the cluster.
  - >-
    Tools: You need Network Connections, Disk Management, Active Directory Users and Computers, Cluster
    Administrator, Exchange Setup, and Add or Remove Programs.
information:
  - label: Domain
    value: corp.example, domain controller and DNS server 10.1.0.10
  - label: Network adapters
    value: NIC1 for the public network, NIC2 for the private network
objectives:
  cluster:
    title: Build a two-node cluster
    steps:
      power: Connect the nodes and array to both power feeds
      networks: Connect both networks to each node
      storage: Connect each node to both array controllers
      first-addresses: Set both IP addresses on the first node
      disks: Format the shared disks
      account: Create the Cluster service account
      first-node: Create the cluster on the first node
      addresses: Set the IP addresses on both nodes
      second-node: Add the second node
    hints:
      - >-
        Each node needs power, a public network for clients, a private network for heartbeats, and access to
        the shared disks. Check the LEDs to see which connections are missing.
      - >-
        Turn on only one node at first. Assign static IP addresses to its public and private connections, and
        then initialize and format the shared disks. Create the Cluster service account and the cluster. Then
        turn on the second node, assign its addresses, and add it to the cluster.
      - - On NODE1, NODE2, and ARRAY1, connect one power supply to PDU-A and the other to UPS-A.
        - Connect NIC1 on each node to LAN-SW1. Connect the two NIC2 ports with a crossover cable.
        - Connect each node to ARRAY1, using HBA1 for controller A and HBA2 for controller B.
        - Select “Front” below the rack, and then press the power button on NODE1. Leave NODE2 off for now.
        - >-
          On NODE1, open Network Connections and configure both connections with the values listed under
          “Names and addresses”.
        - In Disk Management, initialize both disks. Format disk 1 as drive Q and disk 2 as drive S.
        - >-
          In Active Directory Users and Computers, create the svc-cluster user account. Clear “User must
          change password at next logon”, and select “Password never expires”.
        - >-
          In Cluster Administrator, select “Create new cluster” and enter the values listed under “Names and
          addresses”.
        - Turn on NODE2 and configure its IP addresses.
        - In Cluster Administrator on NODE1, select “File” > “New” > “Node” and add NODE2.
  msdtc:
    title: Set up the Distributed Transaction Coordinator
    hints:
      - Which Windows service must run as a cluster resource before you can install Exchange?
      - >-
        Create a Distributed Transaction Coordinator resource in the Cluster Group. The resource must depend
        on a network name and a disk.
      - - In Cluster Administrator, right-click Cluster Group and select “New” > “Resource”.
        - >-
          Create a Distributed Transaction Coordinator resource named MSDTC. Keep both nodes as possible
          owners, and add Cluster Name and Disk Q as dependencies.
        - Bring the MSDTC resource online.
  exchange:
    title: Install Exchange on both nodes
    hints:
      - >-
        Only nodes that have Exchange installed can host the virtual server. The cluster does not check this
        requirement before a failover.
      - >-
        Run Exchange Setup on one node at a time, and install the program files on the local drive. If Setup
        reports missing Windows components, add them before you continue.
      - - On NODE1, select “Start” > “Exchange CD” > “Setup”.
        - >-
          Under Microsoft Exchange, select Messaging and Collaboration Services and System Management Tools.
          Keep the installation path on drive C. When prompted, confirm that you want to install the
          cluster-aware version.
        - >-
          On NODE2, select “Start” > “Control Panel” > “Add or Remove Programs” and add the SMTP and NNTP
          services.
        - When Setup finishes on NODE1, run it on NODE2 with the same options.
  mail:
    title: Create EVS1 and bring it online
    steps:
      name: Bring the IP address and network name online
      attendant: Bring the System Attendant online
      store: Bring the Information Store online
    hints:
      - >-
        An Exchange Virtual Server is a group that contains an IP address, a network name, a disk, and the
        System Attendant. When you create the System Attendant, the other Exchange resources are added
        automatically.
      - >-
        Create the EVS1 group with an IP Address resource and a Network Name resource. Move Disk S into the
        group and bring the group online. Then create the System Attendant resource with dependencies on the
        network name and the disk.
      - - In Cluster Administrator, select “File” > “New” > “Group” and name the group EVS1.
        - >-
          Select “New” > “Resource” and create an IP Address resource named EVS1 IP Address. Do not add any
          dependencies. Use the address 10.1.0.31, the subnet mask 255.255.0.0, and the public network
          (10.1.0.0).
        - >-
          Create a Network Name resource named EVS1 Network Name. Add the IP address as a dependency, and
          enter EVS1 as the network name.
        - Right-click Disk S and select “Change Group” > EVS1. Both groups must be on the same node.
        - Bring the EVS1 group online.
        - Create a Microsoft Exchange System Attendant resource named EVS1 System Attendant.
        - >-
          Add the network name and Disk S as dependencies. Select First Administrative Group and First Routing
          Group. For the data directory, enter S:\Exchsrvr.
        - To start the new Exchange resources, bring the group online again.
  survive:
    title: Survive a server failure
    hints:
      - To see whether the cluster recovers automatically, watch the number of affected users.
      - >-
        In Cluster Administrator, check which node owns EVS1. In Event Viewer on {taker:power-loss|the
        surviving node}, look for events 1135 and 1153.
      - - >-
          If both nodes were healthy before the failure, no action is required. The surviving node takes over
          the quorum disk and the EVS1 group, and then starts Exchange.
        - >-
          If EVS1 does not come online, identify the failed resource and correct the problem. Then bring the
          group online.
  redundancy:
    title: Restore redundancy
    hints:
      - >-
        One node now hosts all the groups. Check the “At risk” indicator in the top bar, and then inspect the
        rear of the failed server.
      - >-
        Reconnect {hit:power-loss|the failed node} to both power feeds and turn it on. Then verify that it
        rejoins the cluster.
      - - >-
          On {hit:power-loss|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power
          button.
        - >-
          Wait for Windows and the Cluster service to start. The node's state changes from Down to Joining and
          then to Up.
        - Leave EVS1 on its current node. Moving the group back now would cause another minute of downtime.
lessons:
  - >-
    The cluster responded to the failure within seconds. Most of the downtime occurred while Exchange was
    starting on {taker:power-loss|the surviving node}.
  - >-
    Redundant power supplies, networks, and storage paths allow a node to survive many component failures
    without a failover. In this case, both power cables on {hit:power-loss|one node} were unplugged, so the
    other node had to take over.
  - >-
    After a failover, repair the failed node promptly. Until the repaired node rejoins the cluster, the
    surviving node is a single point of failure.
