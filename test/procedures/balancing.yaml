# Maps each procedure step to its tests. scripts/make-docs.ts also lists the steps in the manual.
- procedure: Configure network adapters for NLB
  steps:
    - do: Open Control Panel
      where: Start ▸ Control Panel
      tests: [screens]
    - do: Open Network Connections
      where: Start ▸ Control Panel ▸ Network Connections
      tests: [screens-of-windows]
    - do: Open each adapter's properties
      where: Connection ▸ Properties
      tests: [screens-of-windows]
    - do: Enter the dedicated IP address. NLB Manager binds the cluster IP address (L-58)
      where: Internet Protocol (TCP/IP)
      commands: [configureConnection]
      tests: [load-balancing]
- procedure: Create an NLB cluster
  steps:
    - do: Open NLB Manager
      where: Start ▸ Administrative Tools ▸ Network Load Balancing Manager
      tests: [load-balancing-browser]
    - do: Start creating a cluster
      where: Cluster ▸ New
      tests: [load-balancing-browser]
    - do: Enter the IP address, subnet mask and full Internet name
      where: Cluster Parameters page
      tests: [load-balancing-browser, load-balancing]
    - do: Select the cluster operation mode (B-18)
      where: Cluster Parameters page
      tests: [load-balancing-browser]
    - do: Add, edit or remove additional IP addresses
      where: Cluster IP Addresses page
      tests: [load-balancing-browser]
    - do: Review the default port rule (B-15)
      where: Port Rules page
      tests: [load-balancing-browser]
    - do: Add, edit or remove port rules (B-13 to B-16)
      where: Add/Edit Port Rule
      tests: [load-balancing-browser, load-balancing]
    - do: Click Next
      where: Port Rules page
      tests: [load-balancing-browser]
    - do: Enter the host name and click Connect
      where: Connect page
      tests: [load-balancing-browser]
    - do: Select the host's network connection
      where: Connect page
      tests: [load-balancing-browser]
    - do: Enter the priority, dedicated IP address and subnet mask (B-11)
      where: Host Parameters page
      tests: [load-balancing-browser, load-balancing]
    - do: Set the default state to Started (B-19)
      where: Host Parameters page
      tests: [load-balancing-browser, load-balancing]
    - do: Click Finish
      where: Last page. To add more hosts, use Cluster ▸ Add Host
      commands: [createNlbCluster, addNlbHost]
      tests: [load-balancing-browser, load-balancing]
    - do: Verify that the cluster appears
      where: Console tree and host list
      tests: [load-balancing-browser]
