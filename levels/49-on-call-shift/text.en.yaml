title: "On call: day-two operations"
summary: >-
  Handle three incidents in one shift. They vary from run to run, and some of them need no action at all.
briefing:
  - >-
    Situation: It is 7:00 AM on Wednesday, and you are on call for 500 users. The night shift has just changed
    the IP address of EVS1 and gone home. All resources are online, but the help desk has an open ticket:
    users cannot connect. Several other teams are making changes this morning. At 8:45 AM, your colleague Tom
    will run the monthly failover test.
  - >-
    Task: Resolve the open ticket, and then respond to incidents as they occur. Fix their causes, and repair
    anything that reduces redundancy. Find the cause before you act, because an unnecessary restart or
    failover also causes downtime. All mailboxes must be available when the shift ends at 9:30 AM.
  - >-
    Advice: Between incidents, you can select “Skip to the next alert”. Not every problem appears in the
    System log, so check the Application log as well.
information:
  - label: Domain controller
    value: DC1, 10.1.0.10, also the DNS and WINS server
  - label: Archive share
    value: \\DC1\Archive
  - label: Failover test
    value: 8:45 AM
  - label: On-site support
    value: Select “Call” > “Technician” in the pager
  - label: Previous address of EVS1
    value: 10.1.0.31
  - label: Databases
    value: Drive S (disk 2)
objectives:
  ticket:
    title: Restore access for all users
    hints:
      - The group is online, so check how clients find it. Is the number of affected users falling?
      - >-
        Run `nslookup EVS1`, and compare the result with the address of the IP Address resource. If they
        differ, check the System log to see whether the name was able to register.
      - - "{fixes}"
  shift:
    title: End the shift with all mailboxes available
    hints:
      - >-
        For each alert, determine what has changed and whether one node or both are affected. Some changes
        have no effect until the next failover.
      - >-
        Read the System and Application logs on both nodes, and start with the first error. If a resource
        fails on both nodes, look for a cause outside the nodes. Move EVS1 away from a node before you restart
        it.
      - - "{fixes}"
        - >-
          Check this hint again after each incident. It lists the repairs for all faults that have occurred so
          far.
twists:
  cached-address: >-
    The DNS record for EVS1 was correct, but many clients had cached the old address. The correct response was
    to wait.
  wrong-record: >-
    The night shift had edited the DNS record for EVS1 manually and entered the wrong address, 10.1.0.249.
  foreign-record: >-
    A former service account owned the DNS record for EVS1, so the cluster could not replace the old address.
  alarm-and-old-server: Monitoring raised a false alarm. Later, a retired server was turned on.
  service-and-wins: Tom disabled an Exchange service. Later, someone added a static WINS mapping.
  firewall-and-mask: New firewall rules took effect. Later, the subnet mask changed.
  scanner-and-signature: >-
    A virus scanner was installed on {hit:scanner|one node}. Later, a disk signature changed.
  offloading-and-object: >-
    {hit:offloading|The active node} received a Windows service pack. Later, a computer object was deleted.
  memory-and-dns: The Information Store ran low on virtual memory. Later, DNS failed.
  battery-and-drive: A cache battery failed. Later, the database drive filled up.
  worn-data-drive: >-
    The drive in bay 4 of ARRAY1, a member of the mailbox disk, predicted its own failure.
  worn-quorum-drive: The drive in bay 2 of ARRAY1, a member of the quorum disk, predicted its own failure.
  failed-hot-spare: The hot spare in bay 7 of ARRAY1 failed.
