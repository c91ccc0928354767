items:
  - id: 223-replacement-scsi-adapter
    kind: multiple
    combined: true
    objective: 70-223.prepare-hardware
    cites: [H-130, T-15]
    handbook: hardware
    given: { nodes: [NODE1, NODE2], storage: scsi }
    steps:
      - shutdown: NODE2
      - wait: 5m
      - shutdown: NODE1
      - wait: 5m
      - scsi: { of: NODE1, id: 7 }
      - scsi: { of: NODE2, id: 7, terminated: false }
    goal:
      - powerOn: NODE1
      - wait: 10m
      - powerOn: NODE2
      - wait: 10m
      - expect: { disk: "Disk Q:", seenBy: [NODE1, NODE2] }
    options:
      - { id: id, right: true, do: [{ scsi: { of: NODE2, id: 6 } }] }
      - { id: terminate, right: true, do: [{ scsi: { of: NODE2, terminated: true } }] }
      - id: array-id
        do: [{ fault: { kind: array } }, { scsi: { of: array, id: 6 } }, { heal: { kind: array } }]
      - { id: open, do: [{ scsi: { of: NODE1, terminated: false } }] }
      - id: array
        do:
          - fault: { kind: array }
          - scsi: { of: array, terminated: true }
          - heal: { kind: array }
    text:
      en:
        question: >-
          A two-node cluster has a shared SCSI bus with NODE1 at one end, NODE2 at the other, and the array in
          between. The array uses SCSI ID 0. The adapter in NODE1 uses ID 7, and that end is terminated. A
          replacement adapter in NODE2 uses ID 7, and that end is not terminated. Both nodes are off.

          You need to give both nodes access to the disks without recabling the bus. Which two actions should
          you perform? Each correct answer presents part of the solution. (Choose two.)
        options:
          id: Change the SCSI ID of the adapter in NODE2 to 6.
          terminate: Terminate the bus at NODE2.
          array-id: Change the SCSI ID of the storage array to 6.
          open: Remove the termination at NODE1.
          array: Terminate the bus at the array.
        why:
          id: Every device on the bus needs a unique ID, including the adapters.
          terminate: A SCSI bus must be terminated at both ends.
          array-id: The array already has a unique ID. The two adapters would still conflict with each other.
          open: The ends would match, but neither would be terminated.
          array: The array is in the middle of the bus. Only the two ends should be terminated.
      de:
        question: >-
          Am gemeinsamen SCSI-Bus eines Clusters bilden NODE1 und NODE2 die Enden; dazwischen ist das
          Speichersystem mit der SCSI-ID 0 angeschlossen. Der Adapter in NODE1 hat die ID 7, und dieses Ende
          ist terminiert. Ein Ersatzadapter in NODE2 hat die ID 7, und dieses Ende ist nicht terminiert. Beide
          Knoten sind ausgeschaltet.

          Beide Knoten sollen auf die Datenträger zugreifen können, ohne dass Sie den Bus neu verkabeln.
          Welche Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen Sie zwei
          Antworten.)
        options:
          id: Die SCSI-ID des Adapters in NODE2 in 6 ändern.
          terminate: Den Bus bei NODE2 terminieren.
          array-id: Die SCSI-ID des Speichersystems in 6 ändern.
          open: Die Terminierung bei NODE1 entfernen.
          array: Den Bus am Speichersystem terminieren.
        why:
          id: Jedes Gerät am Bus braucht eine eindeutige ID, auch die Adapter.
          terminate: Ein SCSI-Bus muss an beiden Enden terminiert sein.
          array-id: >-
            Das Speichersystem hat bereits eine eindeutige ID. Der Konflikt zwischen den Adaptern bliebe
            bestehen.
          open: Beide Enden wären dann gleich, aber keines wäre terminiert.
          array: Das Speichersystem liegt in der Mitte des Busses. Terminiert werden nur die beiden Enden.
  - id: 223-zone-for-third-node
    objective: 70-223.prepare-hardware
    point: zoning-and-masking
    cites: [H-140, H-131]
    handbook: hardware
    given: { nodes: [NODE1, NODE2], computers: [NODE3, BACKUP1] }
    steps:
      - zones: { mail: [NODE1, NODE2, array] }
    goal:
      - expect: { disk: "Disk Q:", seenBy: [NODE1, NODE2, NODE3] }
      - add: NODE3
      - within: { time: 20m, expect: { node: NODE3, state: Up } }
    options:
      - { id: join, right: true, do: [{ zones: { mail: [NODE1, NODE2, NODE3, array] } }] }
      - { id: nodes, do: [{ zones: { mail: [NODE1, NODE2, array], nodes: [NODE1, NODE2, NODE3] } }] }
      - id: restart
        do: [{ reboot: NODE3 }, { wait: 15m }]
      - { id: mask, do: [{ mask: { disk: "Disk Q:", nodes: [NODE1, NODE2, NODE3] } }] }
    text:
      en:
        question: >-
          An insurer's cluster uses a Fibre Channel fabric. The only zone contains NODE1, NODE2 and the
          storage array, which does not use LUN masking. The standalone server BACKUP1 is connected to the
          same fabric. You connect NODE3, but the Add Nodes Wizard cannot find the quorum disk on it.

          You need to add NODE3 to the cluster. BACKUP1 must not gain access to the cluster disks. What should
          you do?
        options:
          join: Add NODE3 to the existing zone.
          nodes: Create a second zone for the three nodes.
          restart: Restart NODE3 to rescan the fabric.
          mask: Set up LUN masking for the three nodes.
        why:
          join: NODE3 can then reach the array, and BACKUP1 remains outside the zone.
          nodes: Zone membership is not transitive. NODE3 must share a zone with the array itself.
          restart: >-
            A rescan finds only the devices that share a zone with NODE3, and NODE3 is not in any zone.
          mask: A LUN mask takes effect only for servers that can reach the array. Zoning still blocks NODE3.
      de:
        question: >-
          Der Cluster einer Versicherung verwendet eine Fibre-Channel-Fabric. Die einzige Zone enthält NODE1,
          NODE2 und das Speichersystem, das keine LUN-Maskierung verwendet. An derselben Fabric ist der
          eigenständige Server BACKUP1 angeschlossen. Sie schließen NODE3 an, doch der Assistent zum
          Hinzufügen von Knoten findet dort den Quorumdatenträger nicht.

          Sie müssen NODE3 zum Cluster hinzufügen. BACKUP1 darf keinen Zugriff auf die Clusterdatenträger
          erhalten. Wie gehen Sie vor?
        options:
          join: NODE3 in die vorhandene Zone aufnehmen.
          nodes: Eine zweite Zone für die drei Knoten erstellen.
          restart: NODE3 neu starten, um die Fabric neu einzulesen.
          mask: Eine LUN-Maskierung für die drei Knoten einrichten.
        why:
          join: NODE3 erreicht dann das Speichersystem, und BACKUP1 bleibt außerhalb der Zone.
          nodes: Zonen sind nicht transitiv. NODE3 muss mit dem Speichersystem selbst in einer Zone sein.
          restart: NODE3 findet nur Geräte, mit denen er eine Zone teilt. Bisher gehört er keiner Zone an.
          mask: >-
            Die LUN-Maskierung wirkt nur bei Servern, die das Speichersystem erreichen. Das Zoning sperrt
            NODE3 weiterhin aus.
  - id: 223-new-lun-fails-failover-test
    objective: 70-223.prepare-hardware
    point: zoning-and-masking
    cites: [H-140, L-55]
    handbook: requirements-storage
    given:
      nodes: [NODE1, NODE2]
      computers: [REPORT1]
      quorum: { kind: disk, owner: NODE1 }
      groups: [{ name: Archive, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - mask: { disk: "Disk Q:", nodes: [NODE1, NODE2] }
      - mask: { disk: "Disk E:", nodes: [NODE1] }
    exhibit: { kind: command, node: NODE2, run: ["echo list disk | diskpart"] }
    goal:
      - expect: { disk: "Disk E:", seenBy: [NODE1, NODE2] }
      - move: { group: Archive, to: NODE2 }
      - within: { time: 2m, expect: { group: Archive, owner: NODE2, state: Online } }
    options:
      - { id: both, right: true, do: [{ mask: { disk: "Disk E:", nodes: [NODE1, NODE2] } }] }
      - { id: everyone, do: [{ mask: { disk: "Disk E:" } }] }
      - { id: zone, do: [{ zones: { cluster: [NODE1, NODE2, array], reports: [REPORT1, array] } }] }
      - { id: restart, do: [{ reboot: NODE2 }, { wait: 15m }] }
    text:
      en:
        question: >-
          A two-node cluster shares a Fibre Channel array with the standalone server REPORT1. The cluster has
          a 1 GB quorum disk and a new 100 GB disk in the Archive group. NODE1 owns both. During a test, the
          new disk does not come online on NODE2. After a rescan, NODE2 lists the disks in the exhibit.

          You need to enable failover of the Archive group without exposing its data to REPORT1. What should
          you do?
        exhibit: Disks that NODE2 detects
        options:
          both: On the array, present the new LUN only to the two cluster nodes.
          everyone: On the array, turn off masking for the new disk.
          zone: On the switches, put NODE2 in a zone with the array.
          restart: Restart NODE2 so that it detects the new disk.
        why:
          both: NODE2 sees the quorum disk, so it can reach the array. Only the new LUN is hidden from it.
          everyone: NODE2 would see the disk, but so would REPORT1.
          zone: >-
            NODE2 already reaches the array. The quorum disk is listed as unreadable only because NODE1 has
            reserved it.
          restart: The rescan would have found the disk if the array presented it to NODE2.
      de:
        question: >-
          Ein Cluster mit zwei Knoten teilt sich ein Fibre-Channel-Speichersystem mit dem eigenständigen
          Server REPORT1. NODE1 besitzt den Quorumdatenträger (1 GB) und einen neuen Datenträger (100 GB) in
          der Gruppe Archive. Bei einem Test geht der neue Datenträger auf NODE2 nicht online. Sie lesen dort
          die Datenträger neu ein (siehe Abbildung).

          Sie müssen das Failover der Gruppe Archive ermöglichen, ohne dass REPORT1 Zugriff auf deren Daten
          erhält. Wie gehen Sie vor?
        exhibit: Von NODE2 erkannte Datenträger
        options:
          both: Die neue LUN im Speichersystem nur für die beiden Clusterknoten freigeben.
          everyone: Im Speichersystem die LUN-Maskierung für den neuen Datenträger abschalten.
          zone: Auf den Switches NODE2 und das Speichersystem in eine Zone aufnehmen.
          restart: NODE2 neu starten, damit er den neuen Datenträger erkennt.
        why:
          both: >-
            NODE2 sieht den Quorumdatenträger, erreicht also das Speichersystem. Nur die neue LUN ist für ihn
            ausgeblendet.
          everyone: NODE2 sähe den Datenträger, REPORT1 aber ebenfalls.
          zone: >-
            NODE2 erreicht das Speichersystem bereits. Der Quorumdatenträger ist nur deshalb nicht lesbar,
            weil NODE1 ihn reserviert hat.
          restart: >-
            Das erneute Einlesen hätte den Datenträger gefunden, wenn das Speichersystem ihn für NODE2
            freigäbe.
  - id: 223-san-acceptance-checklist
    kind: match
    objective: 70-223.prepare-hardware
    point: zoning-and-masking
    cites: [H-140, L-64]
    handbook: hardware
    given:
      nodes: [NODE1, NODE2]
      groups: [{ name: Data, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    options:
      - id: zone
        do: [{ zones: { cluster: [NODE1, array] } }]
        holds:
          [{ expect: { disk: "Disk Q:", seenBy: [NODE1] } }, { expect: { disk: "Disk E:", seenBy: [NODE1] } }]
      - id: mask
        do: [{ mask: { disk: "Disk E:", nodes: [NODE1] } }]
        holds:
          [
            { expect: { disk: "Disk Q:", seenBy: [NODE1, NODE2] } },
            { expect: { disk: "Disk E:", seenBy: [NODE1] } },
          ]
      - id: path
        do: [{ fault: { kind: path, node: NODE2 } }]
        holds:
          [
            { expect: { disk: "Disk Q:", seenBy: [NODE1, NODE2] } },
            { expect: { disk: "Disk E:", seenBy: [NODE1, NODE2] } },
          ]
      - id: array
        do: [{ zones: { cluster: [NODE1, NODE2] } }]
        holds: [{ expect: { disk: "Disk Q:", seenBy: [] } }, { expect: { disk: "Disk E:", seenBy: [] } }]
    text:
      en:
        question: >-
          You are preparing an acceptance checklist for new two-node clusters. Each node has two host bus
          adapters with multipath software and connects to the array through two Fibre Channel switches. Each
          cluster has a quorum disk and a data disk.

          You need to help installers identify storage errors without using the SAN management tools. Which
          observation should you match to each error?
        options:
          zone: NODE2 is missing from the zone on both switches.
          mask: One of the LUNs is not presented to NODE2.
          path: One of the two fiber cables on NODE2 is unplugged.
          array: The array is missing from the zone on both switches.
        partners:
          zone: One node does not detect any shared disks.
          mask: One node detects only one of the shared disks.
          path: Both nodes detect both shared disks.
          array: Neither node detects any shared disks.
        why:
          zone: Zoning controls access to the array as a whole, so NODE2 loses every LUN.
          mask: Masking applies to individual LUNs, so the other disk remains visible.
          path: The second path hides the error, so installers must check the paths separately.
          array: The nodes share a zone only with each other and cannot reach the storage.
      de:
        question: >-
          Sie erstellen eine Abnahmecheckliste für neue Cluster mit zwei Knoten. Jeder Knoten hat zwei
          Hostbusadapter mit Multipfadsoftware und ist über zwei Fibre-Channel-Switches mit dem Speichersystem
          verbunden. Jeder Cluster hat einen Quorum- und einen weiteren gemeinsamen Datenträger.

          Die Techniker müssen Speicherfehler ohne die SAN-Verwaltungsprogramme erkennen können. Welche
          Beobachtung ordnen Sie welchem Fehler zu?
        options:
          zone: NODE2 fehlt auf beiden Switches in der Zone.
          mask: Eine der LUNs ist nicht für NODE2 freigegeben.
          path: Ein Glasfaserkabel von NODE2 ist nicht eingesteckt.
          array: Das Speichersystem fehlt auf beiden Switches in der Zone.
        partners:
          zone: Ein Knoten erkennt keinen der Datenträger.
          mask: Ein Knoten erkennt nur einen der Datenträger.
          path: Beide Knoten erkennen beide Datenträger.
          array: Keiner der beiden Knoten erkennt die Datenträger.
        why:
          zone: Das Zoning regelt den Zugriff auf das gesamte Speichersystem; NODE2 verliert alle LUNs.
          mask: Die Maskierung gilt je LUN; der andere Datenträger bleibt sichtbar.
          path: Der zweite Pfad verdeckt den Fehler; die Pfade müssen daher gesondert geprüft werden.
          array: Die Knoten teilen die Zone nur miteinander und erreichen den Speicher nicht.
  - id: 223-iscsi-disks-gone-after-restart
    objective: 70-223.prepare-hardware
    point: 223-iscsi
    cites: [H-132, L-55]
    handbook: hardware
    given:
      nodes: [NODE1, NODE2]
      storage: iscsi
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - iscsi: { node: NODE2, do: forget }
      - reboot: NODE2
      - wait: 15m
    exhibit:
      kind: console
      node: NODE2
      console: iscsi-initiator
      open: [{ press: "consoles-windows:iscsi.targets" }]
    goal:
      - reboot: NODE2
      - wait: 15m
      - expect: { disk: "Disk E:", seenBy: [NODE1, NODE2] }
    options:
      - { id: persistent, right: true, do: [{ iscsi: { node: NODE2, do: logOn, persistent: true } }] }
      - id: once
        do:
          [
            { iscsi: { node: NODE2, do: logOn, persistent: false } },
            { stopService: NODE2 },
            { wait: 1m },
            { startService: NODE2 },
            { wait: 2m },
          ]
      - id: portal
        do: [{ iscsi: { node: NODE2, do: removePortal } }, { iscsi: { node: NODE2, do: addPortal } }]
      - id: mask
        do:
          [
            { mask: { disk: "Disk E:", nodes: [NODE1, NODE2] } },
            { mask: { disk: "Disk Q:", nodes: [NODE1, NODE2] } },
          ]
    text:
      en:
        question: >-
          A design agency's new file server cluster uses an iSCSI array. Failover worked during installation.
          Since NODE2 was restarted for the first time, it has not detected any shared disks. You open the
          iSCSI Initiator on NODE2, as shown in the exhibit.

          You need to restore access to the disks. Your solution must not require manual steps after future
          restarts. What should you do?
        exhibit: >-
          The Available Targets tab of the iSCSI Initiator on NODE2 lists one target. Its status is Inactive.
        options:
          persistent: Log on to the target, and make the connection persistent.
          once: Log on to the target, and restart the Cluster service.
          portal: Remove the target portal, and then add it again.
          mask: On the array, assign each LUN to the initiators of both nodes.
        why:
          persistent: With a persistent connection, Windows logs on to the target at every startup.
          once: The disks return, but an ordinary logon lasts only until the next restart.
          portal: >-
            The portal only discovers targets. The target is already listed, but the node is not logged on.
          mask: >-
            The LUNs were accessible before. The node cannot see any of them while its session is inactive.
      de:
        question: >-
          Der neue Dateiservercluster einer Werbeagentur verwendet ein iSCSI-Speichersystem. Bei der
          Installation funktionierte das Failover. Seit seinem ersten Neustart erkennt NODE2 keine gemeinsamen
          Datenträger mehr. Sie öffnen dort den iSCSI-Initiator (siehe Abbildung).

          Sie müssen den Zugriff auf die Datenträger wiederherstellen. Nach künftigen Neustarts dürfen keine
          manuellen Schritte nötig sein. Wie gehen Sie vor?
        exhibit: >-
          Die Registerkarte „Verfügbare Ziele“ des iSCSI-Initiators auf NODE2 zeigt ein Ziel mit dem Status
          „Inaktiv“.
        options:
          persistent: Am Ziel anmelden und die Verbindung als dauerhaft festlegen.
          once: Am Ziel anmelden und den Clusterdienst neu starten.
          portal: Das Zielportal entfernen und erneut hinzufügen.
          mask: Im Speichersystem jede LUN den Initiatoren beider Knoten zuweisen.
        why:
          persistent: Bei einer dauerhaften Verbindung meldet sich Windows bei jedem Start am Ziel an.
          once: >-
            Die Datenträger sind wieder da, aber eine einfache Anmeldung gilt nur bis zum nächsten Neustart.
          portal: >-
            Das Portal dient nur der Suche nach Zielen. Das Ziel ist bereits bekannt, der Knoten aber nicht
            angemeldet.
          mask: >-
            Die LUNs waren zuvor erreichbar. Solange die Sitzung inaktiv ist, sieht der Knoten keine davon.
  - id: 223-connect-node-to-iscsi-array
    kind: sequence
    objective: 70-223.prepare-hardware
    point: 223-iscsi
    cites: [H-132, L-55]
    handbook: building
    given:
      nodes: [NODE1]
      computers: [NODE2]
      storage: iscsi
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
    steps:
      - iscsi: { node: NODE2, do: forget }
      - iscsi: { node: NODE2, do: logOff }
      - iscsi: { node: NODE2, do: removePortal }
    goal:
      - within: { time: 2m, expect: { group: Files, owner: NODE2, state: Online } }
    options:
      - { id: portal, do: [{ iscsi: { node: NODE2, do: addPortal } }] }
      - { id: logon, do: [{ iscsi: { node: NODE2, do: logOn, persistent: true } }] }
      - { id: add, do: [{ add: NODE2 }, { wait: 15m }] }
      - { id: move, do: [{ move: { group: Files, to: NODE2 } }] }
    text:
      en:
        question: >-
          A single-node cluster at an architecture firm keeps its quorum and data on an iSCSI array. You have
          installed the iSCSI Initiator on NODE2 and connected the server to the storage network. The array
          already permits the initiator name of NODE2.

          You need to add NODE2 to the cluster and verify failover. Your solution must use the typical (full)
          configuration in the Add Nodes Wizard. In which order should you perform the actions?
        options:
          portal: Add the array's address as a target portal.
          logon: Log on to the target with a persistent connection.
          add: Run the Add Nodes Wizard for NODE2.
          move: Move the file server group to NODE2.
        why:
          portal: The initiator queries the portal to discover the target.
          logon: The disks become visible only after the logon.
          add: The wizard verifies that the new node can see the quorum disk.
          move: This confirms that the new node can bring the shared disk online.
      de:
        question: >-
          Der Einzelknotencluster eines Architekturbüros speichert Quorum und Daten auf einem
          iSCSI-Speichersystem. Sie haben auf NODE2 den iSCSI-Initiator installiert und den Server an das
          Speichernetzwerk angeschlossen. Sein Initiatorname ist im Speichersystem bereits zugelassen.

          Sie müssen NODE2 in den Cluster aufnehmen und das Failover prüfen. Im Assistenten zum Hinzufügen von
          Knoten müssen Sie die Option „Standardkonfiguration (vollständig)“ verwenden. In welcher Reihenfolge
          gehen Sie vor?
        options:
          portal: Die Adresse des Speichersystems als Zielportal hinzufügen.
          logon: Mit einer dauerhaften Verbindung am Ziel anmelden.
          add: Den Assistenten zum Hinzufügen von Knoten für NODE2 ausführen.
          move: Die Dateiservergruppe auf NODE2 verschieben.
        why:
          portal: Über das Portal ermittelt der Initiator das Ziel.
          logon: Erst nach der Anmeldung sind die Datenträger sichtbar.
          add: Der Assistent prüft, ob der neue Knoten den Quorumdatenträger sieht.
          move: Das bestätigt, dass der neue Knoten den gemeinsamen Datenträger online schalten kann.
  - id: 223-reused-lun-not-offered
    objective: 70-223.prepare-hardware
    point: basic-disks
    cites: [L-31, H-133]
    handbook: requirements-storage
    given: { nodes: [NODE1, NODE2], groups: [{ name: Files, owner: NODE1 }], spareDisks: [dynamic] }
    steps:
      - disks: { do: format, node: NODE1, disk: 2, letter: S }
      - wait: 2m
    goal:
      - disks: { do: convert, node: NODE1, disk: 2, to: basic }
      - disks: { do: format, node: NODE1, disk: 2, letter: S }
      - wait: 2m
      - create: { resource: { name: "Disk S:", type: Physical Disk, disk: S }, group: Files }
      - online: { resource: "Disk S:" }
      - within: { time: 1m, expect: { resource: "Disk S:", state: Online } }
    options:
      - id: delete
        right: true
        do: [{ disks: { do: delete, node: NODE1, disk: 2 } }]
      - id: basic
        do: [{ disks: { do: convert, node: NODE1, disk: 2, to: basic } }]
      - id: format
        do: [{ disks: { do: format, node: NODE1, disk: 2, letter: S } }, { wait: 2m }]
      - id: letter
        do: [{ disks: { do: letter, node: NODE1, disk: 2, letter: T } }]
    text:
      en:
        question: >-
          A colleague prepared a new shared disk, Disk 2, for a file server cluster by creating a simple NTFS
          volume on a dynamic disk. The volume contains no data. When you try to create a Physical Disk
          resource, Cluster Administrator does not offer the disk.

          You need to make the disk usable in the cluster without third-party software. What should you do
          first in Disk Management?
        options:
          delete: Delete the volume that your colleague created.
          basic: Revert the disk to a basic disk.
          format: Reformat the volume.
          letter: Assign a different drive letter.
        why:
          delete: >-
            A cluster disk must be basic, and you can convert a dynamic disk only after deleting all of its
            volumes.
          basic: >-
            This is the second step. It is unavailable while the disk contains a volume, even an empty one.
          format: Formatting replaces the file system, but the disk remains dynamic.
          letter: The disk type is the problem. The cluster does not accept a dynamic disk under any letter.
      de:
        question: >-
          Ein Kollege hat den neuen gemeinsamen Datenträger 2 für einen Dateiservercluster als dynamischen
          Datenträger mit einem einfachen NTFS-Volume eingerichtet. Das Volume enthält keine Daten. Beim
          Erstellen einer Datenträgerressource bietet die Clusterverwaltung den Datenträger nicht an.

          Sie müssen den Datenträger ohne Drittanbietersoftware für den Cluster nutzbar machen. Was tun Sie in
          der Datenträgerverwaltung zuerst?
        options:
          delete: Das Volume löschen.
          basic: Den Datenträger in einen Basisdatenträger konvertieren.
          format: Das Volume neu formatieren.
          letter: Einen anderen Laufwerkbuchstaben zuweisen.
        why:
          delete: >-
            Der Cluster erfordert einen Basisdatenträger. Vor der Konvertierung müssen Sie alle Volumes
            löschen.
          basic: >-
            Das ist der zweite Schritt. Er ist nicht möglich, solange ein Volume vorhanden ist, selbst wenn es
            leer ist.
          format: Das Formatieren erneuert das Dateisystem, der Datenträger bleibt aber dynamisch.
          letter: >-
            Das Problem ist der Datenträgertyp. Der Cluster akzeptiert einen dynamischen Datenträger unter
            keinem Buchstaben.
  - id: 223-check-vendor-volume
    kind: multiple
    objective: 70-223.prepare-hardware
    cites: [L-32, H-133, L-31]
    handbook: requirements-storage
    given:
      nodes: [NODE1]
      groups: [{ name: Files, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }]
      spareDisks: [new]
    steps:
      - disks: { do: initialise, node: NODE1, disk: 3 }
      - disks: { do: format, node: NODE1, disk: 3, letter: S, fileSystem: FAT32 }
      - wait: 2m
    exhibit: { kind: command, node: NODE1, run: ["echo list volume | diskpart"] }
    goal:
      - wait: 2m
      - expect: { volume: { disk: 3 }, fileSystem: NTFS, at: "S:" }
      - create: { resource: { name: "Disk S:", type: Physical Disk, disk: S }, group: Files }
      - online: { resource: "Disk S:" }
      - within: { time: 1m, expect: { resource: "Disk S:", state: Online } }
    options:
      - { id: convert, right: true, do: [{ run: { line: "convert S: /fs:ntfs", on: NODE1 } }] }
      - { id: format, right: true, do: [{ disks: { do: format, node: NODE1, disk: 3, letter: S } }] }
      - { id: dynamic, do: [{ disks: { do: convert, node: NODE1, disk: 3, to: dynamic } }] }
      - { id: mount, do: [{ disks: { do: mount, node: NODE1, disk: 3, folder: 'E:\Data' } }] }
    text:
      en:
        question: >-
          A storage vendor has prepared drive S on a shared disk for your new cluster. The volume is empty.
          You list the volumes on NODE1, as shown in the exhibit.

          You need to ensure that drive S meets the requirements for a cluster disk. You must not delete the
          partition. What should you do? Each correct answer presents a complete solution. (Choose two.)
        exhibit: Volumes on NODE1
        options:
          convert: Convert the volume with convert.exe.
          format: Reformat the volume with NTFS.
          dynamic: Convert the disk to a dynamic disk.
          mount: Mount the volume in an NTFS folder.
        why:
          convert: Cluster disks require NTFS, and this tool converts FAT32 in place.
          format: The volume is empty, so you can format it without losing data or deleting the partition.
          dynamic: The volume would still use FAT32, and the cluster requires a basic disk.
          mount: A mounted volume keeps its own file system.
      de:
        question: >-
          Ein Speicherlieferant hat für Ihren neuen Cluster Laufwerk S auf einem gemeinsamen Datenträger
          eingerichtet. Das Volume ist leer. Sie lassen sich auf NODE1 die Volumes anzeigen (siehe Abbildung).

          Laufwerk S muss die Anforderungen an Clusterdatenträger erfüllen. Die Partition dürfen Sie nicht
          löschen. Welche Aktionen kommen infrage? Jede richtige Antwort ist eine vollständige Lösung. (Wählen
          Sie zwei Antworten.)
        exhibit: Volumes auf NODE1
        options:
          convert: Das Volume mit convert.exe konvertieren.
          format: Das Volume mit NTFS neu formatieren.
          dynamic: Den Datenträger in einen dynamischen Datenträger konvertieren.
          mount: Das Volume in einem NTFS-Ordner bereitstellen.
        why:
          convert: Clusterdatenträger erfordern NTFS; dieses Programm wandelt FAT32 direkt um.
          format: Das Volume ist leer; beim Formatieren gehen weder Daten noch die Partition verloren.
          dynamic: Das Volume hätte weiterhin FAT32, und der Cluster erfordert einen Basisdatenträger.
          mount: Ein bereitgestelltes Volume behält sein eigenes Dateisystem.
  - id: 223-verify-disk-on-second-server
    objective: 70-223.prepare-hardware
    cites: [L-56, L-41, L-55]
    handbook: building
    given: { nodes: [], computers: [NODE1, NODE2], spareDisks: [new] }
    steps:
      - shutdown: NODE2
      - wait: 5m
      - disks: { do: initialise, node: NODE1, disk: 1 }
      - disks: { do: format, node: NODE1, disk: 1, letter: Q }
      - wait: 2m
    goal:
      - expect: { volume: { disk: 1 }, fileSystem: NTFS, at: "Q:", heldBy: [NODE2] }
      - expect: { event: 55, since: start, count: 0 }
    options:
      - id: alone
        right: true
        do:
          [
            { shutdown: NODE1 },
            { wait: 5m },
            { powerOn: NODE2 },
            { wait: 10m },
            { disks: { do: letter, node: NODE2, disk: 1, letter: Q } },
          ]
      - id: alone-other
        do:
          [
            { shutdown: NODE1 },
            { wait: 5m },
            { powerOn: NODE2 },
            { wait: 10m },
            { disks: { do: letter, node: NODE2, disk: 1, letter: R } },
          ]
      - id: together
        do: [{ powerOn: NODE2 }, { wait: 10m }, { disks: { do: letter, node: NODE2, disk: 1, letter: Q } }]
      - id: together-other
        do: [{ powerOn: NODE2 }, { wait: 10m }, { disks: { do: letter, node: NODE2, disk: 1, letter: R } }]
    text:
      en:
        question: >-
          You are preparing two servers for a new cluster at a brewery. On NODE1, you have formatted the
          future quorum disk and assigned drive letter Q. NODE2 is turned off. The cluster has not been
          created yet.

          You need to prepare the disk on NODE2 and verify that NODE2 can write to it. Your solution must not
          risk corrupting the volume. What should you do?
        options:
          alone: Shut down NODE1, start NODE2, and assign letter Q.
          alone-other: Shut down NODE1, start NODE2, and assign letter R.
          together: Leave NODE1 on, start NODE2, and assign letter Q.
          together-other: Leave NODE1 on, start NODE2, and assign letter R.
        why:
          alone: Only one server mounts the volume at a time, and both use the same letter.
          alone-other: The volume is safe, but a shared disk must have the same letter on every node.
          together: >-
            Until the Cluster service controls the disk, both servers can write to it and corrupt the file
            system.
          together-other: >-
            A different letter does not separate the access. Both servers still write to the same file system.
      de:
        question: >-
          Sie bereiten in einer Brauerei zwei Server für einen neuen Cluster vor. Auf NODE1 haben Sie den
          künftigen Quorumdatenträger formatiert und ihm den Buchstaben Q zugewiesen. NODE2 ist ausgeschaltet.
          Der Cluster ist noch nicht erstellt.

          Sie müssen den Datenträger auf NODE2 einrichten und den Schreibzugriff prüfen. Das Volume darf dabei
          nicht gefährdet werden. Wie gehen Sie vor?
        options:
          alone: NODE1 herunterfahren, NODE2 starten und den Buchstaben Q zuweisen.
          alone-other: NODE1 herunterfahren, NODE2 starten und den Buchstaben R zuweisen.
          together: NODE1 weiterlaufen lassen, NODE2 starten und den Buchstaben Q zuweisen.
          together-other: NODE1 weiterlaufen lassen, NODE2 starten und den Buchstaben R zuweisen.
        why:
          alone: Jeweils nur ein Server stellt das Volume bereit, und beide verwenden denselben Buchstaben.
          alone-other: Das Volume ist sicher, muss aber auf allen Knoten denselben Buchstaben haben.
          together: >-
            Solange der Clusterdienst den Datenträger nicht verwaltet, können beide Server schreiben und das
            Dateisystem beschädigen.
          together-other: >-
            Ein anderer Buchstabe trennt die Zugriffe nicht. Beide Server schreiben in dasselbe Dateisystem.
  - id: 223-storage-for-second-application
    objective: 70-223.prepare-hardware
    point: disk-belongs-to-one-group
    cites: [L-40, L-41]
    handbook: requirements-storage
    given:
      nodes: [NODE1, NODE2]
      groups:
        - { name: Sales, owner: NODE1, resources: [{ name: "Disk E:", type: Physical Disk }] }
        - { name: Payroll, owner: NODE1 }
      spareDisks: [new]
    goal:
      - online: { resource: Payroll data }
      - wait: 1m
      - move: { group: Payroll, to: NODE2 }
      - wait: 2m
      - expect: { resource: Payroll data, owner: NODE2, state: Online }
      - expect: { group: Sales, owner: NODE1, state: Online }
    options:
      - id: lun
        right: true
        do:
          - disks: { do: initialise, node: NODE1, disk: 3 }
          - disks: { do: format, node: NODE1, disk: 3, letter: P }
          - wait: 2m
          - create: { resource: { name: Payroll data, type: Physical Disk, disk: P }, group: Payroll }
      - id: lun-sales
        do:
          - disks: { do: initialise, node: NODE1, disk: 3 }
          - disks: { do: format, node: NODE1, disk: 3, letter: P }
          - wait: 2m
          - create: { resource: { name: Payroll data, type: Physical Disk, disk: P }, group: Sales }
          - set: { resource: Payroll data, possibleOwners: [NODE1, NODE2] }
      - id: second
        do: [{ create: { resource: { name: Payroll data, type: Physical Disk, disk: E }, group: Payroll } }]
      - id: depend
        do:
          [
            {
              create:
                {
                  resource: { name: Payroll data, type: File Share, dependsOn: ["Disk E:"] },
                  group: Payroll,
                },
            },
          ]
    text:
      en:
        question: >-
          A two-node cluster has one data disk, which belongs to the Sales group and is mostly empty. The
          array also has unassigned capacity. You have created a Payroll group for a second file server.

          You need to provide storage for the payroll files. The Payroll group must be able to run on NODE2
          while the Sales group runs on NODE1. What should you do?
        options:
          lun: Create a separate LUN, and add it to Payroll as a Physical Disk resource.
          lun-sales: Add a new LUN to Sales, and make both nodes possible owners of the new disk.
          second: Add a second resource for the existing disk to the Payroll group.
          depend: Add a file share in the Payroll group that depends on the existing disk.
        why:
          lun: The cluster assigns each whole disk to one node, so independent groups need separate disks.
          lun-sales: >-
            Possible owners do not allow simultaneous access. The disk would always be on the same node as
            Sales.
          second: A disk can have only one resource. Even separate partitions on it fail over together.
          depend: A resource cannot depend on a resource in another group.
      de:
        question: >-
          Ein Cluster mit zwei Knoten hat einen weitgehend leeren Datenträger in der Gruppe Sales. Im
          Speichersystem ist weitere Kapazität frei. Für einen zweiten Dateiserver haben Sie die Gruppe
          Payroll erstellt.

          Sie müssen Speicher für die Lohndateien bereitstellen. Payroll muss auf NODE2 laufen können, während
          Sales auf NODE1 läuft. Wie gehen Sie vor?
        options:
          lun: Eine eigene LUN anlegen und als Datenträgerressource zur Gruppe Payroll hinzufügen.
          lun-sales: >-
            Der Gruppe Sales eine neue LUN hinzufügen und beide Knoten als deren mögliche Besitzer eintragen.
          second: In Payroll eine zweite Ressource für den vorhandenen Datenträger erstellen.
          depend: In Payroll eine Freigabe erstellen, die vom vorhandenen Datenträger abhängt.
        why:
          lun: >-
            Der Cluster ordnet jeden Datenträger als Ganzes einem Knoten zu; unabhängige Gruppen brauchen
            eigene Datenträger.
          lun-sales: Der neue Datenträger befände sich immer auf demselben Knoten wie Sales.
          second: >-
            Für einen Datenträger kann es nur eine Ressource geben. Auch getrennte Partitionen wechseln
            gemeinsam den Knoten.
          depend: Eine Ressource kann nicht von einer Ressource in einer anderen Gruppe abhängen.
