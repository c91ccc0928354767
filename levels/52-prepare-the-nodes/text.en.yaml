title: Prepare the nodes
summary: >-
  Set up a public and a private network and the Cluster service account, and then interrupt one network.
briefing:
  - >-
    Situation: Both servers are cabled, and NODE1 is running. Neither server has an IP address yet.
  - >-
    Concept: The servers in a cluster, called nodes, exchange short messages called heartbeats. If the
    heartbeats stop, a node assumes that its partner has failed. With only one network, a loose cable would
    look like a failed server. Each node therefore uses two networks: a public network for users and a private
    network just for the nodes.
  - >-
    Task: Both nodes must be running with the addresses in “Names and addresses”. The cluster also needs its
    service account, with a password that neither expires nor must be changed. When all this is in place,
    prove that NODE1 keeps running with its public network cable unplugged. Leave it fully cabled.
  - >-
    Advice: Use Network Connections, and Active Directory Users and Computers. If a colleague helps, check the
    result.
information:
  - label: Network adapters
    value: NIC1 for the public network, NIC2 for the private network
objectives:
  first-node:
    title: Set both IP addresses on NODE1
    hints:
      - Each of the two network connections needs a static IP address.
      - Only the public connection has a gateway and a DNS server. Without DNS, NODE1 cannot find the domain.
      - - >-
          On NODE1, open Network Connections. Open the properties of the first connection, and then its TCP/IP
          properties.
        - >-
          Enter the address 10.1.0.21, the mask 255.255.0.0, the gateway 10.1.0.1, and the DNS server
          10.1.0.10.
        - For the second connection, enter only the address 192.168.10.1 and the mask 255.255.255.0.
  account:
    title: Create the Cluster service account
    hints:
      - A service logs on without anyone present, so it cannot change its password.
      - Create a domain user whose password never expires and does not have to be changed at the next logon.
      - - In Active Directory Users and Computers, create the user svc-cluster in the Users container.
        - >-
          Clear “User must change password at next logon”, and select “Password never expires”. You can also
          change both options later in the account's properties.
    colleague:
      offer: >-
        The Cluster service logs on with an ordinary domain account whose password never expires. A colleague
        can create it for you.
  second-node:
    title: Start NODE2 and set its IP addresses
    why: >-
      To exchange heartbeats, NODE2 must be in the same two subnets as NODE1. Use 10.1.0.22 and 192.168.10.2.
      All other values are the same as on NODE1 and are listed under “Names and addresses”.
    steps:
      start: Start NODE2
      addresses: Put NODE2 in the same two subnets as NODE1, with the same DNS server
    hints:
      - Repeat the network settings of NODE1 with the addresses of NODE2.
      - To check your work, run `ping 10.1.0.21` and `ping 192.168.10.1` at a command prompt on NODE2.
      - - Press the power button on NODE2, and wait for Windows to start.
        - >-
          On NODE2, open Network Connections. Open the properties of the first connection, and then its TCP/IP
          properties.
        - >-
          Enter the address 10.1.0.22, the mask 255.255.0.0, the gateway 10.1.0.1, and the DNS server
          10.1.0.10.
        - For the second connection, enter only the address 192.168.10.2 and the mask 255.255.255.0.
    colleague:
      offer: A colleague can start and configure NODE2 for you.
      check: >-
        On NODE2, open Network Connections, or run `ipconfig /all` at a command prompt. Compare the settings
        with “Names and addresses”.
      mistakes:
        wrong-subnet:
          clue: On NODE2, `ping 10.1.0.21` gets a reply, but `ping 192.168.10.1` does not.
          summary: >-
            Your colleague typed 192.168.100.2 as the private address of NODE2. That is a different subnet, so
            heartbeats would have had only one path.
          fix:
            - On NODE2, open Network Connections, and then the TCP/IP properties of the Private connection.
            - Change the address to 192.168.10.2.
        wrong-dns:
          clue: NODE2 can reach other computers by address, but not by name.
          summary: >-
            Your colleague entered the gateway, 10.1.0.1, as the DNS server of NODE2. Without DNS, a node
            cannot find a domain controller.
          fix:
            - On NODE2, open Network Connections, and then the TCP/IP properties of the Public connection.
            - Change the preferred DNS server to 10.1.0.10.
        disabled:
          clue: On NODE2, `ipconfig` shows only one address.
          summary: >-
            Your colleague left the private connection of NODE2 disabled. Its address was correct, but
            heartbeats would have had only one path.
          fix:
            - On NODE2, open Network Connections.
            - Right-click the Private connection, and select “Enable”.
  test:
    title: Unplug the public network cable from NODE1
    why: >-
      This test simulates a failed switch port. The nodes should still be able to reach each other over the
      private network.
    hints:
      - The public network cable leads to the switch.
      - Leave the crossover cable between the nodes connected.
      - In the wiring list, select “Unplug” for NIC1 on NODE1.
  restore:
    title: Reconnect the network cable
    why: >-
      NODE1 has lost one network, but heartbeats would still reach it over the other. To see for yourself,
      first ping both of its addresses from NODE2. One of them still replies.
    hints:
      - NODE1 now has only one network.
      - Users and the domain controller reach NODE1 through LAN-SW1.
      - On NODE1, NIC1 must be connected to LAN-SW1, and NIC2 to NIC2 on NODE2.
lessons:
  - With two networks, the nodes can distinguish a failed cable from a failed server.
  - The private network has its own subnet and needs neither a gateway nor a DNS server.
  - >-
    The Cluster service logs on with the same domain account on every node. If that password expires, the
    service cannot start.
