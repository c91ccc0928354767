items:
  - id: 284-move-group-with-flagged-volume
    objective: 70-284.storage
    point: 284-dirty-volume
    cites: [H-7, H-3]
    handbook: dirty-volumes
    given: { nodes: [MBX1, MBX2], evs: [{ name: EVS1, owner: MBX1, users: 300 }] }
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 3h }
    goal:
      - within: { time: 10m, expect: { group: EVS1, state: Online, owner: MBX2 } }
    options:
      - id: before
        right: true
        do: [{ run: 'cluster res "Disk (EVS1)" /priv SkipChkdsk=1' }, { move: { group: EVS1, to: MBX2 } }]
      - id: after
        do:
          - move: { group: EVS1, to: MBX2 }
          - within: { time: 10m, expect: { running: chkdsk } }
          - run: 'cluster res "Disk (EVS1)" /priv SkipChkdsk=1'
      - id: timeout
        do: [{ set: { resource: Disk (EVS1), pendingTimeout: 1m } }, { move: { group: EVS1, to: MBX2 } }]
      - id: restart
        do: [{ set: { resource: Disk (EVS1), restart: false } }, { move: { group: EVS1, to: MBX2 } }]
    text:
      en:
        question: >-
          EVS1 runs on MBX1, which must be shut down this morning for an urgent repair. The shared volume of
          EVS1 also holds several million archived files, and its dirty bit is set. The last file system check
          took three hours. You have a current backup and have scheduled a check for tonight.

          You need to move EVS1 to MBX2 now. The interruption must not exceed 15 minutes. What should you do?
        options:
          before: Set the SkipChkdsk property to 1, and then move the group.
          after: Move the group, and set SkipChkdsk to 1 if Chkdsk runs.
          timeout: Set the disk resource's pending timeout to one minute, and then move the group.
          restart: Turn off restarts for the disk resource, and then move the group.
        why:
          before: The disk mounts without a check. Run Chkdsk tonight, and then set the property back to 0.
          after: The property is read when the disk starts to come online. It does not stop a running check.
          timeout: The disk keeps reporting progress during the check, so the pending timeout does not expire.
          restart: The restart policy applies after a failure. The check is part of bringing the disk online.
      de:
        question: >-
          EVS1 läuft auf MBX1, der heute Vormittag für eine dringende Reparatur heruntergefahren werden muss.
          Das gemeinsame Volume von EVS1 enthält zusätzlich mehrere Millionen Archivdateien, und sein Dirty Bit
          ist gesetzt. Die letzte Dateisystemprüfung dauerte drei Stunden. Eine aktuelle Sicherung liegt vor,
          und für heute Nacht ist eine Prüfung geplant.

          Sie müssen EVS1 jetzt auf MBX2 verschieben. Die Unterbrechung darf höchstens 15 Minuten dauern. Was
          tun Sie?
        options:
          before: Die private Eigenschaft SkipChkdsk auf 1 setzen, dann die Gruppe verschieben.
          after: Die Gruppe verschieben und SkipChkdsk auf 1 setzen, falls eine Prüfung beginnt.
          timeout: Das Zeitlimit der Datenträgerressource auf eine Minute setzen, dann die Gruppe verschieben.
          restart: Neustarts der Datenträgerressource abschalten, dann die Gruppe verschieben.
        why:
          before: Der Datenträger geht ungeprüft online. Führen Sie Chkdsk nachts aus, und setzen Sie den Wert wieder auf 0.
          after: Die Eigenschaft wird zu Beginn des Onlineschaltens gelesen. Eine laufende Prüfung beendet sie nicht.
          timeout: Der Datenträger meldet während der Prüfung Fortschritte, sodass das Zeitlimit nicht abläuft.
          restart: Die Neustartrichtlinie gilt erst nach einem Fehler. Die Prüfung gehört zum Onlineschalten.

  - id: 284-disk-pending-after-failover
    objective: 70-284.storage
    point: 284-dirty-volume
    cites: [H-3, H-10]
    handbook: dirty-volumes
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    steps:
      - fault: { kind: dirty, resource: Disk (EVS1), takes: 15m }
      - fault: { kind: power, node: NODE1 }
      - wait: 2m
      - powerOn: NODE1
      - wait: 9m
      - expect: { resource: Disk (EVS1), state: Online Pending, owner: NODE2 }
      - expect: { node: NODE1, state: Up }
    exhibit: { kind: events, node: NODE2, log: System, ids: [1066], last: 1 }
    goal:
      - expect: { group: EVS1, state: Online }
    options:
      - { id: leave, right: true, do: [{ wait: 10m }] }
      - { id: process, do: [{ stopCheck: NODE2 }, { wait: 10m }] }
      - { id: service, do: [{ stopService: NODE2 }, { wait: 10m }] }
      - { id: reboot, do: [{ reboot: NODE2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          NODE1 lost power, and EVS1 failed over to NODE2. Ten minutes later, NODE1 has rejoined the cluster,
          but the disk resource of EVS1 is still Online Pending, well past its pending timeout. The Exchange
          resources have not started. You find the event shown in the exhibit.

          You need to restore mailbox access as soon as possible without risking further damage to the file
          system. What should you do?
        exhibit: An entry in the System log on NODE2
        options:
          leave: Wait for the disk to finish coming online.
          process: End chkdsk.exe on NODE2 with Task Manager.
          service: Stop the Cluster service on NODE2 to force a failover to NODE1.
          reboot: Restart Windows on NODE2 to release the disk reservation.
        why:
          leave: Chkdsk is repairing the volume. The disk and its dependents come online when the check finishes.
          process: The volume stays dirty, so the check starts over. Interrupting a repair can also damage files.
          service: The dirty bit is stored on the volume, so NODE1 would run the entire check again.
          reboot: The reservation is not the problem. The restart interrupts the check, and NODE1 must repeat it.
      de:
        question: >-
          Nach einem Stromausfall an NODE1 hat NODE2 den virtuellen Server EVS1 übernommen. Zehn Minuten später
          ist NODE1 wieder im Cluster, doch das Onlineschalten des Datenträgers von EVS1 steht trotz
          überschrittenem Zeitlimit noch aus. Die Exchange-Ressourcen sind nicht gestartet. Sie finden ein
          Ereignis (siehe Abbildung).

          Die Postfächer müssen so bald wie möglich wieder erreichbar sein, ohne dass Sie weitere Schäden am
          Dateisystem riskieren. Was tun Sie?
        exhibit: Ein Eintrag im Systemprotokoll von NODE2
        options:
          leave: Abwarten, bis der Datenträger online gegangen ist.
          process: Auf NODE2 chkdsk.exe beenden und den Datenträger neu starten lassen.
          service: Den Clusterdienst auf NODE2 beenden, damit NODE1 übernimmt.
          reboot: NODE2 neu starten, um die Reservierung aufzuheben.
        why:
          leave: Chkdsk repariert das Volume. Danach gehen der Datenträger und die abhängigen Ressourcen online.
          process: Das Dirty Bit bleibt gesetzt, und die Prüfung beginnt von vorn. Der Abbruch kann zudem Dateien beschädigen.
          service: Das Dirty Bit ist auf dem Volume gespeichert. NODE1 müsste die gesamte Prüfung wiederholen.
          reboot: An der Reservierung liegt es nicht. Der Neustart unterbricht die Prüfung, und NODE1 muss sie wiederholen.

  - id: 284-disk-fails-after-lun-mix-up
    objective: 70-284.storage
    point: 284-disk-identity
    cites: [H-31, H-30, R-27]
    handbook: disk-signatures
    given: { nodes: [EXCH1, EXCH2], evs: [{ name: EVS1, owner: EXCH1, users: 300 }] }
    steps:
      - fault: { kind: signature, resource: Disk (EVS1) }
      - move: { group: EVS1, to: EXCH2 }
      - wait: 30m
      - expect: { resource: Disk (EVS1), state: Failed }
    exhibit: { kind: events, node: EXCH2, log: System, ids: [1034], last: 1 }
    goal:
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
    options:
      - { id: dumpcfg, right: true, do: [{ disks: { do: writeSignature, node: EXCH1, disk: 2 } }] }
      - id: recreate
        do:
          - offline: { group: EVS1 }
          - wait: 2m
          - delete: { resource: Disk (EVS1) }
          - create: { group: EVS1, resource: { name: Disk (EVS1), type: Physical Disk, disk: E } }
      - id: letter
        do: [{ disks: { do: letter, node: EXCH1, disk: 2, letter: E } }]
      - { id: restart, do: [{ reboot: EXCH1 }, { wait: 10m }, { reboot: EXCH2 }, { wait: 10m }] }
    text:
      en:
        question: >-
          Last week, a storage administrator accidentally presented the LUN of EVS1 to a server outside the
          cluster. That mistake has been corrected. Today, you move EVS1, and its disk resource fails on both
          nodes with the event shown in the exhibit. Disk Management lists the LUN with a healthy NTFS
          partition.

          You need to bring EVS1 online without restoring a backup or re-creating any Exchange resources. What
          should you do first?
        exhibit: An entry in the System log on EXCH2
        options:
          dumpcfg: Write the expected signature to the disk with Dumpcfg.
          recreate: Delete the failed disk resource, and create a new one.
          letter: Assign the volume's original drive letter in Disk Management.
          restart: Restart both nodes so that they detect the LUN.
        why:
          dumpcfg: The cluster identifies the disk by its signature. Restoring the signature leaves the data unchanged.
          recreate: >-
            You cannot delete the disk resource without also deleting the System Attendant and the other
            resources that depend on it.
          letter: The cluster looks for the disk by its signature, not by its drive letter.
          restart: The nodes already detect the LUN. Its signature is stored on the disk and survives a restart.
      de:
        question: >-
          Vorige Woche wurde die LUN von EVS1 versehentlich einem Server außerhalb des Clusters bereitgestellt.
          Das ist inzwischen korrigiert. Als Sie EVS1 heute verschieben, schlägt die Datenträgerressource auf
          beiden Knoten fehl (siehe Abbildung). Die Datenträgerverwaltung zeigt die LUN mit einer fehlerfreien
          NTFS-Partition.

          Sie müssen EVS1 online schalten, ohne eine Sicherung zurückzuspielen oder Exchange-Ressourcen neu zu
          erstellen. Was tun Sie zuerst?
        exhibit: Ein Eintrag im Systemprotokoll von EXCH2
        options:
          dumpcfg: Die erwartete Signatur mit Dumpcfg auf den Datenträger zurückschreiben.
          recreate: Die Datenträgerressource löschen und für die gleiche LUN neu erstellen.
          letter: Dem Volume in der Datenträgerverwaltung den bisherigen Laufwerkbuchstaben zuweisen.
          restart: Beide Knoten neu starten, damit sie die LUN wieder erkennen.
        why:
          dumpcfg: Der Cluster erkennt den Datenträger an der Signatur. Das Zurückschreiben lässt die Daten unverändert.
          recreate: >-
            Die Datenträgerressource lässt sich nur zusammen mit der Systemaufsicht und allen weiteren
            abhängigen Ressourcen löschen.
          letter: Der Cluster sucht den Datenträger anhand der Signatur, nicht anhand des Laufwerkbuchstabens.
          restart: Die Knoten erkennen die LUN bereits. Die Signatur ist auf dem Datenträger gespeichert und übersteht den Neustart.

  - id: 284-empty-lun-after-raid-failure
    kind: sequence
    objective: 70-284.storage
    point: 284-disk-identity
    cites: [H-32, R-27, H-33]
    handbook: disk-signatures
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }] }
    steps:
      - offline: { group: EVS1 }
      - wait: 5m
      - array: { do: replace, disk: Disk (EVS1) }
      - disks: { do: initialise, node: NODE1, disk: 2 }
    goal:
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { resource: SA (EVS1), state: Online } }
    options:
      - { id: format, do: [{ disks: { do: format, node: NODE1, disk: 2, letter: E } }, { wait: 5m }] }
      - {
          id: create,
          do: [{ create: { group: EVS1, resource: { name: New disk, type: Physical Disk, disk: E } } }],
        }
      - { id: replace, do: [{ recoverDisk: { resource: Disk (EVS1), by: New disk } }] }
      - { id: delete, do: [{ delete: { resource: Disk (EVS1) } }] }
    text:
      en:
        question: >-
          A RAID failure destroyed the LUN that held drive E of EVS1. The storage team has provided an empty
          replacement, which you have initialized on NODE1. The EVS1 group is offline and still contains the
          original disk resource. You will restore the databases after the cluster configuration is repaired.

          You need to make EVS1 use the new LUN without re-creating any Exchange resources. In which order
          should you perform the actions?
        options:
          format: Create an NTFS partition with drive letter E.
          create: Add a Physical Disk resource to the group.
          replace: Run the Server Cluster Recovery Utility.
          delete: Delete the original Physical Disk resource.
        why:
          format: The LUN needs a volume before it can become a resource. The old letter keeps the Exchange paths valid.
          create: The utility requires an existing resource for the new disk.
          replace: The utility transfers the dependencies to the new resource. It does not recover any data.
          delete: Nothing depends on the old resource now. Deleting it earlier would also delete the Exchange resources.
      de:
        question: >-
          Ein RAID-Ausfall hat die LUN mit Laufwerk E von EVS1 zerstört. Das Speicherteam hat eine leere
          Ersatz-LUN bereitgestellt, die Sie auf NODE1 initialisiert haben. Die Gruppe EVS1 ist offline und
          enthält noch die bisherige Datenträgerressource. Die Datenbanken stellen Sie wieder her, sobald die
          Clusterkonfiguration repariert ist.

          EVS1 muss die neue LUN verwenden, ohne dass Sie Exchange-Ressourcen neu erstellen. In welcher
          Reihenfolge gehen Sie vor?
        options:
          format: Eine NTFS-Partition mit dem Buchstaben E erstellen.
          create: Der Gruppe eine Datenträgerressource hinzufügen.
          replace: Das Server Cluster Recovery Utility ausführen.
          delete: Die bisherige Datenträgerressource löschen.
        why:
          format: Ohne Volume kann die LUN keine Ressource werden. Mit dem alten Buchstaben bleiben die Exchange-Pfade gültig.
          create: Das Programm setzt eine Ressource für den neuen Datenträger voraus.
          replace: Das Programm überträgt die Abhängigkeiten auf die neue Ressource. Daten stellt es nicht wieder her.
          delete: Von der alten Ressource hängt nun nichts mehr ab. Vorher wären die Exchange-Ressourcen mitgelöscht worden.

  - id: 284-database-drive-needs-space
    kind: multiple
    combined: true
    objective: 70-284.storage
    cites: [H-21, H-20, L-31]
    handbook: extending-volumes
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1, users: 300 }], spareDisks: [new] }
    steps:
      - offline: { group: EVS1 }
      - wait: 5m
      - shutdown: NODE2
      - online: { resource: Disk (EVS1) }
      - wait: 5m
    goal:
      - expect: { volume: { resource: Disk (EVS1) }, size: { atLeast: 150GB } }
      - online: { group: EVS1 }
      - within: { time: 15m, expect: { store: { evs: EVS1 }, mounted: true, mail: all } }
    options:
      - { id: expand, right: true, do: [{ array: { do: grow, disk: Disk (EVS1), by: 80GB } }] }
      - { id: second, do: [{ disks: { do: initialise, node: NODE1, disk: 3 } }] }
      - { id: dynamic, do: [{ disks: { do: convert, node: NODE1, disk: 2, to: dynamic } }] }
      - { id: extend, right: true, do: [{ disks: { do: extend, node: NODE1, disk: 2 } }] }
      - id: cycle
        do:
          [
            { offline: { resource: Disk (EVS1) } },
            { wait: 1m },
            { online: { resource: Disk (EVS1) } },
            { wait: 1m },
          ]
    text:
      en:
        question: >-
          The databases of EVS1 will soon outgrow drive E, an NTFS volume that fills its LUN. The array has
          unused capacity. You have backed up the stores, shut down the passive node, and taken every resource
          of EVS1 offline except the disk.

          You need to add 80 GB to drive E without moving or restoring any files. Which two actions should you
          perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          expand: Increase the size of the existing LUN.
          second: Initialize a second LUN for a spanned volume.
          dynamic: Convert the disk to a dynamic disk.
          extend: Run the extend command in DiskPart.
          cycle: Restart the disk resource to apply the new size.
        why:
          expand: This adds unallocated space directly after the partition, where the volume can use it.
          second: A spanned volume requires dynamic disks, which the cluster does not support as shared disks.
          dynamic: Shared disks must remain basic disks. DiskPart can extend a volume on a basic disk.
          extend: DiskPart adds the adjacent space to the NTFS volume and preserves its files.
          cycle: Bringing a disk online does not resize its partition, so any added space remains unallocated.
      de:
        question: >-
          Für die Datenbanken von EVS1 wird Laufwerk E zu klein. Das NTFS-Volume belegt seine LUN
          vollständig, und das Speichersystem hat noch freie Kapazität. Sie haben die Speicher gesichert, den
          passiven Knoten heruntergefahren und alle Ressourcen von EVS1 bis auf den Datenträger offline
          geschaltet.

          Sie müssen Laufwerk E um 80 GB vergrößern, ohne Dateien zu verschieben oder wiederherzustellen. Welche
          zwei Schritte führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          expand: Der vorhandenen LUN mehr Kapazität zuweisen.
          second: Eine zweite LUN für ein übergreifendes Volume initialisieren.
          dynamic: Den Datenträger in einen dynamischen konvertieren.
          extend: In DiskPart den Befehl „extend“ für das Volume ausführen.
          cycle: Die Datenträgerressource neu starten.
        why:
          expand: So entsteht direkt hinter der Partition nicht zugeordneter Platz, den das Volume nutzen kann.
          second: Übergreifende Volumes setzen dynamische Datenträger voraus, die der Cluster nicht unterstützt.
          dynamic: Gemeinsame Datenträger müssen Basisdatenträger bleiben. DiskPart kann auch deren Volumes erweitern.
          extend: DiskPart fügt den angrenzenden Platz dem NTFS-Volume hinzu. Die Dateien bleiben erhalten.
          cycle: Das Onlineschalten ändert die Größe der Partition nicht. Zusätzlicher Platz bleibt ungenutzt.
