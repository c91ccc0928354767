items:
  - id: failed-and-predictive-drives
    objective: server-plus.hardware-faults
    point: second-drive
    cites: [HW-20, HW-19, HW-5]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    steps:
      - { fault: { kind: predictive, part: ARRAY/bay1 } }
      - { wait: 20m }
      - { fault: { kind: part, part: ARRAY/bay3 } }
      - { wait: 1m }
    exhibit: { kind: events, node: A, ids: [3120, 3121, 3111], date: weekday }
    goal: [{ within: { time: 2d, expect: { raid: Data, state: Ok } } }]
    options:
      - id: failed-first
        right: true
        do:
          - { takeOut: ARRAY/bay3 }
          - { fit: { part: ARRAY/bay3 } }
          - { within: { time: 2d, expect: { raid: Data, state: Ok } } }
          - { takeOut: ARRAY/bay1 }
          - { fit: { part: ARRAY/bay1 } }
      - id: predictive-first
        do:
          - { takeOut: ARRAY/bay1 }
          - { fit: { part: ARRAY/bay1 } }
          - { within: { time: 2d, expect: { raid: Data, state: Ok } } }
          - { takeOut: ARRAY/bay3 }
          - { fit: { part: ARRAY/bay3 } }
      - id: early
        do:
          - { takeOut: ARRAY/bay3 }
          - { fit: { part: ARRAY/bay3 } }
          - { wait: 1m }
          - { takeOut: ARRAY/bay1 }
          - { fit: { part: ARRAY/bay1 } }
      - id: together
        do:
          - { takeOut: ARRAY/bay1 }
          - { takeOut: ARRAY/bay3 }
          - { fit: { part: ARRAY/bay3 } }
          - { fit: { part: ARRAY/bay1 } }
    text:
      en:
        question: >-
          A RAID 5 set of four hot-swap drives has no hot spare. The server logs the events in the exhibit.
          You have verified the backup and have two new drives.

          You need to replace both reported drives without taking the volume offline. What should you do?
        exhibit: Entries from the system log of server A
        options:
          failed-first: Replace drive 3, and then drive 1 when the rebuild ends.
          predictive-first: Replace drive 1, and then drive 3 when the rebuild ends.
          early: Replace drive 3, and then drive 1 when the rebuild starts.
          together: Replace both drives together so that one rebuild is enough.
        why:
          failed-first: >-
            Drive 1 still works and is needed to rebuild drive 3. After that, the set can tolerate its removal.
          predictive-first: >-
            Drive 3 is already lost. Removing drive 1 is a second loss, which RAID 5 does not survive.
          early: A new drive provides no redundancy until its rebuild has finished.
          together: Single parity cannot reconstruct two missing drives.
      de:
        question: >-
          Ein RAID-5-Verbund aus vier Hot-Swap-Laufwerken hat kein Hot-Spare. Der Server protokolliert die
          abgebildeten Ereignisse. Die Sicherung ist geprüft, und zwei neue Laufwerke liegen bereit.

          Sie müssen beide gemeldeten Laufwerke ersetzen, ohne dass das Volume ausfällt. Wie gehen Sie vor?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          failed-first: Laufwerk 3 tauschen, nach Ende des Rebuilds Laufwerk 1
          predictive-first: Laufwerk 1 tauschen, nach Ende des Rebuilds Laufwerk 3
          early: Laufwerk 3 tauschen, nach Beginn des Rebuilds Laufwerk 1
          together: Beide Laufwerke zugleich tauschen, damit ein Rebuild genügt
        why:
          failed-first: >-
            Laufwerk 1 arbeitet noch und wird für den Rebuild von Laufwerk 3 benötigt. Danach verkraftet der
            Verbund seinen Ausbau.
          predictive-first: >-
            Laufwerk 3 fehlt bereits. Der Ausbau von Laufwerk 1 ist ein zweiter Verlust, den RAID 5 nicht
            übersteht.
          early: Ein neues Laufwerk bietet erst Redundanz, wenn sein Rebuild abgeschlossen ist.
          together: Mit einfacher Parität lassen sich zwei fehlende Laufwerke nicht rekonstruieren.

  - id: wrong-drive-pulled
    objective: server-plus.hardware-faults
    point: second-drive
    cites: [HW-7, HW-6]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    steps:
      - { fault: { kind: part, part: ARRAY/bay2 } }
      - { wait: 30m }
      - { takeOut: ARRAY/bay3 }
      - { wait: 1m }
    exhibit: { kind: events, node: A, ids: [3120, 3122, 3114], date: weekday }
    goal: [{ wait: 1m }, { expect: { raid: Data, state: Degraded } }]
    options:
      - id: reinsert
        right: true
        do:
          - { fit: { part: ARRAY/bay3, same: true } }
          - { wait: 2m }
          - { array: { do: enable, disk: Data } }
      - id: new-three
        do: [{ fit: { part: ARRAY/bay3 } }, { wait: 2m }, { array: { do: enable, disk: Data } }]
      - id: new-two
        do:
          - { takeOut: ARRAY/bay2 }
          - { fit: { part: ARRAY/bay2 } }
          - { wait: 2m }
          - { array: { do: enable, disk: Data } }
      - id: recreate
        do:
          - { takeOut: ARRAY/bay2 }
          - { fit: { part: ARRAY/bay2 } }
          - { fit: { part: ARRAY/bay3 } }
          - { wait: 2m }
          - { array: { do: replace, disk: Data } }
    text:
      en:
        question: >-
          A colleague was sent to replace a failed drive in a RAID 5 set, and now the volume is offline. The
          exhibit shows the log. The removed drive is undamaged.

          You need the best chance of recovering the volume without restoring a backup. What should you do?
        exhibit: Entries from the system log of server A
        options:
          reinsert: Put the original drive back in bay 3, and re-enable the set.
          new-three: Install a new drive in bay 3, and re-enable the set.
          new-two: Install a new drive in bay 2, and re-enable the set.
          recreate: Install new drives in both bays, and re-create the set.
        why:
          reinsert: >-
            The wrong drive was pulled, and it still holds its data. The set can often resume in a degraded
            state. Check the data, and then replace drive 2.
          new-three: The data of two members would still be missing, so nothing can be rebuilt.
          new-two: That was the intended repair, but rebuilding drive 2 requires the data on drive 3.
          recreate: The new set is healthy but empty, so you would need the backup.
      de:
        question: >-
          In einem RAID-5-Verbund sollte ein defektes Laufwerk getauscht werden. Seitdem ist das Volume
          offline. Die Abbildung zeigt das Protokoll. Das gezogene Laufwerk ist unbeschädigt.

          Sie möchten das Volume möglichst ohne Rücksicherung retten. Welches Vorgehen bietet die beste
          Aussicht?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          reinsert: Das bisherige Laufwerk wieder in Schacht 3 stecken und den Verbund reaktivieren
          new-three: Ein neues Laufwerk in Schacht 3 stecken und den Verbund reaktivieren
          new-two: Ein neues Laufwerk in Schacht 2 stecken und den Verbund reaktivieren
          recreate: Beide Schächte neu bestücken und den Verbund neu anlegen
        why:
          reinsert: >-
            Das falsche Laufwerk wurde gezogen und enthält noch seine Daten. Oft läuft der Verbund damit
            beeinträchtigt weiter. Prüfen Sie die Daten, und tauschen Sie dann Laufwerk 2.
          new-three: Es fehlten weiterhin die Daten zweier Laufwerke. Ein Rebuild ist so nicht möglich.
          new-two: >-
            So war die Reparatur gedacht, doch für den Rebuild von Laufwerk 2 werden die Daten von Laufwerk 3
            benötigt.
          recreate: Der neue Verbund ist intakt, aber leer. Sie bräuchten die Sicherung.

  - id: slow-writes-after-three-years
    objective: server-plus.hardware-faults
    cites: [HW-23, HW-24, H-40]
    handbook: extending-volumes
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    steps: [{ fault: { kind: part, part: ARRAY/battery } }, { wait: 1m }]
    goal: [{ wait: 8h }, { expect: { part: ARRAY/battery, state: Ok } }]
    options:
      - id: battery
        right: true
        do: [{ takeOut: ARRAY/battery }, { fit: { part: ARRAY/battery } }]
      - { id: drive, do: [{ takeOut: ARRAY/bay1 }, { fit: { part: ARRAY/bay1 } }] }
      - { id: cable, do: [{ takeOut: A/hba1/cable }, { fit: { part: A/hba1/cable } }] }
      - id: hba
        do:
          - { shutdown: A }
          - { wait: 5m }
          - { takeOut: A/hba1 }
          - { fit: { part: A/hba1 } }
          - { wait: 5m }
          - { powerOn: A }
    text:
      en:
        question: >-
          Writes to a three-year-old storage array have suddenly become slow on every server, but reads are
          normal. All RAID sets are healthy. The array has changed its policy from write-back to write-through
          on its own.

          You need to restore performance without risking data in a power failure. What should you replace?
        options:
          battery: The controller's cache battery
          drive: The oldest drive in the array
          cable: The cable of the active path
          hba: The HBA of the busiest server
        why:
          battery: >-
            Without a working battery, the controller stops caching writes. Caching resumes after the new
            battery has charged.
          drive: The drives are healthy, and an unnecessary rebuild slows the array further.
          cable: A faulty path would also affect reads, and would not change the cache policy.
          hba: Every server is affected, so the cause is in a component that they share.
      de:
        question: >-
          Ein drei Jahre altes Speichersystem schreibt plötzlich für alle Server langsam, liest aber normal.
          Alle RAID-Verbünde sind intakt. Das System hat selbstständig von Write-Back auf Write-Through
          umgestellt.

          Sie müssen die Leistung wiederherstellen, ohne bei einem Stromausfall Daten zu gefährden. Was
          tauschen Sie aus?
        options:
          battery: Den Cache-Akku des Controllers
          drive: Das älteste Laufwerk
          cable: Das Kabel des aktiven Pfads
          hba: Den HBA des aktivsten Servers
        why:
          battery: >-
            Ohne intakten Akku puffert der Controller keine Schreibvorgänge mehr. Sobald der neue Akku geladen
            ist, nutzt er den Cache wieder.
          drive: Die Laufwerke sind intakt, und ein unnötiger Rebuild bremst das System zusätzlich.
          cable: Ein gestörter Pfad beträfe auch Lesevorgänge und würde den Cachemodus nicht ändern.
          hba: >-
            Alle Server sind betroffen. Die Ursache liegt also in einer gemeinsam genutzten Komponente.

  - id: new-hba-sees-no-storage
    objective: server-plus.hardware-faults
    point: san-access
    cites: [HW-26, H-140]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      zoning: wwn
    steps:
      - { zones: { first: [A, array], second: [B, array] } }
      - { shutdown: B }
      - { wait: 5m }
      - { takeOut: B/hba2 }
      - { takeOut: B/hba1 }
      - { fit: { part: B/hba1 } }
      - { wait: 5m }
      - { powerOn: B }
      - { wait: 10m }
    goal: [{ wait: 10m }, { expect: { disk: Data, seenBy: [A, B] } }]
    options:
      - { id: zone, right: true, do: [{ zones: { first: [A, array], second: [B, array] } }] }
      - { id: cable, do: [{ takeOut: B/hba1/cable }, { fit: { part: B/hba1/cable } }] }
      - { id: mask, do: [{ mask: { disk: Data } }] }
      - { id: restart, do: [{ reboot: B }] }
    text:
      en:
        question: >-
          You replace a server's only Fibre Channel HBA with an identical model and update the host entry on
          the array. The link is up and the HBA logs in to the switch, but it finds no storage ports.

          You need to restore access without affecting other servers. What should you do?
        options:
          zone: Update the WWN in the fabric zone.
          cable: Replace the cable to the switch.
          mask: Turn off LUN masking on the array.
          restart: Restart the server to rescan the bus.
        why:
          zone: >-
            Each HBA has its own World Wide Name. A zone that lists the old one excludes the new card.
          cable: The successful login shows that the cable works.
          mask: >-
            The HBA does not even reach the array. This would only expose the LUNs to other servers.
          restart: The switch still hides the array from the unknown card.
      de:
        question: >-
          Sie ersetzen den einzigen Fibre-Channel-HBA eines Servers durch das gleiche Modell und passen den
          Hosteintrag im Speichersystem an. Der Link steht, und der HBA meldet sich am Switch an, findet aber
          keine Speicherports.

          Sie müssen den Zugriff wiederherstellen, ohne andere Server zu beeinträchtigen. Was tun Sie?
        options:
          zone: Den WWN in der Zone aktualisieren
          cable: Das Kabel zum Switch tauschen
          mask: Die LUN-Maskierung abschalten
          restart: Den Server neu starten, um den Bus einzulesen
        why:
          zone: >-
            Jeder HBA hat einen eigenen World Wide Name. Eine Zone mit dem alten Namen schließt die neue Karte
            aus.
          cable: Die erfolgreiche Anmeldung zeigt, dass das Kabel funktioniert.
          mask: >-
            Der HBA erreicht das Speichersystem gar nicht. Sie würden die LUNs lediglich für andere Server
            öffnen.
          restart: Der Switch verbirgt das Speichersystem weiterhin vor der unbekannten Karte.

  - id: hot-swap-power-supply
    objective: server-plus.hardware-faults
    point: wrong-power-supply
    cites: [HW-29, HW-31]
    handbook: hardware-repair
    given:
      nodes: [SRV1, SRV2]
      groups: [{ name: Files, owner: SRV1, resources: [{ name: Data, type: Physical Disk }] }]
      power:
        FEED1: { model: building-feed, outlets: [SRV1] }
        FEED2: { model: building-feed, outlets: [SRV1] }
    steps: [{ fault: { kind: part, part: SRV1/psu2 } }, { wait: 1m }]
    exhibit: { kind: events, node: SRV1, ids: [3120], date: weekday }
    goal:
      - { always: { for: 5m, expect: { group: Files, state: Online } } }
      - { expect: { part: SRV1/psu2, state: Ok } }
      - { expect: { group: Files, owner: SRV1 } }
    options:
      - { id: second, right: true, do: [{ takeOut: SRV1/psu2 }, { fit: { part: SRV1/psu2 } }] }
      - { id: first, do: [{ takeOut: SRV1/psu1 }, { fit: { part: SRV1/psu1 } }] }
      - id: shutdown
        do:
          - { shutdown: SRV1 }
          - { wait: 5m }
          - { takeOut: SRV1/psu2 }
          - { fit: { part: SRV1/psu2 } }
          - { powerOn: SRV1 }
      - { id: test, do: [{ takeOut: SRV1/psu1/cable }] }
    text:
      en:
        question: >-
          SRV1 has two hot-swap power supplies. A ticket asks you to replace supply 1, whose LED is green.
          The LED of supply 2 is amber, although its cord is live. The exhibit shows the log.

          You need to restore redundancy without downtime. What should you do?
        exhibit: Entries from the system log of server SRV1
        options:
          second: Replace supply 2 while the server runs.
          first: Replace supply 1 while the server runs.
          shutdown: Shut down the server, and replace supply 2.
          test: Unplug the cord of supply 1 to test supply 2.
        why:
          second: >-
            The LED and the log agree, so the ticket is wrong. Supply 1 carries the load during the swap.
            Correct the ticket afterward.
          first: Supply 1 is the only one that works, so the server loses power.
          shutdown: This repairs the fault, but causes downtime that a hot-swap supply does not require.
          test: If supply 2 has failed, as the evidence shows, this test turns off the server.
      de:
        question: >-
          SRV1 hat zwei Hot-Swap-Netzteile. Laut Ticket ist Netzteil 1 zu tauschen, dessen LED grün
          leuchtet. Die LED von Netzteil 2 leuchtet gelb, obwohl sein Kabel Spannung führt. Die Abbildung
          zeigt das Protokoll.

          Sie müssen die Redundanz ohne Ausfallzeit wiederherstellen. Was tun Sie?
        exhibit: Einträge aus dem Systemprotokoll von SRV1
        options:
          second: Netzteil 2 im laufenden Betrieb tauschen
          first: Netzteil 1 im laufenden Betrieb tauschen
          shutdown: Den Server herunterfahren und Netzteil 2 tauschen
          test: Das Kabel von Netzteil 1 ziehen, um Netzteil 2 zu testen
        why:
          second: >-
            LED und Protokoll stimmen überein, das Ticket ist also falsch. Netzteil 1 trägt während des
            Tauschs die Last. Korrigieren Sie danach das Ticket.
          first: Nur Netzteil 1 funktioniert noch. Der Server geht aus.
          shutdown: >-
            Das behebt den Fehler, verursacht aber eine Ausfallzeit, die bei Hot-Swap-Netzteilen unnötig ist.
          test: Wenn Netzteil 2 wie angezeigt defekt ist, schaltet dieser Test den Server aus.

  - id: replace-adapter-in-order
    kind: sequence
    objective: server-plus.hardware-faults
    cites: [HW-25, HW-27]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: part, part: A/nic2 } }, { wait: 1m }]
    goal:
      - { expect: { part: A/nic2, state: Ok } }
      - { expect: { node: A, state: Up } }
      - { expect: { group: Files, owner: B, state: Online } }
    options:
      - { id: move, do: [{ move: { group: Files, to: B } }, { wait: 2m }] }
      - id: off
        do: [{ shutdown: A }, { always: { for: 5m, expect: { group: Files, owner: B, state: Online } } }]
      - { id: swap, do: [{ takeOut: A/nic2 }, { fit: { part: A/nic2 } }, { wait: 5m }] }
      - { id: start, do: [{ powerOn: A }, { wait: 10m }] }
    text:
      en:
        question: >-
          A network adapter has failed in the active node of a two-node cluster. The adapter is not
          hot-pluggable.

          You need to replace it with the least downtime for the clustered service. In which order should you
          perform the actions?
        options:
          move: Move the service to the other node.
          off: Shut down the node and disconnect its power.
          swap: Replace the adapter.
          start: Start the node and check the connection.
        why:
          move: >-
            A planned move lets you confirm that the other node works while you can still go back.
          off: A card that is not hot-pluggable can be removed only while the power is off.
          swap: Use the same slot, and protect the card from electrostatic discharge.
          start: Verify the link and the IP settings before the node hosts the service again.
      de:
        question: >-
          Im aktiven Knoten eines Clusters mit zwei Knoten ist eine Netzwerkkarte ausgefallen. Sie ist nicht
          Hot-Plug-fähig.

          Beim Austausch darf der Dienst nur möglichst kurz ausfallen. In welcher Reihenfolge gehen Sie vor?
        options:
          move: Den Dienst auf den anderen Knoten verschieben
          off: Den Knoten herunterfahren und vom Strom trennen
          swap: Die Netzwerkkarte tauschen
          start: Den Knoten starten und die Verbindung prüfen
        why:
          move: >-
            So sehen Sie, ob der andere Knoten funktioniert, solange Sie noch zurückwechseln können.
          off: Eine Karte ohne Hot-Plug darf nur im stromlosen Zustand ausgebaut werden.
          swap: >-
            Verwenden Sie denselben Steckplatz, und schützen Sie die Karte vor elektrostatischer Entladung.
          start: Prüfen Sie Link und IP-Einstellungen, bevor der Knoten den Dienst wieder übernimmt.

  - id: locate-shared-path-fault
    objective: server-plus.hardware-faults
    cites: [HW-21, HW-22]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: part, part: ARRAY/controllerB } }, { wait: 1m }]
    goal:
      - { wait: 10m }
      - { fault: { kind: part, part: A/hba1/cable } }
      - { fault: { kind: part, part: B/hba1/cable } }
      - { wait: 2m }
      - { expect: { disk: Data, seenBy: [A, B] } }
    options:
      - id: controller
        right: true
        do: [{ takeOut: ARRAY/controllerB }, { fit: { part: ARRAY/controllerB } }]
      - { id: uplink, do: [{ takeOut: ARRAY/b0/cable }, { fit: { part: ARRAY/b0/cable } }] }
      - id: cables
        do:
          - { takeOut: A/hba2/cable }
          - { fit: { part: A/hba2/cable } }
          - { takeOut: B/hba2/cable }
          - { fit: { part: B/hba2/cable } }
      - id: hbas
        do:
          - { shutdown: A }
          - { wait: 5m }
          - { takeOut: A/hba2 }
          - { fit: { part: A/hba2 } }
          - { powerOn: A }
          - { wait: 10m }
          - { shutdown: B }
          - { wait: 5m }
          - { takeOut: B/hba2 }
          - { fit: { part: B/hba2 } }
          - { powerOn: B }
          - { wait: 10m }
    text:
      en:
        question: >-
          Two servers each have one path through switch 1 to array controller A, and one through switch 2 to
          controller B. Both lose their second path at the same moment. All HBAs have a link, but the array's
          port on switch 2 is dark, even with a new cable in another switch port.

          You need to restore redundancy with the fewest parts. What should you replace?
        options:
          controller: Controller B of the array
          uplink: The cable from switch 2 to the array
          cables: The cables from the servers to switch 2
          hbas: The second HBA in each server
        why:
          controller: Both lost paths end there, and you have ruled out the cable and the switch port.
          uplink: The port stayed dark with a new cable, so the cable is not the cause.
          cables: These cables have a link, and two cables rarely fail at the same moment.
          hbas: Both HBAs have a link, and neither can turn off the array's port.
      de:
        question: >-
          Zwei Server haben je einen Pfad über Switch 1 zu Speichercontroller A und einen über Switch 2 zu
          Controller B. Beide verlieren gleichzeitig den zweiten Pfad. Alle HBAs haben einen Link, das
          Speichersystem an Switch 2 jedoch nicht, auch nicht mit neuem Kabel an einem anderen Switchport.

          Sie müssen die Redundanz mit möglichst wenigen Teilen wiederherstellen. Was tauschen Sie?
        options:
          controller: Controller B des Speichersystems
          uplink: Das Kabel von Switch 2 zum Speichersystem
          cables: Die Kabel von den Servern zu Switch 2
          hbas: Den zweiten HBA in beiden Servern
        why:
          controller: >-
            Beide verlorenen Pfade enden dort, und Kabel und Switchport haben Sie ausgeschlossen.
          uplink: Auch mit einem neuen Kabel kam kein Link zustande. Das Kabel ist also nicht die Ursache.
          cables: Diese Kabel haben einen Link, und zwei Kabel fallen selten im selben Moment aus.
          hbas: >-
            Beide HBAs haben einen Link, und keiner von ihnen kann den Port des Speichersystems stilllegen.

  - id: read-raid-states
    kind: match
    objective: server-plus.hardware-faults
    cites: [HW-4, HW-5, HW-8, HW-19]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    options:
      - id: predictive
        do: [{ fault: { kind: predictive, part: ARRAY/bay1 } }]
        holds: [{ expect: { raid: Data, state: Ok } }]
      - id: pulled
        do: [{ takeOut: ARRAY/bay1 }, { wait: 1m }]
        holds: [{ expect: { raid: Data, state: Degraded } }]
      - id: replaced
        do:
          - { fault: { kind: part, part: ARRAY/bay1 } }
          - { takeOut: ARRAY/bay1 }
          - { fit: { part: ARRAY/bay1 } }
          - { wait: 2m }
        holds: [{ expect: { raid: Data, state: Rebuilding } }]
      - id: second
        do:
          - { fault: { kind: part, part: ARRAY/bay1 } }
          - { takeOut: ARRAY/bay1 }
          - { fit: { part: ARRAY/bay1 } }
          - { wait: 2m }
          - { fault: { kind: part, part: ARRAY/bay2 } }
          - { wait: 1m }
        holds: [{ expect: { raid: Data, state: Failed } }]
    text:
      en:
        question: >-
          You are writing a runbook for a healthy RAID 5 set that has no hot spare. The operators must know
          what to expect after each alert.

          Match each event to the resulting condition of the set.
        options:
          predictive: A drive reports a predictive failure.
          pulled: A working drive is removed.
          replaced: A failed drive has just been replaced.
          second: Another drive fails during a rebuild.
        partners:
          predictive: Online and redundant
          pulled: Online and degraded until someone acts
          replaced: Online and regaining redundancy
          second: Offline
        why:
          predictive: The drive still works, so you can schedule its replacement.
          pulled: A removed drive counts as lost. The controller calculates its data from parity.
          replaced: The rebuild starts automatically, and redundancy returns when it ends.
          second: Two members are incomplete, which is more than single parity can cover.
      de:
        question: >-
          Sie schreiben ein Betriebshandbuch für einen intakten RAID-5-Verbund ohne Hot-Spare. Das
          Betriebsteam muss wissen, was jede Meldung bedeutet.

          Ordnen Sie jedem Ereignis den anschließenden Zustand des Verbunds zu.
        options:
          predictive: Ein Laufwerk kündigt seinen Ausfall an.
          pulled: Ein intaktes Laufwerk wird gezogen.
          replaced: Ein defektes Laufwerk wurde soeben ersetzt.
          second: Während eines Rebuilds fällt ein weiteres Laufwerk aus.
        partners:
          predictive: Online und redundant
          pulled: Online und bis zu einem Eingriff beeinträchtigt
          replaced: Online, Redundanz wird aufgebaut
          second: Offline
        why:
          predictive: Das Laufwerk arbeitet noch. Sie können den Austausch planen.
          pulled: >-
            Ein gezogenes Laufwerk gilt als ausgefallen. Der Controller errechnet seine Daten aus der Parität.
          replaced: Der Rebuild beginnt automatisch. Erst an seinem Ende besteht wieder Redundanz.
          second: Die Daten zweier Laufwerke fehlen. Das gleicht einfache Parität nicht aus.

  - id: open-faults-in-log
    kind: multiple
    objective: server-plus.hardware-faults
    cites: [HW-19, HW-22, HW-8]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    steps:
      - { fault: { kind: part, part: ARRAY/bay2 } }
      - { wait: 47m }
      - { fault: { kind: part, part: ARRAY/controllerB } }
      - { wait: 2h }
      - { takeOut: ARRAY/bay2 }
      - { fit: { part: ARRAY/bay2 } }
      - { wait: 2d }
      - { fault: { kind: predictive, part: ARRAY/bay4 } }
      - { wait: 1m }
    exhibit: { kind: events, node: A, ids: [3120, 3121, 3113], date: weekday }
    options:
      - { id: controller, right: true, holds: [{ expect: { part: ARRAY/controllerB, stateNot: Ok } }] }
      - { id: predictive, right: true, holds: [{ expect: { part: ARRAY/bay4, stateNot: Ok } }] }
      - { id: rebuilt, holds: [{ expect: { part: ARRAY/bay2, stateNot: Ok } }] }
      - { id: hba, holds: [{ expect: { part: A/hba2, stateNot: Ok } }] }
      - { id: battery, holds: [{ expect: { part: ARRAY/battery, stateNot: Ok } }] }
    text:
      en:
        question: >-
          You take over an array with one RAID 5 set and no hot spare. A colleague replaced one part this week
          but left no notes. Users report no problems. The exhibit shows the log.

          You need to resolve every remaining fault and warning without replacing healthy parts. Which two
          parts should you replace? (Choose two.)
        exhibit: Entries from the system log of server A
        options:
          controller: Controller B
          predictive: The drive in bay 4
          rebuilt: The drive in bay 2
          hba: The second HBA in server A
          battery: The cache battery
        why:
          controller: >-
            The one repair was a drive, so this fault remains. Controller A hides it from the users.
          predictive: >-
            An exceeded error threshold predicts a failure. Replace the drive while the set is still
            redundant.
          rebuilt: >-
            All drives were online again after this failure. The set has no spare, so this is the part that
            was replaced.
          hba: The server only logged the events. They all name parts of the array.
          battery: No event reports a battery fault or a disabled write cache.
      de:
        question: >-
          Sie übernehmen ein Speichersystem mit einem RAID-5-Verbund ohne Hot-Spare. Diese Woche wurde ein
          Teil getauscht, aber nichts dokumentiert. Die Benutzer melden keine Probleme. Die Abbildung zeigt
          das Protokoll.

          Sie müssen alle offenen Fehler und Warnungen beheben, ohne intakte Teile zu ersetzen. Welche zwei
          Teile tauschen Sie? (Wählen Sie zwei Antworten.)
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          controller: Controller B
          predictive: Das Laufwerk in Schacht 4
          rebuilt: Das Laufwerk in Schacht 2
          hba: Den zweiten HBA in Server A
          battery: Den Cache-Akku
        why:
          controller: >-
            Getauscht wurde nur ein Laufwerk, dieser Fehler besteht also noch. Dank Controller A bemerken ihn
            die Benutzer nicht.
          predictive: >-
            Ein überschrittener Fehlerschwellenwert kündigt einen Ausfall an. Tauschen Sie das Laufwerk,
            solange der Verbund redundant ist.
          rebuilt: >-
            Nach diesem Ausfall waren wieder alle Laufwerke online. Da es kein Hot-Spare gibt, wurde es
            bereits getauscht.
          hba: Der Server hat die Ereignisse nur protokolliert. Sie betreffen alle das Speichersystem.
          battery: Kein Ereignis meldet einen defekten Akku oder einen deaktivierten Schreibcache.
