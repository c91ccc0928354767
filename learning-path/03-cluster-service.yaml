title: { en: The Cluster service, de: Der Clusterdienst }
summary:
  en: Prepare two servers and join them into a cluster that manages groups of resources.
  de: Bereiten Sie zwei Server vor und verbinden Sie sie zu einem Cluster, der Ressourcengruppen verwaltet.
track: exchange
labs: [52-prepare-the-nodes, 53-create-the-cluster]
handbook: [cluster-service, group, dependency, building]
practice: [group, cluster-group, resource, dependency, building, requirements-networks, requirements-storage]
given:
  nodes: [NODE1, NODE2]
  groups:
    - name: Files
      owner: NODE1
      resources:
        - { name: Disk, type: Physical Disk }
        - { name: Address, type: IP Address }
        - { name: Name, type: Network Name, dependsOn: [Address] }
        - { name: Share, type: File Share, dependsOn: [Disk, Name] }

introduction:
  - id: service
    title: { en: The role of the Cluster service, de: Die Aufgabe des Clusterdienstes }
    idea:
      en: >-
        The Cluster service runs on every node. It exchanges heartbeats with the other nodes, keeps a copy of
        the cluster configuration, and decides what runs where. It needs static IP addresses and a domain
        account to log on with. This cluster hosts a file server named Files.
      de: >-
        Auf jedem Knoten läuft der Clusterdienst. Er tauscht Taktsignale mit den anderen Knoten aus, hält eine
        Kopie der Clusterkonfiguration und entscheidet, was wo läuft. Dazu benötigt er statische IP-Adressen
        und ein Domänenkonto für die Anmeldung. Dieser Cluster hostet einen Dateiserver namens Files.
    picture: { subject: [clusterService], context: [heartbeats] }
    question:
      cites: [N-20, N-2]
      text:
        en: You stop the Cluster service on NODE1, but Windows keeps running. What happens to Files?
        de: Sie beenden den Clusterdienst auf NODE1, Windows läuft aber weiter. Was geschieht mit Files?
      steps: [{ stopService: NODE1 }, { wait: 2m }]
      options:
        - id: stays
          holds: [{ expect: { group: Files, owner: NODE1, state: Online } }]
          text: { en: It keeps running on NODE1., de: Files läuft auf NODE1 weiter. }
        - id: stops
          holds: [{ expect: { group: Files, stateNot: Online } }]
          text: { en: It stops on both nodes., de: Files läuft auf keinem Knoten mehr. }
        - id: moves
          right: true
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: It moves to NODE2., de: Files wechselt auf NODE2. }
      explanation:
        en: >-
          Without its Cluster service, a node counts as Down and cannot host anything, even though the server
          is running.
        de: Ohne Clusterdienst gilt ein Knoten als inaktiv und kann nichts hosten, auch wenn der Server läuft.

  - id: groups
    title: { en: Resources and groups, de: Ressourcen und Gruppen }
    idea:
      en: >-
        A resource is anything that the cluster starts, stops and monitors, such as a disk, an IP address or a
        name. The resources of one application form a group, which always runs on a single node. The cluster's
        own name and address are in the Cluster Group. You manage groups in Cluster Administrator, where
        online means started and offline means stopped.
      de: >-
        Eine Ressource ist alles, was der Cluster startet, beendet und überwacht, etwa ein Datenträger, eine
        IP-Adresse oder ein Name. Die Ressourcen einer Anwendung bilden eine Gruppe, die immer auf genau einem
        Knoten läuft. Name und Adresse des Clusters selbst gehören zur Gruppe „Cluster Group“. Gruppen
        verwalten Sie in der Clusterverwaltung. Dort bedeutet online gestartet und offline beendet.
    picture: { subject: [groups], context: [states] }
    question:
      cites: [G-8, G-22]
      stated: [quorumOwner]
      text:
        en: Both groups run on NODE1. You move the Files group to NODE2. What moves?
        de: >-
          Beide Gruppen laufen auf NODE1. Sie verschieben die Gruppe Files auf NODE2. Was wechselt den Knoten?
      steps: [{ move: { group: Files, to: NODE2 } }, { wait: 2m }]
      options:
        - id: share
          holds: [{ expect: { resource: Share, owner: NODE2 } }, { expect: { resource: Disk, owner: NODE1 } }]
          text:
            en: The file share, but not its disk
            de: Die Dateifreigabe, aber nicht ihr Datenträger
        - id: group
          right: true
          holds:
            - { expect: { group: Files, owner: NODE2, state: Online } }
            - { expect: { group: Cluster Group, owner: NODE1, state: Online } }
          text: { en: All resources in Files, de: Alle Ressourcen von Files }
        - id: all
          holds: [{ expect: { group: Cluster Group, owner: NODE2 } }]
          text: { en: Files and the Cluster Group, de: Files und die Cluster Group }
      explanation:
        en: >-
          A group moves as a whole and independently of other groups. Moving a group is also the usual way to
          test a new node.
        de: >-
          Eine Gruppe wechselt als Ganzes und unabhängig von anderen Gruppen. Mit dem Verschieben einer Gruppe
          testet man üblicherweise auch einen neuen Knoten.

  - id: dependencies
    title: { en: Dependencies, de: Abhängigkeiten }
    idea:
      en: >-
        In Files, the name depends on the IP address, and the share depends on the name and the disk. A
        resource can be online only while everything that it depends on is online. The tree in the picture
        therefore starts from the bottom up.
      de: >-
        In Files hängt der Name von der IP-Adresse ab, die Freigabe vom Namen und vom Datenträger. Eine
        Ressource kann nur online sein, solange alles online ist, wovon sie abhängt. Der Baum im Bild startet
        deshalb von unten nach oben.
    picture: { subject: [dependencies] }
    question:
      cites: [R-23, R-20]
      text:
        en: You take the IP address offline. Which other resources go offline?
        de: Sie schalten die IP-Adresse offline. Welche weiteren Ressourcen gehen offline?
      steps: [{ offline: { resource: Address } }, { wait: 1m }]
      options:
        - id: name
          holds:
            - { expect: { resource: Name, state: Offline } }
            - { expect: { resource: Share, state: Online } }
          text: { en: Only the name, de: Nur der Name }
        - id: dependents
          right: true
          holds:
            - { expect: { resource: Name, state: Offline } }
            - { expect: { resource: Share, state: Offline } }
            - { expect: { resource: Disk, state: Online } }
          text: { en: The name and the share, de: Der Name und die Freigabe }
        - id: all
          holds: [{ expect: { resource: Disk, state: Offline } }]
          text: { en: "The name, the share and the disk", de: "Der Name, die Freigabe und der Datenträger" }
      explanation:
        en: >-
          The name needs the address, and the share needs the name. The disk depends on nothing, so it stays
          online.
        de: >-
          Der Name benötigt die Adresse, und die Freigabe benötigt den Namen. Der Datenträger hängt von nichts
          ab und bleibt online.

  - id: one-owner
    title: { en: One owner for each shared disk, de: Ein Besitzer je gemeinsamem Datenträger }
    idea:
      en: >-
        Two servers that write to the same disk corrupt it, so the Cluster service reserves each shared disk
        for one node at a time. One small disk, the quorum disk, stores the cluster configuration. Until the
        cluster exists, nothing protects the disks. Therefore, turn off NODE2 before you format them, and
        leave it off until you have created the cluster on NODE1.
      de: >-
        Schreiben zwei Server auf denselben Datenträger, beschädigen sie ihn. Der Clusterdienst reserviert
        deshalb jeden gemeinsamen Datenträger für jeweils einen Knoten. Ein kleiner Datenträger, der
        Quorumdatenträger, speichert die Clusterkonfiguration. Solange es den Cluster nicht gibt, fehlt dieser
        Schutz. Schalten Sie NODE2 daher aus, bevor Sie die Datenträger formatieren, und lassen Sie ihn
        ausgeschaltet, bis Sie den Cluster auf NODE1 erstellt haben.
    before: [{ move: { group: Files, to: NODE2 } }, { wait: 2m }]
    picture: { subject: [diskOwners], context: [quorum] }

