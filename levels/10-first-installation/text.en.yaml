title: Build a cluster from bare metal
summary: >-
  Install the correct Windows edition on two new servers, and build a cluster without corrupting the shared
  disks.
briefing:
  - >-
    Situation: It is 8:30 AM on Monday. Two servers are racked and cabled but have no operating system. NODE2
    spent two years in a warehouse. You have CDs for four editions of Windows Server 2003. The storage array
    is off.
  - >-
    Task: By 5:30 PM, provide mailboxes for 150 users on a two-node cluster with a suitable edition of
    Windows, as specified in “Names and addresses”. The finished cluster must survive a node failure without
    your help. Restore redundancy afterward.
  - >-
    Advice: Servers that share a disk without the Cluster service can overwrite each other's data. Configure
    the networks first, and then prepare the disks with only one server running. Create the cluster before you
    turn the second server back on.
  - >-
    Tools: You need Windows Setup, Network Connections, a command prompt, System in Control Panel, Disk
    Management, Active Directory Users and Computers, Cluster Administrator, Add or Remove Programs, and
    Exchange Setup.
information:
  - label: Windows
    value: Computer names NODE1 and NODE2, workgroup WORKGROUP, edition of your choice
  - label: Domain
    value: corp.example, domain controller and DNS server 10.1.0.10
  - label: Network adapters
    value: NIC1 for the public network, NIC2 for the private network
objectives:
  cluster:
    title: Build a two-node cluster
    steps:
      windows: Install a suitable Windows edition on both servers
      addresses: Set both IP addresses on each node
      domain: Join the nodes to the domain
      disks: Format the shared disks
      account: Create the Cluster service account
      first-node: Create the cluster on the first node
      second-node: Add the second node
    hints:
      - Only some editions of Windows include the Cluster service. Both nodes must run the same edition.
      - >-
        Leave the array off while you install Windows, configure the IP addresses, and join both servers to
        the domain. Then shut down NODE2 and turn on the array.
      - - Turn on both servers and install Enterprise Edition on each one.
        - On each server, configure the IP addresses in Network Connections.
        - >-
          On NODE2, run `net time \\DC1 /set` to synchronize the clock. The server cannot join the domain
          until its clock is correct.
        - >-
          On each server, select “Control Panel” > “System” > “Computer Name” > “Change” and join the
          corp.example domain.
        - Restart NODE1 and shut down NODE2. Then turn on ARRAY1.
        - On NODE1, initialize both shared disks and format them as drives Q and S.
        - Create the svc-cluster account, and then create the cluster.
        - Turn on NODE2 and add it to the cluster.
  exchange:
    title: Install Exchange on both nodes
    steps:
      msdtc: Bring MSDTC online in the Cluster Group
      setup: Run Exchange Setup on both nodes
    hints:
      - A new Windows installation does not include the components that Exchange requires.
      - >-
        Add the required Windows components on both nodes. Then create a Distributed Transaction Coordinator
        resource in the Cluster Group.
      - - On each node, open “Add or Remove Programs” and install all five Windows components in the list.
        - In Cluster Administrator, right-click Cluster Group and select “New” > “Resource”.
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
          dependencies. Use the address 10.1.0.31, the subnet mask 255.255.0.0, and the network that NIC1 is
          connected to.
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
    title: Fail over when a node stops responding
    hints:
      - A server's LEDs remain lit even when Windows has stopped responding.
      - In Cluster Administrator on the surviving node, watch EVS1 fail over.
      - - If both nodes can host EVS1, the group fails over automatically.
        - >-
          If EVS1 does not come online, identify the failed resource and correct the problem. Then bring the
          group online.
  redundancy:
    title: Restore redundancy
    hints:
      - Briefly pressing the power button has no effect on an unresponsive server.
      - To force a server to turn off, press and hold its power button for four seconds.
      - - >-
          In the rack room, press and hold the power button on {hit:server-hangs|the unresponsive node} until
          the server turns off. To restart the server, press the button again.
        - Wait for Windows to start. The node rejoins the cluster automatically.
lessons:
  - >-
    You select the Windows edition at the start of Setup. If you choose the wrong edition, you must reinstall
    Windows.
  - >-
    Until the Cluster service manages a shared disk, allow only one server to access it. Prepare the disks
    from one server, create the cluster, and then add the second node.
  - >-
    Kerberos authentication fails if a computer's clock differs from the domain controller's clock by more
    than five minutes.
