title: Webmail tickets after a change window
summary: >-
  After last night's changes, both clusters look healthy, but Outlook Web Access users are complaining. Find
  out who is affected. The cause varies from run to run.
briefing:
  - >-
    Situation: It is 7:00 AM on Tuesday. The overnight change window has just closed, and the first Outlook
    Web Access tickets are coming in. Your colleague Tom says: “Every resource is online, and both NLB hosts
    have converged. Let's restart the web servers and see whether that helps.”
  - >-
    Several teams worked on the servers, on the network, and in the rack. None of them has updated the change
    log yet, and the night shift has gone home.
  - >-
    Task: Find the cause, and fix it permanently. All 600 users must be able to work normally, and both
    clusters must be fully redundant. Finish by 9:00 AM. You are authorized to change any server or network
    setting.
information:
  - label: Cluster
    value: MAILCLUS, nodes NODE1 and NODE2
  - label: Outlook users
    value: '300'
  - label: Outlook Web Access users
    value: 200 in the server subnet, 100 in the branch office behind the router
objectives:
  cause:
    title: Find the cause and fix it permanently
    hints:
      - >-
        Before you change anything, read the tickets and open “Client access”. Are all Outlook Web Access
        users affected, or only some? Does their location matter? Have Outlook users noticed anything?
      - >-
        If all browsers fail, check the host headers and the SSL setting of the HTTP virtual server on EVS1.
        If only the branch office is affected, check the router's ARP table. If some users fail in both
        locations, test each host with `telnet` on port 80. If everything works but is slow, even in Outlook,
        check the switch for flooding.
      - - "{fixes:root}"
  users:
    title: Restore normal service for all users
    hints:
      - A repair can have side effects. Open “Client access” again, and check both locations.
      - >-
        Review your own changes. A different NLB mode changes the cluster's MAC address, which the clients and
        the router have cached. A server that you restarted needs a few minutes.
      - - In Cluster Administrator, verify that the EVS1 group is online.
        - >-
          If you changed the NLB mode, wait five minutes for the clients' ARP caches to expire. In Switch and
          Router, open the “ARP table” tab and select “Add Static Entry”.
        - If you set the MaskSourceMAC registry value to 0 without using a hub, set it back to 1.
  redundancy:
    title: Restore redundancy
    hints:
      - The night shift also worked in the rack. Check the “At risk” indicator.
      - >-
        Verify that both NLB hosts have converged, and start any host that you stopped. Then inspect the rear
        of the rack. Each node and the array need two power feeds, and each node needs two storage paths.
      - - "{fixes:contributing}"
twists:
  new-name: >-
    Outlook Web Access had been published as webmail.corp.example, but the HTTP virtual server on EVS1 had no
    host header for that name. All browsers failed, while Outlook was unaffected.
  back-end-ssl: >-
    The HTTP virtual server on EVS1 had been set to require SSL, so it rejected every request from the
    front-end servers. All browsers failed, while Outlook was unaffected.
  multicast: >-
    The NLB cluster had been switched to multicast mode without a static ARP entry on the router. Only the
    browsers in the branch office failed.
  flooding: >-
    The NLB hosts had been moved from their own VLAN to the server VLAN. The switch flooded every server port
    with their traffic, which slowed down all users.
  web-hangs: >-
    The web service on WEB2 had stopped responding, but NLB continued to send half of the browsers to that
    host.
  node1-path: HBA2 on NODE1 was not connected to port B0 on ARRAY1.
  node2-path: HBA1 on NODE2 was not connected to port A1 on ARRAY1.
  node2-feed: NODE2 had only one power feed because PSU1 was not connected to PDU-A.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
