title: Outlook fails after a failover test
summary: >-
  A routine failover test is followed by calls from users who cannot open Outlook. The cause and the correct
  response vary from run to run.
briefing:
  - >-
    Situation: It is 7:30 AM on Monday. At 7:15, your colleague Tom moved EVS1 to NODE2 for the
    monthly failover test. Now the help desk reports that users cannot open Outlook. Tom says: “The test has
    always worked, and I changed nothing else. Let's move the group back or restart the nodes.”
  - >-
    The change calendar lists recabling in the rack on Saturday and an account cleanup on Sunday. From 7:00 to
    8:00 this morning, other teams are rolling out security settings and installing server updates.
  - >-
    Task: Find the cause, and restore mailbox access for all 500 users. Leave the cluster fully redundant and
    in a supported configuration, with all EVS1 resources online. Finish by 10:30 AM.
information:
  - label: Only domain controller
    value: DC1, 10.1.0.10, also the DNS server and global catalog
  - label: Update schedule for DC1
    value: Automatic restart between 7:00 and 8:00, down for up to 15 minutes
  - label: Your account
    value: CORP\Administrator, a member of Domain Admins
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        Before you change anything, open Cluster Administrator. Is EVS1 online? If not, which resource failed
        first, and did it fail on both nodes? Then read the System and Application logs on NODE2.
      - >-
        A problem that affects both nodes usually lies in a service that they share, such as Active Directory.
        If the network name failed, check its computer object. If the System Attendant failed, read the
        MSExchangeDSAccess events and run `policytest`. If EVS1 is online, leave it running and check whether
        DC1 responds. If it does not, check its update schedule before you assume that it is hung.
      - - "{fixes:root}"
  resources:
    title: Bring all EVS1 resources online
    hints:
      - Users can open their mailboxes before mail flows again. Check the state of every resource in EVS1.
      - The SMTP resource can still be starting when the store is online. Wait while it is Online Pending.
      - - In Cluster Administrator, select the EVS1 group.
        - If a resource is offline or has failed, right-click the group and select “Bring Online”.
  supported:
    title: Leave EVS1 in a supported configuration
    hints:
      - >-
        A workaround can restore access without fixing the problem. Compare the parameters of EVS1 Network
        Name with the values under “Names and addresses”.
      - >-
        Exchange Server 2003 requires Kerberos authentication on the network name. If you disabled it, enable
        it again. You can change this setting only while the name is offline.
      - - In Cluster Administrator, right-click EVS1 Network Name and select “Take Offline”.
        - >-
          Open the properties of the resource. On the “Parameters” tab, select “Enable Kerberos
          Authentication”, and then select “OK”.
        - >-
          Right-click the EVS1 group and select “Bring Online”. If the name has no computer object, the
          Cluster service creates one.
  redundancy:
    title: Restore redundancy
    hints:
      - Someone also worked in the rack over the weekend. Check the “At risk” indicator.
      - >-
        Inspect the rear of the rack. Each node and the array need two power feeds. Each node also needs two
        storage paths and the private heartbeat connection.
      - - "{fixes:contributing}"
twists:
  deleted: >-
    A cleanup script had deleted the EVS1 computer object from Active Directory on Sunday night. The network
    name stayed online until the failover test, and then it failed on both nodes.
  disabled: >-
    The EVS1 computer object had been disabled on Sunday night during a review of inactive accounts. The
    network name stayed online until the failover test, and then it failed on both nodes.
  audit-right: >-
    Shortly before the test, a policy change on DC1 had revoked the Exchange servers' right to manage the
    auditing and security log. The System Attendant could not start on either node.
  controller: >-
    The failover test succeeded, but DC1 was then restarted to install updates. New logons failed because the
    domain has no other domain controller.
  node1-path: HBA2 on NODE1 was not connected to port B0 on ARRAY1.
  node2-path: HBA1 on NODE2 was not connected to port A1 on ARRAY1.
  node1-feed: NODE1 had only one power feed because PSU2 was not connected to UPS-A.
  node2-feed: NODE2 had only one power feed because PSU1 was not connected to PDU-A.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  heartbeat: The crossover cable for the private network was missing.
