title: Configure client protocols
summary: >-
  Outlook works, but POP3 and inbound email do not. Make every protocol available, both before and after a
  failover.
briefing:
  - >-
    Situation: It is 8:00 AM on Tuesday. EVS1 went into production last night. Outlook works, but 30 field
    employees cannot retrieve their email over POP3. In addition, no external email has arrived since
    yesterday.
  - >-
    Task: Make all protocols available. Because one of the servers is unreliable, every protocol must also
    work after a failover, which can come minutes after you restore service. This requirement includes Outlook
    Web Access, which has 60 users. Yesterday, Outlook Web Access was configured to require SSL.
  - >-
    Advice: The Client access panel shows how many users of each client type can access their mailboxes.
    Minimize email delivery delays. While inbound email is delayed, a small amount of downtime is counted for
    every user. Downtime is counted at a reduced rate for users in cached mode, because they can still read a
    local copy of their mailbox.
  - >-
    Tools: You need Cluster Administrator, the Services console, and IIS Manager.
information:
  - label: Users
    value: 120 Outlook, 90 Outlook in cached mode, 60 Outlook Web Access, 30 POP3
objectives:
  ways:
    title: Restore client access and inbound email
    hints:
      - >-
        Review the resources in the EVS1 group. Which resource is offline, and which protocol has no
        resource?
      - >-
        For SMTP, bring the existing resource online. For POP3, you must create the resource manually. Because
        the POP3 service is disabled by default, you must also enable it on every node.
      - - In Cluster Administrator, bring SMTP Virtual Server Instance - (EVS1) online.
        - On both nodes, open Services and set the startup type of Microsoft Exchange POP3 to “Manual”.
        - >-
          In the EVS1 group, create a Microsoft Exchange POP3 Server Instance resource that depends on EVS1
          System Attendant. Bring the new resource online.
  survive:
    title: Fail over EVS1 after a server failure
    hints:
      - When the active node stops responding, EVS1 fails over automatically.
      - >-
        While you wait, verify that SSL is configured and the required services are enabled on the passive
        node.
      - - Select “Skip to the next alert”.
        - Wait for the group to come online on the other node.
  again:
    title: Keep all protocols available after failover
    hints:
      - >-
        Service settings and certificates are stored locally on each node. This local configuration does not
        fail over with the group.
      - >-
        On the node that now hosts EVS1, check the startup type of the Microsoft Exchange POP3 service.
        Then, in Exchange System Manager, open the properties of the HTTP virtual server. The “Access” tab
        shows which nodes have a certificate.
      - - >-
          On the active node, set the startup type of Microsoft Exchange POP3 to “Manual”, and then bring
          the POP3 resource online.
        - >-
          On the same node, open IIS Manager and the properties of a website. On the “Directory Security” tab,
          select “Server Certificate”.
lessons:
  - >-
    Exchange Server 2003 creates protocol resources only for SMTP and HTTP. If you need POP3 or IMAP4, you
    must add the resource manually.
  - >-
    If you need a service that Exchange Setup leaves disabled, enable it on every node. To test the
    configuration, move the group to each node in turn.
  - >-
    A certificate applies only to the website on the node where it is installed. If a virtual server
    requires SSL, install a certificate on every node.
  - >-
    An Exchange Virtual Server can be online and still be unavailable to some users. Test every protocol
    that your clients use.