causes:
  cached-address:
    fix:
      - Run `nslookup EVS1` to confirm that DNS returns 10.1.0.41. Do not change anything.
      - Wait up to 20 minutes for the cached records on the clients to expire.
    takeaway: >-
      Clients cache a record for its time to live (TTL), which is 20 minutes for a network name. Include that
      time in the maintenance window for an address change.
    question: Which address does the name EVS1 resolve to, and which address does the group use?
  wrong-record:
    fix:
      - >-
        In Cluster Administrator, take the EVS1 Network Name resource offline. Then bring the EVS1 group
        online, so that the name registers its address.
      - Wait up to 20 minutes for the cached records on the clients to expire.
    takeaway: >-
      A network name registers itself when it comes online and once a day after that, so do not edit its
      record manually. Waiting for the TTL helps only if the record is correct.
    question: Which address does the name EVS1 resolve to, and which address does the group use?
  foreign-record:
    fix:
      - In the DNS and WINS console, delete the host record for EVS1. Do not re-create it manually.
      - >-
        In Cluster Administrator, take the EVS1 Network Name resource offline. Then bring the EVS1 group
        online, so that the name registers its address.
      - Wait up to 20 minutes for the cached records on the clients to expire.
    takeaway: >-
      With secure dynamic updates, only the owner of a record can change it. Event 1196 reveals this problem
      long before an address change turns it into an outage.
    question: Which address does the name EVS1 resolve to, and which address does the group use?
  false-alarm:
    summary: >-
      Monitoring reported that the MTA was stopped on the passive node. That is by design, so no action was
      required.
    fix:
      - >-
        Check that the MTA resource is online and that the startup type of the service is Manual on the
        passive node. Do not restart anything.
    takeaway: >-
      The MTA runs only on the node that hosts the first Exchange Virtual Server. Monitor the virtual server
      instead of the services on each node.
    question: Should this service be running on that node now, and could it start there after a failover?
  old-server:
    summary: >-
      A retired mail server was turned on with the name and IP address of EVS1. After the group next went
      offline, neither node could bring it back online.
    fix:
      - >-
        While the IP Address resource is not online, run `ping 10.1.0.41` and `nbtstat -A 10.1.0.41` to
        identify the computer that responds.
      - Run `shutdown /s /t 0 /m \\10.1.0.41`, or report the duplicate IP address to a technician.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      The cluster checks for conflicts only when an address or name comes online. Disconnect a retired server
      from the network before you reuse its name or address.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  disabled-service:
    summary: Tom disabled the MTA service on NODE2, so the MTA resource could not start on that node.
    fix:
      - >-
        In Services on NODE2, set the startup type of Microsoft Exchange MTA Stacks to Manual. Do not start
        the service.
    takeaway: >-
      A stopped Exchange service is normal on a passive node, but a disabled one is not. The Cluster service
      must be able to start it after a failover.
    question: Should this service be running on that node now, and could it start there after a failover?
  static-wins:
    summary: >-
      Someone added a static WINS mapping for EVS1. After the network name next went offline, neither node
      could bring it back online.
    fix:
      - In the DNS and WINS console, select “Static Mappings”, and delete the mapping for EVS1.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      A network name cannot replace a static mapping, even one with the correct address. Let cluster names
      register dynamically.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  firewall:
    summary: >-
      New firewall rules blocked RPC between the nodes, so a node could not rejoin the cluster after a
      restart.
    fix:
      - Call a technician and report the firewall. Leave the active node running.
      - After the repair, check that both nodes are up. If necessary, start the Cluster service.
    takeaway: >-
      Heartbeats use UDP port 3343, but a node needs RPC to join. A successful ping does not prove that the
      cluster ports are open.
    question: The nodes can ping each other. What else does a node need to join the cluster?
  mask:
    summary: >-
      The network team changed the subnet mask on both nodes to 255.254.0.0, but the IP Address resources kept
      the old mask.
    fix:
      - >-
        Run `ipconfig` to find the new mask. In Cluster Administrator, connect to a period (.) instead of the
        cluster name.
      - In the properties of EVS1 IP Address and Cluster IP Address, set the subnet mask to 255.254.0.0.
      - Bring the EVS1 group and the Cluster Group online.
    takeaway: >-
      Each IP Address resource stores its own subnet mask. Include these resources in every change to the
      public network.
    question: Why would all IP Address resources fail at the same time while the links stay up?
  scanner:
    summary: >-
      A virus scanner on {hit:scanner|one node} held the quorum disk open. Moving the Cluster Group stopped
      the Cluster service on the other node.
    fix:
      - >-
        Run `fltmc` on both nodes to find the filter driver. If that node hosts EVS1, move EVS1 to the other
        node.
      - In “Change or Remove Programs”, remove the virus scanner. Then restart the node.
    takeaway: >-
      A filter driver stays loaded until you uninstall it and restart Windows. Install only cluster-aware
      virus scanners, and exclude the quorum and Exchange folders.
    question: One node logged the error. What changed on the node that was giving up the disk?
  signature:
    summary: >-
      A test server wrote a new signature to the database disk. The data was intact, but once the disk was
      offline, neither node recognized it.
    fix:
      - Find the expected signature in event 1034. Then run `dumpcfg /s 434B9D3F 2`
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      The cluster identifies a disk by its signature. Use LUN masking to hide cluster disks from all other
      servers.
    question: Does the array still provide the disk, and is the data still on it?
  offloading:
    summary: >-
      Windows Service Pack 2 had been installed on {hit:offloading|the active node} and had enabled TCP
      offloading. Under the morning load, the outdated network driver dropped Outlook connections.
    fix:
      - Move EVS1 to the node that does not have Service Pack 2.
      - On the updated node, run `netsh int ip set chimney disabled`, and then restart that node.
    takeaway: >-
      If a problem occurs only on the updated node, stop the rollout. The other node is your fallback until
      you have found the cause.
    question: What differs between the two nodes, and since when?
  object:
    summary: >-
      A cleanup script deleted the EVS1 computer object. After the network name next went offline, neither
      node could bring it back online.
    fix:
      - Run `adrestore -r EVS1`, and confirm that you want to restore the object.
      - The restored account is disabled. In Active Directory Users and Computers, enable EVS1.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      Cleanup scripts mistake a virtual server's computer object for an unused one, because its password never
      changes. Exclude these objects from every cleanup.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  memory:
    summary: >-
      After months without a restart, the Information Store's virtual memory was fragmented on both nodes.
    fix:
      - Restart the passive node, and wait until it has rejoined the cluster.
      - Move EVS1 to that node. Then restart the other node.
    takeaway: >-
      Check the target node for event 9582 before you move a group. More RAM does not help, because the
      problem is in the address space of the store process.
    question: Do the logs point to the nodes or to something that both nodes share?
  dns-server:
    summary: >-
      The DNS server stopped answering queries. At its next start, the System Attendant could not find a
      domain controller and failed on both nodes.
    fix:
      - >-
        Run `nslookup EVS1` to confirm that DNS does not respond. Then call a technician and report the DNS
        server.
      - After the repair, bring the EVS1 group online.
    takeaway: >-
      A running Exchange server can hide a DNS failure until it has to start again. Configure at least two DNS
      servers on each node.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  battery:
    summary: >-
      The cache battery in ARRAY1 failed. The array disabled its write cache, which slowed Exchange down.
    fix:
      - Call a technician to replace the cache battery in ARRAY1. Leave EVS1 where it is.
    takeaway: Both nodes use the same array, so a failover cannot make slow storage faster.
    question: Do the logs point to the nodes or to something that both nodes share?
  drive-full:
    summary: A backup file filled drive S. A mailbox database could not grow, so Exchange dismounted it.
    fix:
      - On the node that hosts EVS1, run `dir S:\Exchsrvr\MDBDATA` to find the large file.
      - Run `move S:\Exchsrvr\MDBDATA\Backup.bkf \\DC1\Archive`
      - In Exchange System Manager, right-click Mailbox Store (EVS1) and select “Mount Store”.
    takeaway: >-
      A dismounted store does not cause a failover, and the full disk would move with the group. Monitor free
      space, and never save backups on a database drive.
    question: All resources are online. Are all stores mounted?
  worn-data-drive:
    fix:
      - Replace the drive in bay 4 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A drive that predicts its failure is not an emergency. Restore service first, and replace the drive
      while its mirror is healthy.
    question: What do the LEDs on the front of the array show?
  worn-quorum-drive:
    fix:
      - Replace the drive in bay 2 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A drive that predicts its failure is not an emergency. Restore service first, and replace the drive
      while its mirror is healthy.
    question: What do the LEDs on the front of the array show?
  failed-hot-spare:
    fix:
      - Replace the drive in bay 7 of ARRAY1 with the one from the spares cart.
    takeaway: >-
      A failed hot spare degrades no RAID set, but the next failed drive would have to wait for someone to
      replace it.
    question: What do the LEDs on the front of the array show?
