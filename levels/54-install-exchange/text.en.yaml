title: Install Exchange
summary: >-
  Create your first cluster resource, install Exchange on both nodes, and then move a group between them.
briefing:
  - >-
    Situation: The cluster is running on both nodes, but it does not host an application yet.
  - >-
    Concept: A resource is something that the cluster starts and monitors, such as a disk, an address, or a
    service. Resources that need each other form a group, which moves between nodes as a unit. Program files
    do not move, so every node needs its own copy of Exchange. Exchange Setup also requires one resource in
    advance: the Distributed Transaction Coordinator (MSDTC), a Windows service.
  - >-
    Task: Install Exchange on both nodes as specified in “Names and addresses”. For acceptance, the Cluster
    Group must come online on NODE1 in a planned move after the installation.
  - >-
    Advice: Create the MSDTC resource in Cluster Administrator, and then run Exchange Setup on one node at a
    time. If a colleague helps, check the result.
information:
  - label: MSDTC dependencies
    value: 'Cluster Name and Disk Q:'
objectives:
  msdtc:
    title: Create the MSDTC resource and bring it online
    hints:
      - MSDTC needs a network name and a disk. The Cluster Group has both.
      - A new resource stays offline until you bring it online.
      - - In Cluster Administrator, right-click Cluster Group and select “New” > “Resource”.
        - >-
          Create a Distributed Transaction Coordinator resource named MSDTC. Add Cluster Name and Disk Q as
          dependencies.
        - Bring the MSDTC resource online.
  first-node:
    title: Install Exchange on NODE1
    hints:
      - Setup is on the Exchange CD, which is listed in the Start menu.
      - Install the program files on the local drive, not on a shared disk.
      - - On NODE1, select “Start” > “Exchange CD” > “Setup”.
        - Accept the license agreement, keep the default components and path, and wait for Setup to finish.
  second-node:
    title: Install Exchange on NODE2
    why: >-
      NODE2 can take over the mail server only if it has the same program files in the same folder as NODE1.
    hints:
      - Switch to the screen of NODE2, and repeat what you did on NODE1.
      - Run Setup on one node at a time, with the same options.
      - - On NODE2, select “Start” > “Exchange CD” > “Setup”.
        - Accept the license agreement, keep the default components and path, and wait for Setup to finish.
    colleague:
      offer: A colleague can run Setup on NODE2 for you.
      check: >-
        Setup succeeded, but your colleague also changed the Cluster Group. In Cluster Administrator, check
        the possible owners and the “Advanced” tab of its resources.
      mistakes:
        one-owner:
          clue: NODE1 would not accept the Cluster Group.
          summary: >-
            Your colleague made NODE2 the only possible owner of Cluster IP Address, so that the group would
            not move during Setup, and did not undo that.
          fix:
            - In the properties of Cluster IP Address, select “Modify” and add NODE1 to the possible owners.
        no-restart:
          clue: One resource in the Cluster Group would stay down after a failure.
          summary: Your colleague set Cluster Name to “Do not restart” during Setup, and did not undo that.
          fix:
            - >-
              In the properties of Cluster Name, select “Restart” and “Affect the group” on the “Advanced”
              tab.
  test:
    title: Move the Cluster Group to NODE1
    why: >-
      So far, MSDTC has run only on NODE2. Moving its group proves that the new resource also starts on NODE1,
      before a real failure depends on it.
    hints:
      - A move takes a group offline on one node and brings it online on the other.
      - Only a deliberate move counts. If the group is on NODE1 after a failure, move it to NODE2 and back.
      - In Cluster Administrator, right-click Cluster Group and select “Move Group” > NODE1.
lessons:
  - >-
    A group moves as a unit, and its resources start in dependency order on the new node. For example, MSDTC
    waits for its network name and disk.
  - >-
    In a cluster, Setup copies the program files and registers the Exchange resource types. Users have no mail
    server until you create an Exchange Virtual Server in the next lab.
