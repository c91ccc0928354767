title: Meet the cluster prerequisites
summary: >-
  Build an Exchange cluster on reused hardware. You will need to convert dynamic disks, join a server to the
  domain, and prepare Active Directory.
briefing:
  - >-
    Situation: It is 8:00 AM on Thursday. You have two servers and a storage array from a canceled project.
    The cabling is correct, and most network settings are in place. The shared disks are dynamic, NODE2 is not
    a domain member, and Active Directory has not been prepared for Exchange. NODE1 is running, and NODE2 is
    off.
  - >-
    Task: By 5:00 PM, provide email for 200 users on a two-node cluster, as specified in “Names and
    addresses”. The finished cluster must survive a Cluster service crash without your help, and be fully
    redundant afterward.
  - >-
    Advice: To save time, check the prerequisites before each installation step.
  - >-
    Tools: You need Network Connections, Disk Management, Active Directory Users and Computers, Cluster
    Administrator, System in Control Panel, and Exchange Setup.
information:
  - label: Domain
    value: corp.example, domain controller and DNS server 10.1.0.10
  - label: Network adapters
    value: NIC1 for the public network, NIC2 for the private network
objectives:
  cluster:
    title: Build a two-node cluster
    steps:
      disks: Format the shared disks
      account: Create the Cluster service account
      first-node: Create the cluster on the first node
      domain: Join the nodes to the domain
      second-node: Add the second node
    hints:
      - >-
        Check the disk type before you format the shared disks. Before you add NODE2, check its domain
        membership.
      - >-
        Shared cluster disks must be basic disks. To join a domain, a server must be able to reach the
        domain's DNS server. Domain membership takes effect after a restart.
      - - >-
          In Disk Management, select “Revert To Basic Disk” for each shared disk. Format the disks as drives Q
          and S.
        - Create the svc-cluster account, and then create the cluster.
        - Turn on NODE2, and enter 10.1.0.10 as the DNS server of its Public connection.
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
      - >-
        Which Windows service must run as a cluster resource before you can install Exchange? You must also
        prepare Active Directory for Exchange.
      - >-
        Create a Distributed Transaction Coordinator resource in the Cluster Group. Next, prepare the forest
        and then the domain for Exchange.
      - - In Cluster Administrator, right-click Cluster Group and select “New” > “Resource”.
        - >-
          Create a Distributed Transaction Coordinator resource named MSDTC. Keep both nodes as possible
          owners, and add Cluster Name and Disk Q as dependencies.
        - Bring the MSDTC resource online.
        - >-
          On NODE1, run Exchange Setup with the “ForestPrep” action, and then run it again with “DomainPrep”.
          Alternatively, run `setup /forestprep` and `setup /domainprep` at a command prompt.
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
    title: Survive a Cluster service crash
    hints:
      - >-
        If the Cluster service crashes on a node, the cluster treats that node as failed even though Windows
        is still running.
      - Monitor the groups on the surviving node and the Cluster service on the affected node.
      - - If both nodes can host EVS1, the group fails over automatically.
        - >-
          If EVS1 does not come online, identify the failed resource and correct the problem. Then bring the
          group online.
  redundancy:
    title: Restore redundancy
    hints:
      - How does Windows respond when the Cluster service stops unexpectedly?
      - >-
        The Service Control Manager restarts the Cluster service automatically. The node rejoins the cluster
        after about a minute.
      - - Wait for the Cluster service to restart.
        - >-
          If the node is still down, use Services or Cluster Administrator to start the Cluster service on
          that node.
lessons:
  - >-
    Shared cluster disks must be basic disks, and every node must be a domain member. Before you install
    Exchange, prepare Active Directory by running ForestPrep and then DomainPrep.
  - >-
    Two servers can corrupt a shared disk if they both access it before the cluster exists. Keep the second
    server off until you have created the cluster.
  - >-
    Windows restarts the Cluster service after a crash. By the time the service restarts, the groups have
    already failed over. The groups remain on the node that took them over.