tickets:
  false-alarm:
    from: Tom, your colleague
    says: >-
      Monitoring says that the MTA is stopped on one node. Should we restart both nodes before it affects
      anyone?
  service-alarm:
    from: Tom, your colleague
    says: >-
      Monitoring says that the MTA is stopped on one node. Should we restart both nodes before it affects
      anyone?
  disabled-service:
    from: Change log
    says: Tom has applied the server hardening checklist to NODE2.
  firewall:
    from: Change log
    says: The security team has rolled out a new baseline. Tom will restart NODE2 afterward.
  quorum-move:
    from: Tom, your colleague
    says: >-
      I tried to move the Cluster Group, but it didn't work. The security team was logged on just before me.
  offloading:
    from: Jan Peters, Sales
    says: Outlook keeps losing its connection and then reconnecting. It's happening to my colleagues, too.
  memory:
    from: Petra Lang, Accounting
    says: Outlook is very slow today. Tom thinks that a failover would help.
  battery:
    from: Petra Lang, Accounting
    says: Outlook is very slow today. Tom thinks that a failover would help.
  mask:
    from: Change log
    says: The network team has finished expanding the server network.
  drive-full:
    from: Help desk
    says: Many users can't open their mailboxes. Is that still because of the failover test?
  test:
    from: Tom, your colleague
    says: >-
      I've started the monthly failover test, and now I'm off to a meeting. Can you check that EVS1 comes
      back?
  drive:
    from: Facilities
    says: >-
      I just walked past your rack and saw an amber light on one of the boxes. Is that normal?
