items:
  - id: 293-asr-floppy-lost
    objective: 70-293.plan-backups
    cites: [A-2, A-1]
    handbook: asr
    given: { nodes: [LAW1, LAW2] }
    steps:
      - backUp: { node: LAW1, kind: asr, media: Tape }
      - backUp: { node: LAW2, kind: asr, media: Tape }
      - wait: 30m
      - fault: { kind: systemDisk, node: LAW1 }
      - wait: 1m
      - replaceDisk: LAW1
    goal:
      - restore: LAW1
      - within: { time: 55m, expect: { node: LAW1, state: Up } }
    options:
      - { id: tape, right: true, do: [{ floppy: { node: LAW2, computer: LAW1, backup: 1 } }] }
      - { id: repair, do: [{ floppy: { node: LAW2, computer: LAW2, backup: 1 } }] }
      - id: wizard
        do: [{ backUp: { node: LAW2, kind: asr, media: Tape } }, { wait: 30m }, { floppy: LAW2 }]
      - { id: skip, do: [{ restore: LAW1 }] }
    text:
      en:
        question: >-
          A law firm runs a Windows Server 2003 cluster with the nodes LAW1 and LAW2. You have replaced the
          failed system disk in LAW1. The tape from its last Automated System Recovery (ASR) backup is
          readable, but nobody can find the ASR floppy disk. Both nodes have tape and floppy disk drives.

          You need to recover LAW1 from this backup without installing Windows manually. What should you do?
        options:
          tape: "On LAW2, restore Asr.sif and Asrpnp.sif from the tape to a floppy disk."
          repair: "On LAW2, copy Asr.sif and Asrpnp.sif from the local Repair folder to a floppy disk."
          wizard: "On LAW2, run the ASR Wizard, and copy the Repair folder to a floppy disk."
          skip: "On LAW1, press F2 in Setup and supply the tape instead of a floppy disk."
        why:
          tape: >-
            The backup contains both files in its Repair folder. Restoring them to the root of a blank disk
            re-creates the floppy disk for LAW1.
          repair: "Those files describe the disks and the backup of LAW2, not those of LAW1."
          wizard: "The wizard writes files for a new backup of LAW2, which do not match the tape."
          skip: "ASR reads the disk layout from the floppy disk before it can access the tape."
      de:
        question: >-
          Eine Kanzlei betreibt einen Windows Server 2003-Cluster mit den Knoten LAW1 und LAW2. Sie haben den
          defekten Systemdatenträger von LAW1 ersetzt. Das Band der letzten ASR-Sicherung ist lesbar, die
          ASR-Diskette ist jedoch unauffindbar. Beide Knoten haben Band- und Diskettenlaufwerke.

          Sie müssen LAW1 aus dieser Sicherung wiederherstellen, ohne Windows manuell zu installieren. Wie
          gehen Sie vor?
        options:
          tape: "Auf LAW2 Asr.sif und Asrpnp.sif vom Band auf einer Diskette wiederherstellen."
          repair: "Auf LAW2 Asr.sif und Asrpnp.sif aus dem lokalen Ordner Repair auf eine Diskette kopieren."
          wizard: "Auf LAW2 den ASR-Assistenten ausführen und den Ordner Repair auf eine Diskette kopieren."
          skip: "Auf LAW1 im Setup F2 drücken und statt der Diskette das Band einlegen."
        why:
          tape: >-
            Die Sicherung enthält beide Dateien im Ordner Repair. Im Stammverzeichnis einer leeren Diskette
            ergeben sie die ASR-Diskette für LAW1.
          repair: "Diese Dateien beschreiben die Datenträger und die Sicherung von LAW2, nicht die von LAW1."
          wizard: >-
            Der Assistent schreibt Dateien für eine neue Sicherung von LAW2, die nicht zum Band passen.
          skip: >-
            ASR liest die Datenträgerkonfiguration von der Diskette, bevor es auf das Band zugreifen kann.

  - id: 293-recovery-without-asr-set
    objective: 70-293.plan-backups
    point: system-state-restore
    cites: [A-153, A-150, A-151]
    handbook: backup
    given:
      nodes: [FILE1, FILE2]
      groups: [{ name: Files, owner: FILE1, resources: [{ name: Home, type: File Share }] }]
    steps:
      - backUp: { node: FILE2, kind: systemState, media: Tape }
      - wait: 10m
      - fault: { kind: systemDisk, node: FILE2 }
      - wait: 1m
      - replaceDisk: FILE2
    goal:
      - expect: { node: FILE2, state: Up }
      - move: { group: Files, to: FILE2 }
      - within: { time: 1m, expect: { group: Files, owner: FILE2, state: Online } }
    options:
      - id: state
        right: true
        do:
          - reinstall: FILE2
          - wait: 50m
          - restoreState: { node: FILE2, backup: 1 }
          - wait: 10m
          - reboot: FILE2
          - wait: 6m
      - { id: asr, do: [{ restore: FILE2 }, { wait: 55m }] }
      - { id: add, do: [{ reinstall: FILE2 }, { wait: 50m }, { add: FILE2 }, { wait: 10m }] }
      - { id: start, do: [{ reinstall: FILE2 }, { wait: 50m }, { startService: FILE2 }, { wait: 5m }] }
    text:
      en:
        question: >-
          You have replaced the failed system disk in FILE2, the passive node of a school district's file
          server cluster. The only backup of FILE2 is last night's System State backup, which is on tape. The
          node ran no software other than Windows Server 2003.

          You need to make FILE2 available for failover again without evicting it from the cluster. What
          should you do?
        options:
          state: "Install Windows, restore the System State data, and restart."
          asr: "Press F2 in Windows Setup, and restore the backup with ASR."
          add: "Install Windows as FILE2, and run the Add Nodes Wizard."
          start: "Install Windows as FILE2, and start the Cluster service."
        why:
          state: >-
            You can restore the System State only from a running copy of Windows. It contains the node's
            identity and cluster settings, so FILE2 rejoins after the restart.
          asr: >-
            Automated System Recovery (ASR) requires an ASR backup and its floppy disk. It cannot use an
            ordinary System State backup.
          add: >-
            The cluster still lists FILE2 as a member. You would have to evict it before you could add it
            again.
          start: "A new installation has no cluster configuration, even if it uses the same computer name."
      de:
        question: >-
          Im Dateiservercluster eines Schulträgers haben Sie den defekten Systemdatenträger des passiven
          Knotens FILE2 ersetzt. Von FILE2 gibt es nur die Systemstatussicherung der letzten Nacht auf Band.
          Außer Windows Server 2003 war auf dem Knoten keine Software installiert.

          FILE2 muss wieder für ein Failover bereitstehen, ohne dass Sie den Knoten aus dem Cluster entfernen.
          Wie gehen Sie vor?
        options:
          state: "Windows installieren, den Systemstatus wiederherstellen und neu starten."
          asr: "Im Windows-Setup F2 drücken und die Sicherung mit ASR wiederherstellen."
          add: >-
            Windows unter dem Namen FILE2 installieren und den Assistenten zum Hinzufügen von Knoten
            ausführen.
          start: "Windows unter dem Namen FILE2 installieren und den Clusterdienst starten."
        why:
          state: >-
            Der Systemstatus lässt sich nur unter einem laufenden Windows wiederherstellen. Er enthält
            Identität und Clustereinstellungen des Knotens, sodass FILE2 nach dem Neustart beitritt.
          asr: >-
            Die automatische Systemwiederherstellung (ASR) benötigt eine ASR-Sicherung samt Diskette. Eine
            gewöhnliche Systemstatussicherung genügt nicht.
          add: >-
            Der Cluster führt FILE2 noch als Mitglied. Sie müssten den Knoten entfernen, bevor Sie ihn neu
            hinzufügen können.
          start: >-
            Einer Neuinstallation fehlt die Clusterkonfiguration, auch wenn sie denselben Computernamen
            verwendet.

  - id: 293-restore-during-business-hours
    kind: multiple
    combined: true
    objective: 70-293.plan-backups
    point: failback-prerequisites
    cites: [P-26, P-25, A-150]
    handbook: failback
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Archive, owner: NODE1, preferredOwners: [NODE1], resources: [{ name: Archiver }] }
        - name: Billing
          owner: NODE1
          preferredOwners: [NODE1]
          failback: immediate
          resources: [{ name: Invoices }]
        - name: Intranet
          owner: NODE2
          preferredOwners: [NODE2]
          failback: immediate
          resources: [{ name: Portal }]
        - name: Orders
          owner: NODE1
          preferredOwners: [NODE1]
          failback: immediate
          resources: [{ name: Entry }]
        - { name: Reports, owner: NODE1, failback: immediate, resources: [{ name: Reporter }] }
    steps:
      - backUp: { node: NODE1, kind: asr, media: Tape }
      - wait: 30m
      - floppy: NODE1
      - fault: { kind: systemDisk, node: NODE1 }
      - wait: 2m
    exhibit: { kind: command, node: NODE2, run: ["cluster group /prop:AutoFailbackType"] }
    goal:
      - replaceDisk: NODE1
      - restore: NODE1
      - within: { time: 55m, expect: { node: NODE1, state: Up } }
      - wait: 5m
      - expect: { group: Archive, owner: NODE2 }
      - expect: { group: Billing, owner: NODE2 }
      - expect: { group: Intranet, owner: NODE2 }
      - expect: { group: Orders, owner: NODE2 }
      - expect: { group: Reports, owner: NODE2 }
    options:
      - { id: archive, do: [{ set: { group: Archive, failback: prevent } }] }
      - { id: billing, right: true, do: [{ set: { group: Billing, failback: prevent } }] }
      - { id: intranet, do: [{ set: { group: Intranet, failback: prevent } }] }
      - { id: orders, right: true, do: [{ set: { group: Orders, failback: prevent } }] }
      - { id: reports, do: [{ set: { group: Reports, failback: prevent } }] }
    text:
      en:
        question: >-
          You are about to restore NODE1 with Automated System Recovery. All groups are running on NODE2.
          Archive, Billing and Orders have NODE1 as their preferred owner, Intranet has NODE2, and Reports has
          none. No failback windows are defined. The exhibit shows the failback settings.

          You need to ensure that no group moves to NODE1 before you have checked the restored node. You must
          change as few groups as possible. For which two groups should you select Prevent failback? (Choose
          two.)
        exhibit: "The AutoFailbackType property of each group"
        options:
          archive: "Archive"
          billing: "Billing"
          intranet: "Intranet"
          orders: "Orders"
          reports: "Reports"
        why:
          archive: "Its AutoFailbackType is 0, so failback is already prevented."
          billing: >-
            It allows failback and prefers NODE1, so it would move as soon as the restored node joins.
          intranet: "It allows failback, but it is already running on its preferred owner."
          orders: >-
            Its AutoFailbackType is 1 and it prefers NODE1, which rejoins automatically after the restore.
          reports: "A group that has no preferred owner does not fail back, even if failback is allowed."
      de:
        question: >-
          Sie wollen NODE1 mit ASR wiederherstellen. Alle Gruppen laufen auf NODE2. Bevorzugter Besitzer von
          Archive, Billing und Orders ist NODE1. Bei Intranet ist es NODE2, und Reports hat keinen bevorzugten
          Besitzer. Failbackzeitfenster sind nicht festgelegt. Die Abbildung zeigt die Failbackeinstellungen.

          Keine Gruppe darf zu NODE1 wechseln, bevor Sie den Knoten geprüft haben. Sie sollen möglichst wenige
          Gruppen ändern. Für welche zwei Gruppen wählen Sie „Failback nicht zulassen“? (Wählen Sie zwei
          Antworten.)
        exhibit: "Die Eigenschaft AutoFailbackType aller Gruppen"
        options:
          archive: "Archive"
          billing: "Billing"
          intranet: "Intranet"
          orders: "Orders"
          reports: "Reports"
        why:
          archive: "AutoFailbackType ist 0; ein Failback ist also bereits ausgeschlossen."
          billing: >-
            Die Gruppe lässt ein Failback zu und bevorzugt NODE1. Sie würde sofort nach dessen Beitritt
            wechseln.
          intranet: "Die Gruppe lässt ein Failback zu, läuft aber schon auf ihrem bevorzugten Besitzer."
          orders: >-
            AutoFailbackType ist 1, und der bevorzugte Besitzer NODE1 tritt nach der Wiederherstellung
            automatisch bei.
          reports: "Ohne bevorzugten Besitzer findet kein Failback statt, auch wenn es zugelassen ist."

  - id: 293-both-system-disks-lost
    objective: 70-293.plan-backups
    point: 293-restore-keeps-configuration
    cites: [A-13, N-17]
    handbook: asr
    given: { nodes: [PLANT1, PLANT2] }
    steps:
      - backUp: { node: PLANT1, kind: asr, media: Tape }
      - wait: 30m
      - floppy: PLANT1
      - create: { group: { name: Shipping, owner: PLANT1, resources: [{ name: Labels }] } }
      - online: { group: Shipping }
      - wait: 1m
      - fault: { kind: systemDisk, node: PLANT1 }
      - fault: { kind: systemDisk, node: PLANT2 }
      - wait: 1m
      - replaceDisk: PLANT1
    goal:
      - within: { time: 10m, expect: { quorum: {}, owner: PLANT1, held: true } }
      - within: { time: 5m, expect: { group: Shipping, state: Online } }
    options:
      - { id: normal, right: true, do: [{ restore: PLANT1 }, { wait: 55m }] }
      - id: fix
        do:
          - restore: PLANT1
          - wait: 55m
          - stopService: PLANT1
          - wait: 1m
          - startService: { node: PLANT1, switches: /fixquorum }
      - id: create
        do:
          - restore: PLANT1
          - wait: 55m
          - stopService: PLANT1
          - wait: 1m
          - run: { line: cluster node PLANT1 /forcecleanup, on: PLANT1 }
          - run:
              line: "cluster PLANT /create /ipaddr:10.1.0.99 /user:svc-cluster /pass:Heart-8eat"
              on: PLANT1
      - id: install
        do: [{ reinstall: PLANT1 }, { wait: 50m }, { startService: { node: PLANT1, switches: /fixquorum } }]
    text:
      en:
        question: >-
          A power surge destroys the system disks in both nodes of a factory's Windows Server 2003 cluster.
          The shared disks, including the quorum disk, are intact. You install a new disk in PLANT1. The
          node's Automated System Recovery (ASR) backup set is two weeks old, and you created the Shipping
          group last week.

          You need to return the cluster to normal operation on PLANT1. The Shipping group must be preserved.
          What should you do?
        options:
          normal: "Restore PLANT1 with ASR, and let the Cluster service start normally."
          fix: "Restore PLANT1 with ASR, and start the Cluster service with /fixquorum."
          create: >-
            Restore PLANT1 with ASR, run cluster node /forcecleanup, and create a cluster on the existing quorum disk.
          install: "Install Windows on PLANT1, and start the Cluster service with /fixquorum."
        why:
          normal: >-
            The node forms the cluster and updates its outdated database from the quorum disk, which includes
            Shipping.
          fix: >-
            This switch bypasses the quorum disk, which holds the only current configuration, and leaves the
            groups offline.
          create: "A new cluster starts with an empty configuration, so you would have to re-create Shipping."
          install: >-
            A new installation is not a cluster member and cannot adopt the configuration on the quorum disk.
      de:
        question: >-
          Eine Überspannung zerstört die Systemdatenträger beider Knoten im Windows Server 2003-Cluster eines
          Werks. Die gemeinsamen Datenträger samt Quorum sind intakt. Sie bauen in PLANT1 einen neuen
          Datenträger ein. Der ASR-Sicherungssatz dieses Knotens ist zwei Wochen alt; die Gruppe Shipping
          haben Sie erst vorige Woche erstellt.

          Sie müssen auf PLANT1 den Normalbetrieb wiederherstellen. Die Gruppe Shipping muss erhalten bleiben.
          Wie gehen Sie vor?
        options:
          normal: "PLANT1 mit ASR wiederherstellen und den Clusterdienst normal starten."
          fix: "PLANT1 mit ASR wiederherstellen und den Clusterdienst mit /fixquorum starten."
          create: >-
            PLANT1 mit ASR wiederherstellen, cluster node /forcecleanup ausführen und mit dem vorhandenen
            Quorumdatenträger einen Cluster erstellen.
          install: "Windows auf PLANT1 installieren und den Clusterdienst mit /fixquorum starten."
        why:
          normal: >-
            Der Knoten bildet den Cluster und aktualisiert seine alte Datenbank vom Quorumdatenträger, auf dem
            Shipping verzeichnet ist.
          fix: >-
            Der Schalter umgeht den Quorumdatenträger mit der einzigen aktuellen Konfiguration und lässt die
            Gruppen offline.
          create: >-
            Ein neuer Cluster beginnt mit einer leeren Konfiguration. Sie müssten Shipping neu anlegen.
          install: >-
            Eine Neuinstallation ist kein Clustermitglied und kann die Konfiguration auf dem Quorumdatenträger
            nicht übernehmen.

  - id: 293-restored-node-stays-out
    objective: 70-293.plan-backups
    point: 293-evict-before-restore
    cites: [N-32a, N-28]
    handbook: asr
    given: { nodes: [WEB1, WEB2, WEB3] }
    steps:
      - backUp: { node: WEB3, kind: asr, media: Tape }
      - wait: 30m
      - floppy: WEB3
      - backUp: { node: WEB3, kind: systemState, media: Tape }
      - wait: 10m
      - fault: { kind: systemDisk, node: WEB3 }
      - wait: 1m
      - evict: WEB3
      - replaceDisk: WEB3
      - restore: WEB3
      - wait: 1h
    exhibit: { kind: command, node: WEB1, run: [cluster node] }
    goal:
      - always: { for: 10m, expect: { node: WEB1, state: Up } }
      - expect: { node: WEB3, state: Up }
    options:
      - { id: add, right: true, do: [{ add: WEB3 }] }
      - { id: start, do: [{ run: { line: cluster node WEB3 /start, on: WEB1 } }] }
      - { id: reset, do: [{ startService: { node: WEB3, switches: /resetquorumlog } }] }
      - { id: state, do: [{ restoreState: { node: WEB3, backup: 2 } }, { wait: 10m }, { reboot: WEB3 }] }
    text:
      en:
        question: >-
          The system disk in WEB3, one of three cluster nodes, failed on Friday. A colleague worked on the
          cluster over the weekend. On Monday, you restore WEB3 from its Automated System Recovery (ASR)
          backup set. Windows starts and you can log on to the domain, but the Cluster service does not run.
          You check the cluster from WEB1, as shown in the exhibit.

          You need to make WEB3 an active node without rolling back the cluster configuration. What should you
          do?
        exhibit: "Command output on WEB1"
        options:
          add: "Run the Add Nodes Wizard and select WEB3."
          start: "Run cluster node WEB3 /start on WEB1."
          reset: "Start the service on WEB3 with /resetquorumlog."
          state: "Restore Thursday's System State on WEB3 only."
        why:
          add: >-
            WEB3 is missing from the list instead of being Down, so it was evicted. Only adding it again
            restores its membership.
          start: >-
            This command starts the service on an existing member, and the cluster no longer lists WEB3.
          reset: "The quorum log is intact. Rebuilding it does not reverse an eviction."
          state: "This restores the node's own settings, but the running cluster still has no record of it."
      de:
        question: >-
          Am Freitag ist der Systemdatenträger von WEB3, einem von drei Clusterknoten, ausgefallen. Am
          Wochenende hat ein Kollege am Cluster gearbeitet. Am Montag stellen Sie WEB3 mit ASR wieder her.
          Windows startet, die Domänenanmeldung gelingt, doch der Clusterdienst läuft nicht. Sie prüfen den
          Cluster von WEB1 aus (siehe Abbildung).

          WEB3 muss wieder aktiver Knoten werden, ohne dass die Clusterkonfiguration zurückgesetzt wird. Wie
          gehen Sie vor?
        exhibit: "Befehlsausgabe auf WEB1"
        options:
          add: "Den Assistenten zum Hinzufügen von Knoten für WEB3 ausführen."
          start: "Auf WEB1 den Befehl cluster node WEB3 /start ausführen."
          reset: "Den Clusterdienst auf WEB3 mit /resetquorumlog starten."
          state: "Nur auf WEB3 den Systemstatus vom Donnerstag wiederherstellen."
        why:
          add: >-
            WEB3 wird nicht als inaktiv geführt, sondern fehlt in der Liste. Der Knoten wurde also entfernt
            und muss neu hinzugefügt werden.
          start: >-
            Der Befehl startet den Dienst auf einem vorhandenen Mitglied. Der Cluster kennt WEB3 aber nicht
            mehr.
          reset: "Das Quorumprotokoll ist intakt. Ein neues Protokoll macht das Entfernen nicht rückgängig."
          state: >-
            Der Knoten erhält seine eigenen Einstellungen zurück, bleibt dem laufenden Cluster aber unbekannt.

  - id: 293-passive-mail-node-disk-failure
    objective: 70-293.plan-backups
    point: 293-evict-before-restore
    cites: [A-150, A-1, A-151]
    handbook: asr
    given: { nodes: [MAIL1, MAIL2], evs: [{ name: EVS1, owner: MAIL1 }] }
    steps:
      - backUp: { node: MAIL2, kind: asr, media: Tape }
      - wait: 30m
      - floppy: MAIL2
      - backUp: { node: MAIL2, kind: systemState, media: Tape }
      - wait: 10m
      - fault: { kind: systemDisk, node: MAIL2 }
      - wait: 1m
      - replaceDisk: MAIL2
    goal:
      - expect: { node: MAIL2, state: Up, exchange: true }
      - move: { group: EVS1, to: MAIL2 }
      - within: { time: 10m, expect: { group: EVS1, owner: MAIL2, state: Online } }
    options:
      - { id: asr, right: true, do: [{ restore: MAIL2 }, { wait: 55m }] }
      - { id: evict, do: [{ evict: MAIL2 }, { restore: MAIL2 }, { wait: 55m }] }
      - id: state
        do:
          - reinstall: MAIL2
          - wait: 50m
          - restoreState: { node: MAIL2, backup: 2 }
          - wait: 10m
          - reboot: MAIL2
          - wait: 6m
      - id: install
        do:
          - reinstall: MAIL2
          - wait: 50m
          - startService: MAIL2
          - wait: 5m
    text:
      en:
        question: >-
          You have replaced the failed system disk in MAIL2, the passive node of an Exchange Server 2003
          cluster. Windows and the Exchange program files were on drive C. You have an Automated System
          Recovery (ASR) backup set from last week and a System State backup from last night. No software or
          passwords have changed since either backup.

          You need to make MAIL2 available for failover without running Exchange Setup or the Add Nodes
          Wizard. What should you do?
        options:
          asr: "Keep MAIL2 in the cluster, and restore its ASR backup set."
          evict: "Evict MAIL2 from the cluster, and restore its ASR backup set."
          state: "Install Windows, and restore last night's System State backup."
          install: >-
            Install Windows, and start the Cluster service to replicate the configuration from the active
            node.
        why:
          asr: >-
            ASR restores the system volume, including the Exchange program files. MAIL2 then rejoins and
            receives the current configuration.
          evict: "An evicted node cannot rejoin, even after a restore. You would have to add it again."
          state: "This backup is newer, but the System State does not contain the Exchange program files."
          install: >-
            A new installation has neither the cluster settings nor Exchange, so it cannot join, even if it
            uses the same name.
      de:
        question: >-
          Sie haben in MAIL2, dem passiven Knoten eines Exchange Server 2003-Clusters, den defekten
          Systemdatenträger ersetzt. Windows und die Exchange-Programmdateien lagen auf Laufwerk C. Es gibt
          einen ASR-Sicherungssatz der Vorwoche und eine Systemstatussicherung der letzten Nacht. Software und
          Kennwörter sind seitdem unverändert.

          MAIL2 muss wieder für ein Failover bereitstehen, ohne dass Sie das Exchange-Setup oder den
          Assistenten zum Hinzufügen von Knoten ausführen. Wie gehen Sie vor?
        options:
          asr: "MAIL2 im Cluster belassen und den ASR-Sicherungssatz wiederherstellen."
          evict: "MAIL2 aus dem Cluster entfernen und den ASR-Sicherungssatz wiederherstellen."
          state: "Windows installieren und die Systemstatussicherung der letzten Nacht wiederherstellen."
          install: >-
            Windows installieren und den Clusterdienst starten, um die Konfiguration vom aktiven Knoten zu
            replizieren.
        why:
          asr: >-
            ASR stellt das Systemvolume samt Exchange-Programmdateien wieder her. MAIL2 tritt danach bei und
            erhält die aktuelle Konfiguration.
          evict: >-
            Ein entfernter Knoten kann auch nach einer Wiederherstellung nicht beitreten. Sie müssten ihn neu
            hinzufügen.
          state: >-
            Diese Sicherung ist neuer, doch der Systemstatus enthält die Exchange-Programmdateien nicht.
          install: >-
            Einer Neuinstallation fehlen auch bei gleichem Namen die Clustereinstellungen und Exchange. Sie
            kann dem Cluster nicht beitreten.

  - id: 293-two-backups-damaged-log
    objective: 70-293.plan-backups
    point: 293-backup-service-running
    cites: [A-10, Q-48]
    handbook: backup
    given: { nodes: [NODE1, NODE2], quorum: { kind: disk, owner: NODE1 } }
    stated: [quorumOwner]
    steps:
      - backUp: { node: NODE1, kind: systemState, media: Tape }
      - backUp: { node: NODE2, kind: systemState, media: Tape }
      - wait: 10m
      - stopService: NODE2
      - stopService: NODE1
      - wait: 1m
      - backUp: { node: NODE1, kind: systemState, media: Tape }
      - backUp: { node: NODE2, kind: systemState, media: Tape }
      - wait: 10m
      - backUp: { node: NODE1, kind: asr, media: Tape }
      - wait: 30m
      - fault: { kind: quorumLogCorrupt }
    goal:
      - wait: 15m
      - startService: NODE1
      - within: { time: 2m, expect: { group: Cluster Group, state: Online } }
    options:
      - { id: friday, right: true, do: [{ restoreState: { node: NODE1, backup: 1 } }] }
      - { id: saturday, do: [{ restoreState: { node: NODE1, backup: 2 } }] }
      - { id: partner, do: [{ restoreState: { node: NODE2, backup: 2 } }] }
      - { id: asr, do: [{ restoreState: { node: NODE1, backup: 3 } }] }
    text:
      en:
        question: >-
          You stopped the Cluster service on NODE1 and NODE2 early on Saturday for a storage upgrade. Until
          then, NODE1 owned the quorum. The scheduled backups kept running all weekend. On Monday, the service
          fails to start because the quorum log is corrupted.

          Company policy requires you to restore the quorum data from a backup instead of resetting the log.
          You need to recover the quorum with the least loss of configuration changes. Which backup should you
          restore?
        options:
          friday: "Friday night's System State backup of NODE1"
          saturday: "Saturday night's System State backup of NODE1"
          partner: "Saturday night's System State backup of NODE2"
          asr: "Sunday night's ASR backup of NODE1"
        why:
          friday: >-
            This is the last backup that was created while the Cluster service was running, so it includes the
            quorum data.
          saturday: "It is newer, but the service was stopped, so Backup could not save the quorum data."
          partner: "Any node can back up the quorum data, but only while its Cluster service is running."
          asr: >-
            ASR saves the quorum data as part of the System State, which lacks it while the service is
            stopped.
      de:
        question: >-
          Für eine Speicheraufrüstung haben Sie am Samstagmorgen den Clusterdienst auf NODE1 und NODE2
          beendet. Bis dahin besaß NODE1 das Quorum. Die geplanten Sicherungen liefen am Wochenende weiter. Am
          Montag startet der Dienst nicht, weil das Quorumprotokoll beschädigt ist.

          Laut Richtlinie müssen Sie die Quorumdaten wiederherstellen, statt das Protokoll zurückzusetzen.
          Dabei sollen möglichst wenige Konfigurationsänderungen verloren gehen. Welche Sicherung verwenden
          Sie?
        options:
          friday: "Die Systemstatussicherung von NODE1 vom Freitagabend"
          saturday: "Die Systemstatussicherung von NODE1 vom Samstagabend"
          partner: "Die Systemstatussicherung von NODE2 vom Samstagabend"
          asr: "Die ASR-Sicherung von NODE1 vom Sonntagabend"
        why:
          friday: >-
            Das ist die letzte Sicherung bei laufendem Clusterdienst. Sie enthält daher die Quorumdaten.
          saturday: >-
            Die Sicherung ist neuer, doch bei beendetem Dienst konnten die Quorumdaten nicht gesichert werden.
          partner: "Jeder Knoten kann die Quorumdaten sichern, aber nur bei laufendem Clusterdienst."
          asr: "ASR sichert die Quorumdaten als Teil des Systemstatus. Bei beendetem Dienst fehlen sie dort."

  - id: 293-script-damages-node-settings
    objective: 70-293.plan-backups
    point: system-state-restore
    cites: [A-151, A-152, A-150]
    handbook: backup
    given: { nodes: [ERP1, ERP2] }
    steps:
      - backUp: { node: ERP2, kind: asr, media: Tape }
      - wait: 30m
      - floppy: ERP2
      - run: { line: 'reg add HKLM\Software\Vendor\Erp /v Port /d 8080', on: ERP2 }
      - backUp: { node: ERP2, kind: systemState, media: Tape }
      - wait: 10m
      - stopService: ERP2
      - wait: 1m
      - run: { line: 'reg add HKLM\Software\Vendor\Erp /v Port /d 0 /f', on: ERP2 }
      - userRight: { node: ERP2, right: logOnAsService, account: svc-cluster, granted: false }
    goal:
      - within: { time: 10m, expect: { node: ERP2, state: Up } }
      - run: { line: 'reg query HKLM\Software\Vendor\Erp /v Port | find "8080"', on: ERP2 }
    options:
      - id: state
        right: true
        do: [{ restoreState: { node: ERP2, backup: 2 } }, { wait: 10m }, { reboot: ERP2 }, { wait: 5m }]
      - id: asr
        do:
          - { fault: { kind: systemDisk, node: ERP2 } }
          - { replaceDisk: ERP2 }
          - { restore: ERP2 }
          - { wait: 55m }
      - { id: evict, do: [{ evict: ERP2 }, { add: ERP2 }] }
      - id: right
        do:
          - userRight: { node: ERP2, right: logOnAsService, account: svc-cluster, granted: true }
          - reboot: ERP2
          - wait: 5m
    text:
      en:
        question: >-
          A faulty script ran on the passive node ERP2 this morning. It revoked a user right from the Cluster
          service account and overwrote an unknown number of node-specific registry values. Windows still
          starts, but the Cluster service does not. You have last night's System State backup and an Automated
          System Recovery (ASR) backup set from last year.

          You need to repair the damage and return ERP2 to the cluster. Your solution must preserve as much of
          the node's configuration as possible. What should you do?
        options:
          state: "Restore the System State backup, and restart."
          asr: "Start from the Windows CD, and restore the ASR backup set."
          evict: "Evict the node from the cluster, and then add it again."
          right: "Grant the missing user right, and restart so that the cluster replicates the registry."
        why:
          state: >-
            The System State contains last night's registry. Because Windows still starts, you can restore it
            directly.
          asr: >-
            ASR is a last resort. It would return the node to last year's state and discard all later
            settings.
          evict: "This rebuilds the node's cluster configuration, but not the other registry values."
          right: "A joining node receives the cluster database. The rest of its registry is not replicated."
      de:
        question: >-
          Auf dem passiven Knoten ERP2 lief heute früh ein fehlerhaftes Skript. Es hat dem Clusterdienstkonto
          ein Benutzerrecht entzogen und eine unbekannte Zahl knotenspezifischer Registrierungswerte
          überschrieben. Windows startet noch, der Clusterdienst nicht. Es gibt eine Systemstatussicherung der
          letzten Nacht und einen ASR-Sicherungssatz vom Vorjahr.

          Sie müssen die Schäden beheben und ERP2 wieder im Cluster in Betrieb nehmen. Dabei soll möglichst
          viel von der Konfiguration des Knotens erhalten bleiben. Wie gehen Sie vor?
        options:
          state: "Den Systemstatus wiederherstellen und neu starten."
          asr: "Von der Windows-CD starten und den ASR-Sicherungssatz wiederherstellen."
          evict: "Den Knoten aus dem Cluster entfernen und erneut hinzufügen."
          right: >-
            Das fehlende Benutzerrecht erteilen und neu starten, damit der Cluster die Registrierung
            repliziert.
        why:
          state: >-
            Der Systemstatus enthält die Registrierung der letzten Nacht. Da Windows startet, können Sie ihn
            direkt wiederherstellen.
          asr: >-
            ASR ist das letzte Mittel. Der Knoten fiele auf den Stand des Vorjahres zurück und verlöre alle
            späteren Einstellungen.
          evict: >-
            Das erneuert die Clusterkonfiguration des Knotens, nicht aber die übrigen Registrierungswerte.
          right: >-
            Beim Beitritt erhält der Knoten die Clusterdatenbank. Die übrige Registrierung wird nicht
            repliziert.
