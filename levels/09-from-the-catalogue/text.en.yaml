title: Choose cluster hardware
summary: >-
  Choose and install a second server, a storage array, and adapter cards. Then build a cluster on a shared
  SCSI bus.
briefing:
  - >-
    Situation: It is 8:00 AM on Friday. The budget for a small cluster has been approved. NODE1 is already in
    the rack. It has one network adapter and three empty slots. The parts shelf holds more servers, storage
    arrays, and cards than you need.
  - >-
    Task: By 5:00 PM, build a two-node Exchange cluster for 200 users, as specified in “Names and addresses”.
    The storage array can use a parallel SCSI bus with one server at each end, or iSCSI through the existing
    switch. The finished cluster must survive a power failure on one node without your help. Restore
    redundancy afterward.
  - >-
    Advice: Use only parts that are suitable for a cluster. The parts shelf shows each server's Windows
    edition and whether a part is certified for clusters. Equip both nodes identically. All parts are set to
    their factory defaults.
  - >-
    Tools: You need Network Connections, Disk Management, Active Directory Users and Computers, Cluster
    Administrator, System in Control Panel, and Exchange Setup.
information:
  - label: Rack positions (suggestion)
    value: NODE2 below NODE1; storage array below the domain controller
  - label: Cards in each server (suggestion)
    value: Network adapter in slot 1, SCSI controller in slot 2
  - label: SCSI bus (suggestion)
    value: NODE1 (ID 7) and NODE2 (ID 6) at the ends, with the array between them
  - label: iSCSI alternative (suggestion)
    value: >-
      Network card in slot 2 instead of the SCSI controller; addresses 192.168.130.1 and 192.168.130.2;
      target portal 192.168.130.101
  - label: Domain
    value: corp.example, domain controller and DNS server 10.1.0.10
objectives:
  cluster:
    title: Build a two-node cluster
    steps:
      server: Install a second server whose Windows edition supports clustering
      power: Connect the nodes and array to both power feeds
      networks: Connect both networks to each node
      first-addresses: Set both IP addresses on the first node
      disks: Format the shared disks
      account: Create the Cluster service account
      first-node: Create the cluster on the first node
      addresses: Set both IP addresses on the second node
      domain: Join the nodes to the domain
      second-node: Add the second node
    hints:
      - >-
        Start by reviewing the hardware on the parts shelf. Each node needs two network adapters and a
        controller for the shared bus.
      - >-
        Choose a server with Enterprise Edition, because Standard Edition does not include the Cluster
        service. Install identical cards in both servers. Each device on the bus must have a unique SCSI ID.
        Terminate the bus only at its two ends.
      - - >-
          Select “Parts shelf”. Install the three-slot server as NODE2 and the cluster-certified SCSI array as
          ARRAY1.
        - With the power off, install a network card in slot 1 and a SCSI controller in slot 2 of each node.
        - >-
          Under “Wiring list” > “Settings”, set the SCSI ID for NODE2 to 6 and turn off termination for
          ARRAY1.
        - >-
          Connect the nodes and the array to both power feeds. Connect the NIC1 ports to the switch and the
          NIC2 ports to each other.
        - Connect SCSI1 on NODE1 to port A0 on ARRAY1. Connect SCSI1 on NODE2 to port B0.
        - >-
          Turn on ARRAY1 and NODE1. On NODE1, configure the IP addresses. Then initialize the shared disks and
          format them as drives Q and S.
        - Create the svc-cluster account, and then create the cluster.
        - Turn on NODE2 and configure its IP addresses.
        - >-
          On NODE2, select “Control Panel” > “System” > “Computer Name” > “Change” and join the corp.example
          domain.
        - Restart NODE2, and then add it to the cluster.
  exchange:
    title: Install Exchange on both nodes
    steps:
      msdtc: Bring MSDTC online in the Cluster Group
      setup: Run Exchange Setup on both nodes
    hints:
      - Which Windows service must run as a cluster resource before you can install Exchange?
      - >-
        Create a Distributed Transaction Coordinator resource in the Cluster Group. Then install Exchange on
        one node at a time.
      - - In Cluster Administrator, right-click Cluster Group and select “New” > “Resource”.
        - >-
          Create a Distributed Transaction Coordinator resource named MSDTC. Keep both nodes as possible
          owners, and add Cluster Name and Disk Q as dependencies.
        - Bring the MSDTC resource online.
        - Install Exchange on NODE1. When Setup finishes, install Exchange on NODE2.
  mail:
    title: Create EVS1 and bring it online
    steps:
      name: Bring the IP address and network name online
      attendant: Bring the System Attendant online
      store: Bring the Information Store online
    hints:
      - An Exchange Virtual Server is a cluster group. Create its resources in dependency order.
      - >-
        Create the EVS1 group with an IP Address resource and a Network Name resource. Move Disk S into the
        group and bring the group online. Then create the System Attendant resource with dependencies on the
        network name and the disk.
      - - In Cluster Administrator, select “File” > “New” > “Group” and name the group EVS1.
        - >-
          Select “New” > “Resource” and create an IP Address resource named EVS1 IP Address. Do not add any
          dependencies. Use the address 10.1.0.31, the subnet mask 255.255.0.0, and the Public network.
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
    title: Survive a power failure on one node
    hints:
      - The bus remains terminated when a node loses power, so the other node can take over the disks.
      - In Cluster Administrator on the surviving node, watch EVS1 fail over.
      - - If both nodes can host EVS1, the group fails over automatically.
        - >-
          If EVS1 does not come online, identify the failed resource and correct the problem. Then bring the
          group online.
  redundancy:
    title: Restore redundancy
    hints:
      - The failed node has no power. Check its power supplies.
      - Reconnect the node to both the power strip and the UPS, and then turn it on.
      - - >-
          On the failed node, connect one power supply to PDU-A and the other to UPS-A. Then press the power
          button.
        - Wait for Windows to start. The node rejoins the cluster automatically.
lessons:
  - >-
    Windows Server 2003, Standard Edition does not include the Cluster service. Cluster hardware is certified
    as a complete solution. A combination of components can work correctly and still be unsupported.
  - >-
    A parallel SCSI bus supports only two nodes and must be terminated at both ends and nowhere else.
    Controllers use ID 7 by default. If two controllers on a bus have the same ID, neither can access the
    disks.
  - >-
    An iSCSI array connects over the network and supports up to eight nodes. A server can access the disks
    only while its iSCSI initiator is logged on. To restore the connection automatically after a restart,
    configure a persistent target.