tempting:
  deletes-correct-record: >-
    Deleting a correct record does not clear the caches on the clients. Until the name registers again,
    clients whose cache expires cannot find EVS1 at all.
  waits-for-caches: >-
    Waiting for the TTL does not help while DNS itself returns the wrong address. The 20 minutes start only
    after you correct the record.
  requires-dns: >-
    Requiring DNS registration does not give the cluster access to the record. The update is still refused, so
    the network name now fails on both nodes.
  restarts-both-nodes: >-
    Restarting both nodes turns a false alarm into an outage. Afterward, the MTA is still stopped on the
    passive node.
  changes-address: >-
    A different address does not help, because the old server also uses the name. After the repair, clients
    need up to 20 more minutes to find the new address.
  dismisses-alert: >-
    The alert looks like the usual false alarm, but the service is disabled. The group fails as soon as it has
    to run on NODE2.
  deletes-dns-record: >-
    Event 1078 refers to WINS, not DNS. After you delete the DNS record, the network name still fails.
  restarts-active-node: >-
    Restarting the only active node interrupts all users. The firewall then keeps that node out of the cluster
    instead.
  evicts-node: >-
    Evicting a node removes your redundancy but does not correct the mask. Only one field in each IP Address
    resource is wrong.
  stops-scanner: >-
    Stopping the scanner's service leaves its driver loaded. The next move of the Cluster Group stops the
    other node again, which interrupts EVS1 if it runs there.
  formats-disk: >-
    Formatting the disk erases intact databases. Writing back the old signature takes only a moment and keeps
    the data.
  updates-other-node: >-
    Installing the service pack on the other node makes both nodes drop connections, so a failover no longer
    helps.
  deletes-network-name: >-
    When you delete the Network Name resource, Cluster Administrator also deletes the System Attendant and all
    other Exchange resources.
  moves-without-restart: >-
    The passive node's memory is also fragmented. If you move EVS1 before you restart that node, a storage
    group does not mount.
  restarts-node: Both nodes use the same DNS server, so a restart only delays the repair.
  fails-over: Each failover interrupts all users, and Exchange is just as slow on the other node.
  moves-full-disk: >-
    The full disk moves with the group, so the store stays dismounted. The move also interrupts the users of
    the other stores.
lessons:
  - >-
    The same symptom can require a repair in one incident and patience in the next. Confirm the cause before
    you restart, move, or delete anything.
  - >-
    A cluster depends on DNS, WINS, Active Directory, the network, and its storage. A failover cannot repair
    anything that both nodes share.