causes:
  new-name:
    fix:
      - >-
        In Exchange System Manager, open the properties of the HTTP virtual server on EVS1 and select
        “Advanced”.
      - Add webmail.corp.example as a host header, and select “OK” in each dialog box.
    takeaway: >-
      A front-end server forwards the host name that the user typed, so the back-end server needs a host
      header for it. Set host headers in Exchange System Manager, because Exchange overwrites changes that you
      make in IIS Manager.
    question: Which error do the browsers show, and which server along the path returns it?
  back-end-ssl:
    fix:
      - >-
        In Exchange System Manager, open the properties of the HTTP virtual server on EVS1 and clear “Require
        secure channel (SSL)”.
      - Leave forms-based authentication turned off on EVS1, because it also requires SSL.
    takeaway: >-
      Front-end servers always connect to the back-end server over HTTP on port 80. Require SSL only on the
      front-end servers, and use IPsec if the traffic behind them must be encrypted.
    question: Which error do the browsers show, and which server along the path returns it?
  multicast:
    fix:
      - In Switch and Router, open the “ARP table” tab and select “Add Static Entry”.
      - Leave the NLB cluster in multicast mode.
    takeaway: >-
      Many routers ignore an ARP reply that maps a unicast IP address to a multicast MAC address. Add a static
      ARP entry when you enable multicast mode, and test from another subnet.
    question: What do the affected users have in common that the other users do not?
  flooding:
    fix:
      - In Switch and Router, open the “NLB ports” tab.
      - Select “Dedicated VLAN” and then “Apply”.
    takeaway: >-
      In unicast mode, NLB hides the cluster's MAC address from the switch so that every host receives every
      request. The switch therefore floods all ports in the VLAN. Give the hosts a VLAN of their own.
    question: Which users are affected, and which component do they all share?
  web-hangs:
    fix:
      - >-
        In Network Load Balancing Manager, right-click WEB2 and select “Control Host” > “Stop”. The other host
        takes over its clients.
      - On WEB2, restart IIS in IIS Manager.
      - In Network Load Balancing Manager, right-click WEB2 and select “Control Host” > “Start”.
    takeaway: >-
      NLB detects host failures, but not application failures. Test the web service on each host separately,
      and stop only the host that does not respond.
    question: What do the affected users have in common that the other users do not?
  node1-path:
    fix:
      - Connect HBA2 on NODE1 to port B0 on ARRAY1.
    question: How many paths does each node have to the shared disks?
  node2-path:
    fix:
      - Connect HBA1 on NODE2 to port A1 on ARRAY1.
    question: How many paths does each node have to the shared disks?
  node2-feed:
    fix:
      - Connect PSU1 on NODE2 to a free outlet on PDU-A.
    question: Would every device keep running if one power source failed?
  array-feed:
    fix:
      - Connect PSU2 on ARRAY1 to a free outlet on UPS-A.
    question: Would every device keep running if one power source failed?
tickets:
  new-name:
    from: Petra Lang, Accounting
    says: >-
      This morning's announcement told us to use webmail.corp.example from now on. The page says that no Web
      site is configured at this address. My whole team gets the same message.
  back-end-ssl:
    from: Petra Lang, Accounting
    says: >-
      Webmail says that the page must be viewed over a secure channel, but the address already starts with
      https. My whole team gets the same page.
  multicast:
    from: Jan Peters, branch office
    says: Webmail times out for everyone in our office. I called headquarters, and it works for them.
  flooding:
    from: Reception
    says: >-
      Webmail opens, but every click takes ages. People with Outlook say that it's slow too, and our phone
      calls keep breaking up.
  web-hangs:
    from: Jan Peters, branch office
    says: >-
      Webmail won't load for me, even after I restart the browser. It works for the colleague at the next
      desk.
tempting:
  uses-iis-manager: >-
    A host header that you add in IIS Manager works only until Exchange copies its settings from Active
    Directory again. After 15 minutes or the next failover, Outlook Web Access fails again.
  enables-forms-logon: >-
    Forms-based authentication belongs on the front-end servers. On the back-end server, it is one more
    setting that requires SSL, so Outlook Web Access stays unavailable.
  switches-to-unicast: >-
    Switching back to unicast mode changes the cluster's MAC address. The 200 users in the server subnet lose
    access for five minutes, and the branch office stays offline until the router's ARP cache is cleared.
  unmasks-mac-address: >-
    Setting MaskSourceMAC to 0 is safe only if the hosts share a hub. Without one, the switch delivers all
    requests to a single host, and the other host's clients receive no response.
  restarts-front-ends: >-
    Restarting both front-end servers at the same time repairs the web service, but it also interrupts the 150
    users whose host was working. Test each host, and restart IIS only on the one that does not
    respond.
  moves-group: >-
    Moving EVS1 interrupts the Outlook users and fixes nothing. The HTTP settings move with the virtual
    server, and the front-end servers and the network stay the same.
lessons:
  - >-
    An online resource and a converged NLB host do not prove that users can work. After every change, test
    with the name that users type, from each location, and against each host.
  - >-
    Find out who is affected before you change anything. The pattern points to the back-end server, one
    front-end server, the router, or the switch.