causes:
  deleted:
    fix:
      - >-
        At a command prompt on either node, run `adrestore -r EVS1` and confirm that you want to restore the
        object.
      - The restored account is disabled. In Active Directory Users and Computers, enable EVS1.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
      - >-
        If you cannot restore an object, disable Kerberos authentication while the name is offline or failed,
        and bring the name online. Then take it offline, enable Kerberos again, and bring the group online.
        The Cluster service creates a new object.
    takeaway: >-
      The Cluster service never changes the password of a virtual server's computer object, so cleanup scripts
      mistake the object for an unused one. Exclude these objects from every cleanup.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  disabled:
    fix:
      - >-
        In Active Directory Users and Computers, open the Computers container. Right-click EVS1 and select
        “Enable Account”.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      A network name checks its computer object only when it comes online. A disabled object can therefore go
      unnoticed until the next failover.
    question: Which resource failed first, and what does it need from outside the cluster to come online?
  audit-right:
    fix:
      - >-
        In Group Policy, open “User Rights Assignment” in the Default Domain Controllers Policy. Add Exchange
        Enterprise Servers to the Manage auditing and security log right. Alternatively, run DomainPrep again.
      - >-
        Wait five minutes for DC1 to apply the policy. At a command prompt, run `policytest` to verify the
        right.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      Exchange does not use a domain controller on which it lacks the Manage auditing and security log right.
      Run `policytest` after every change to the domain controllers' security policy.
    question: Which resource failed first, and what did Exchange log just before that on each node?
  controller:
    fix:
      - Leave EVS1 online. Do not move the group or restart a node.
      - Do not turn DC1 off and on during its update window. The restart would begin again.
      - >-
        Wait until DC1 responds to ping again. Within five minutes, Exchange reconnects automatically and
        logs event 2081.
    takeaway: >-
      A running virtual server can tolerate a short domain controller outage, but it cannot start during one.
      Add a second domain controller that is also a global catalog server.
    question: Which users are affected, and which server do they need that the other users do not?
  node1-path:
    fix: [Connect HBA2 on NODE1 to port B0 on ARRAY1.]
    question: How many paths does each node have to the shared disks?
  node2-path:
    fix: [Connect HBA1 on NODE2 to port A1 on ARRAY1.]
    question: How many paths does each node have to the shared disks?
  node1-feed:
    fix: [Connect PSU2 on NODE1 to a free outlet on UPS-A.]
    question: Would every device keep running if one power source failed?
  node2-feed:
    fix: [Connect PSU1 on NODE2 to a free outlet on PDU-A.]
    question: Would every device keep running if one power source failed?
  array-feed:
    fix: [Connect PSU2 on ARRAY1 to a free outlet on UPS-A.]
    question: Would every device keep running if one power source failed?
  heartbeat:
    fix: [Connect NIC2 on NODE1 to NIC2 on NODE2 with a crossover cable.]
    question: Over how many networks can the nodes exchange heartbeats?
tempting:
  leaves-kerberos-off: >-
    Disabling Kerberos brings the network name online, but clients must then use NTLM. Exchange Server 2003
    does not support this configuration, so it is only a temporary workaround.
  deletes-network-name: >-
    When you delete the network name to create it again, Cluster Administrator also deletes the System
    Attendant and every other Exchange resource that depends on it. The resource was not the problem.
  disables-kerberos: >-
    Disabling Kerberos does not help while the computer object still exists. A network name that has an object
    in Active Directory cannot come online without Kerberos.
  evicts-node: >-
    Evicting NODE2 does not help, because the policy affects every Exchange server in the domain. It also
    leaves the cluster without a failover target.
  moves-group-back: >-
    Moving EVS1 back disconnects the users who were still working. The System Attendant then cannot start on
    either node until DC1 is available.
  restarts-nodes: >-
    Restarting the nodes cannot fix a problem in Active Directory. It delays the repair, and if EVS1 is still
    running, it causes an outage for all users.
lessons:
  - >-
    Both nodes depend on the same Active Directory, so a failover cannot fix a directory problem. Often, the
    failover only exposes a change that was made earlier.
  - >-
    Check the first failed resource and its events before you move or restart anything. A virtual server that
    is still running might not be able to start again.