check:
  - id: disk-offline
    taughtBy: dependencies
    question:
      cites: [R-23]
      text:
        en: >-
          In Files, the share depends on the disk and the name, and the name depends on the IP address. You
          take the disk offline. Which other resources go offline?
        de: >-
          In Files hängt die Freigabe vom Datenträger und vom Namen ab, der Name von der IP-Adresse. Sie
          schalten den Datenträger offline. Welche weiteren Ressourcen gehen offline?
      steps: [{ offline: { resource: Disk } }, { wait: 1m }]
      options:
        - id: none
          holds: [{ expect: { resource: Share, state: Online } }]
          text: { en: None of the others, de: Keine weiteren }
        - id: share
          right: true
          holds:
            - { expect: { resource: Share, state: Offline } }
            - { expect: { resource: Name, state: Online } }
          text: { en: Only the share, de: Nur die Freigabe }
        - id: both
          holds: [{ expect: { resource: Name, state: Offline } }]
          text: { en: The share and the name, de: Die Freigabe und der Name }
      explanation:
        en: Only the share depends on the disk. The name and the address do not need it.
        de: Nur die Freigabe hängt vom Datenträger ab. Name und Adresse benötigen ihn nicht.

  - id: service-stopped
    taughtBy: service
    before: [{ stopService: NODE2 }, { wait: 1m }]
    question:
      cites: [N-2, P-20]
      text:
        en: >-
          Windows is running on NODE2, but you have stopped its Cluster service. Then NODE1 fails. What
          happens to Files?
        de: >-
          Auf NODE2 läuft Windows, Sie haben dort aber den Clusterdienst beendet. Dann fällt NODE1 aus. Was
          geschieht mit Files?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 3m }]
      options:
        - id: moves
          holds: [{ expect: { group: Files, owner: NODE2, state: Online } }]
          text: { en: It starts on NODE2 as usual., de: Files startet wie üblich auf NODE2. }
        - id: partly
          holds: [{ expect: { resource: Disk, owner: NODE2, state: Online } }]
          text: { en: Only its disk moves to NODE2., de: Nur der Datenträger wechselt auf NODE2. }
        - id: down
          right: true
          holds: [{ expect: { group: Files, stateNot: Online } }]
          text: { en: It does not start anywhere., de: Files startet auf keinem Knoten. }
      explanation:
        en: NODE2 counts as Down while its Cluster service is stopped, so no node can take over.
        de: >-
          Solange sein Clusterdienst beendet ist, gilt NODE2 als inaktiv. Es gibt also keinen Knoten, der
          übernehmen kann.

  - id: disk-owner
    taughtBy: one-owner
    question:
      cites: [L-41]
      text:
        en: >-
          Both nodes are cabled to the disk in Files. You move the group from NODE1 to NODE2. Which node can
          use the disk afterward?
        de: >-
          Beide Knoten sind mit dem Datenträger von Files verkabelt. Sie verschieben die Gruppe von NODE1 auf
          NODE2. Welcher Knoten kann den Datenträger danach verwenden?
      steps: [{ move: { group: Files, to: NODE2 } }, { wait: 2m }]
      options:
        - id: read
          holds:
            - { expect: { volume: { resource: Disk }, heldBy: [NODE1, NODE2] } }
          text:
            en: Both, but NODE1 can only read
            de: Beide, NODE1 aber nur lesend
        - id: second
          right: true
          holds: [{ expect: { volume: { resource: Disk }, heldBy: [NODE2] } }]
          text: { en: Only NODE2, de: Nur NODE2 }
        - id: both
          holds: [{ expect: { volume: { resource: Disk }, heldBy: [NODE1, NODE2] } }]
          text: { en: Both nodes, de: Beide Knoten }
      explanation:
        en: The disk moves with its group, and the Cluster service reserves it for the group's owner.
        de: >-
          Der Datenträger wechselt mit seiner Gruppe, und der Clusterdienst reserviert ihn für deren Besitzer.

today:
  same:
    en: >-
      The Cluster service, resources, groups and dependencies work as they do here. You can list them with the
      Get-ClusterGroup and Get-ClusterResource cmdlets.
    de: >-
      Clusterdienst, Ressourcen, Gruppen und Abhängigkeiten funktionieren wie hier. Sie können sie mit den
      Cmdlets Get-ClusterGroup und Get-ClusterResource auflisten.
  different:
    en: >-
      Failover Cluster Manager has replaced Cluster Administrator and calls a group a role. The Cluster
      service no longer needs its own account, and Cluster Shared Volumes let all nodes use a disk
      simultaneously.
    de: >-
      Der Failovercluster-Manager hat die Clusterverwaltung abgelöst und bezeichnet Gruppen als Rollen. Der
      Clusterdienst benötigt kein eigenes Konto mehr, und auf freigegebene Clustervolumes können alle Knoten
      gleichzeitig zugreifen.
