items:
  - id: raid-for-two-simultaneous-failures
    objective: server-plus.storage
    point: raid-tolerance
    cites: [HW-2, HW-3, HW-17]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      spareDisks: [new, new, new, new]
      raid:
        - { disk: 2, level: 5, drives: 3 }
        - { disk: 3, level: 6, drives: 4 }
        - { disk: 4, level: 1+0, drives: 4 }
        - { disk: 5, level: 1, drives: 2 }
      hotSpares: [72GB]
    steps:
      - { fault: { kind: part, part: ARRAY/bay1 } }
      - { fault: { kind: part, part: ARRAY/bay2 } }
      - { fault: { kind: part, part: ARRAY/bay4 } }
      - { fault: { kind: part, part: ARRAY/bay5 } }
      - { fault: { kind: part, part: ARRAY/bay8 } }
      - { fault: { kind: part, part: ARRAY/bay9 } }
      - { fault: { kind: part, part: ARRAY/bay12 } }
      - { fault: { kind: part, part: ARRAY/bay13 } }
      - { wait: 1m }
    options:
      - { id: five, holds: [{ expect: { raid: 2, stateNot: Failed } }] }
      - { id: six, right: true, holds: [{ expect: { raid: 3, stateNot: Failed } }] }
      - { id: ten, holds: [{ expect: { raid: 4, stateNot: Failed } }] }
      - { id: mirror, holds: [{ expect: { raid: 5, stateNot: Failed } }] }
    text:
      en:
        question: >-
          You are configuring four identical drives for an archive server at a remote site, where a technician
          can take days to arrive.

          You need to keep the data available even if any two drives fail at the same time. Which
          configuration should you use?
        options:
          five: RAID 5 with a hot spare
          six: RAID 6
          ten: RAID 10
          mirror: RAID 1 with two hot spares
        why:
          five: >-
            The spare protects nothing until its rebuild has finished, so two simultaneous failures can
            destroy the set.
          six: >-
            Two independent parity blocks per stripe let the controller reconstruct any two drives.
          ten: RAID 10 survives two failures only if they are in different mirrored pairs.
          mirror: If both mirrored drives fail together, there is nothing left to copy to the spares.
      de:
        question: >-
          Sie richten vier gleiche Laufwerke für einen Archivserver ein. Bis ein Techniker den abgelegenen
          Standort erreicht, können Tage vergehen.

          Die Daten müssen auch dann verfügbar bleiben, wenn zwei beliebige Laufwerke gleichzeitig ausfallen.
          Welche Konfiguration wählen Sie?
        options:
          five: RAID 5 mit Hot-Spare
          six: RAID 6
          ten: RAID 10
          mirror: RAID 1 mit zwei Hot-Spares
        why:
          five: >-
            Das Hot-Spare schützt erst nach dem Rebuild. Zwei gleichzeitige Ausfälle können den Verbund daher
            zerstören.
          six: >-
            Mit zwei unabhängigen Paritätsblöcken je Stripe kann der Controller zwei beliebige Laufwerke
            rekonstruieren.
          ten: RAID 10 übersteht zwei Ausfälle nur, wenn sie verschiedene Spiegelpaare betreffen.
          mirror: >-
            Fallen beide gespiegelten Laufwerke zugleich aus, fehlt die Quelle für den Rebuild auf die
            Hot-Spares.

  - id: raid-usable-capacity
    kind: match
    objective: server-plus.storage
    point: raid-capacity
    cites: [S-3]
    handbook: hardware-repair
    options: [{ id: zero }, { id: five }, { id: six }, { id: ten }]
    text:
      en:
        question: >-
          A new server has six 4 TB drives, which will form a single RAID set without a hot spare. You are
          comparing the possible layouts for a capacity plan.

          Match each RAID level to its usable capacity before formatting.
        options:
          zero: RAID 0
          five: RAID 5
          six: RAID 6
          ten: RAID 10
        partners:
          zero: 24 TB
          five: 20 TB
          six: 16 TB
          ten: 12 TB
        why:
          zero: All six drives hold data, with no redundancy.
          five: Parity takes the capacity of one drive.
          six: Double parity takes the capacity of two drives.
          ten: Every drive is mirrored, so half the capacity is usable.
      de:
        question: >-
          Ein neuer Server hat sechs Laufwerke mit je 4 TB, die einen einzigen RAID-Verbund ohne Hot-Spare
          bilden werden. Für die Kapazitätsplanung vergleichen Sie die Möglichkeiten.

          Ordnen Sie jeder RAID-Stufe die Nutzkapazität vor dem Formatieren zu.
        options:
          zero: RAID 0
          five: RAID 5
          six: RAID 6
          ten: RAID 10
        partners:
          zero: 24 TB
          five: 20 TB
          six: 16 TB
          ten: 12 TB
        why:
          zero: Alle sechs Laufwerke speichern Nutzdaten, ohne Redundanz.
          five: Die Parität belegt die Kapazität eines Laufwerks.
          six: Die doppelte Parität belegt die Kapazität von zwei Laufwerken.
          ten: Jedes Laufwerk wird gespiegelt. Nutzbar ist also die Hälfte.

  - id: order-drives-for-raid-6
    objective: server-plus.storage
    point: raid-capacity
    cites: [S-3, HW-15]
    handbook: hardware-repair
    options: [{ id: six }, { id: seven }, { id: eight, right: true }, { id: eleven }]
    text:
      en:
        question: >-
          You are ordering 8 TB drives for an empty enclosure. Company policy requires RAID 6 and one
          dedicated hot spare.

          You need 40 TB of usable capacity before formatting, with the fewest drives. How many drives should
          you order?
        options:
          six: 6 drives
          seven: 7 drives
          eight: 8 drives
          eleven: 11 drives
        why:
          six: After the spare and the parity, three drives' worth of capacity remains, or 24 TB.
          seven: Seven drives provide 40 TB in RAID 6, but leave none for the hot spare.
          eight: You need the capacity of five drives for data and two for parity, plus the spare.
          eleven: RAID 10 with a spare would need this many. RAID 6 does not mirror the data.
      de:
        question: >-
          Sie bestellen Laufwerke mit je 8 TB für ein leeres Gehäuse. Vorgeschrieben sind RAID 6 und ein
          eigenes Hot-Spare.

          Sie benötigen vor dem Formatieren 40 TB Nutzkapazität, und zwar mit möglichst wenigen Laufwerken.
          Wie viele bestellen Sie?
        options:
          six: 6 Laufwerke
          seven: 7 Laufwerke
          eight: 8 Laufwerke
          eleven: 11 Laufwerke
        why:
          six: >-
            Nach Abzug von Hot-Spare und Parität bleibt die Kapazität von drei Laufwerken, also 24 TB.
          seven: Sieben Laufwerke ergeben mit RAID 6 zwar 40 TB, doch dann fehlt das Hot-Spare.
          eight: >-
            Sie benötigen die Kapazität von fünf Laufwerken für Daten und von zweien für die Parität, dazu das
            Hot-Spare.
          eleven: So viele wären für RAID 10 mit Hot-Spare nötig. RAID 6 spiegelt die Daten nicht.

  - id: raid-for-random-writes
    objective: server-plus.storage
    cites: [S-4, S-3]
    handbook: hardware-repair
    options: [{ id: ten, right: true }, { id: five }, { id: six }, { id: zero }]
    text:
      en:
        question: >-
          A database makes many small, random writes and needs 3 TB of space. Its server has eight 1 TB hard
          drives for the data.

          You need the best write performance, and the volume must survive a drive failure. Which RAID level
          should you use?
        options:
          ten: RAID 10
          five: RAID 5
          six: RAID 6
          zero: RAID 0
        why:
          ten: Mirrored pairs need no parity updates, and the usable 4 TB is sufficient.
          five: >-
            Each small write also has to read and update parity. The additional capacity is not needed here.
          six: >-
            Each write updates two parity blocks, so this is the slowest of these levels for small writes.
          zero: Striping is the fastest, but one failed drive destroys the volume.
      de:
        question: >-
          Eine Datenbank schreibt viele kleine, verstreute Blöcke und benötigt 3 TB Platz. Ihr Server hat
          dafür acht Festplatten mit je 1 TB.

          Sie benötigen die beste Schreibleistung, und das Volume muss den Ausfall einer Festplatte
          überstehen. Welche RAID-Stufe wählen Sie?
        options:
          ten: RAID 10
          five: RAID 5
          six: RAID 6
          zero: RAID 0
        why:
          ten: Spiegelpaare kommen ohne Paritätsberechnung aus, und die nutzbaren 4 TB reichen.
          five: >-
            Bei jedem kleinen Schreibvorgang muss auch die Parität gelesen und aktualisiert werden. Die höhere
            Kapazität wird hier nicht benötigt.
          six: >-
            Jeder Schreibvorgang ändert zwei Paritätsblöcke. Bei kleinen Blöcken ist diese Stufe daher am
            langsamsten.
          zero: Striping ist am schnellsten, doch eine defekte Festplatte zerstört das Volume.

  - id: replacement-drive-size
    objective: server-plus.storage
    point: drive-size
    cites: [HW-9, HW-8]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
    steps: [{ fault: { kind: part, part: ARRAY/bay2 } }, { wait: 1m }]
    exhibit: { kind: events, node: A, ids: [3120, 3111], date: weekday }
    goal: [{ within: { time: 2d, expect: { raid: Data, state: Ok } } }]
    options:
      - id: larger
        right: true
        do: [{ takeOut: ARRAY/bay2 }, { fit: { part: ARRAY/bay2, size: 900GB } }]
      - { id: smaller, do: [{ takeOut: ARRAY/bay2 }, { fit: { part: ARRAY/bay2, size: 300GB } }] }
      - id: pair
        do:
          - { takeOut: ARRAY/bay1 }
          - { takeOut: ARRAY/bay2 }
          - { fit: { part: ARRAY/bay1, size: 900GB } }
          - { fit: { part: ARRAY/bay2, size: 900GB } }
      - { id: remove, do: [{ takeOut: ARRAY/bay2 }] }
    text:
      en:
        question: >-
          A RAID 5 set consists of four 600 GB drives and is 30 percent full. The server logs the events in
          the exhibit. Your only spares are compatible drives of 300 GB and 900 GB.

          You need to restore redundancy without losing data. What should you do?
        exhibit: Entries from the system log of server A
        options:
          larger: Install a 900 GB drive in bay 2.
          smaller: Install a 300 GB drive in bay 2.
          pair: Install a matched pair of 900 GB drives in bays 1 and 2.
          remove: Leave bay 2 empty so that the set rebuilds on three drives.
        why:
          larger: A replacement can be larger than the other members. The set uses only 600 GB of it.
          smaller: >-
            The controller rebuilds the entire drive, regardless of how full the volume is. It rejects a
            smaller drive.
          pair: RAID 5 has no pairs. Removing a working drive from the degraded set makes it fail.
          remove: A conventional RAID 5 set does not shrink automatically. It stays degraded.
      de:
        question: >-
          Ein RAID-5-Verbund aus vier Laufwerken mit je 600 GB ist zu 30 Prozent belegt. Der Server
          protokolliert die abgebildeten Ereignisse. Als Ersatz haben Sie nur kompatible Laufwerke mit 300 GB
          und 900 GB.

          Sie müssen die Redundanz ohne Datenverlust wiederherstellen. Was tun Sie?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          larger: In Schacht 2 ein Laufwerk mit 900 GB einsetzen
          smaller: In Schacht 2 ein Laufwerk mit 300 GB einsetzen
          pair: In Schacht 1 und 2 ein Paar gleicher Laufwerke mit 900 GB einsetzen
          remove: Schacht 2 leer lassen, damit sich der Verbund auf drei Laufwerken neu aufbaut
        why:
          larger: >-
            Ein Ersatzlaufwerk darf größer sein als die übrigen. Der Verbund nutzt davon nur 600 GB.
          smaller: >-
            Der Controller rekonstruiert das ganze Laufwerk, unabhängig vom Füllstand. Ein kleineres lehnt er
            ab.
          pair: >-
            RAID 5 kennt keine Paare. Wenn Sie ein intaktes Laufwerk ziehen, fällt der beeinträchtigte Verbund
            aus.
          remove: >-
            Ein herkömmlicher RAID-5-Verbund verkleinert sich nicht automatisch. Er bleibt beeinträchtigt.

  - id: idle-hot-spare
    objective: server-plus.storage
    point: drive-size
    cites: [HW-16, HW-15]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 1, drives: 2, size: 600GB }]
      hotSpares: [300GB]
    steps: [{ fault: { kind: part, part: ARRAY/bay1 } }, { wait: 1h }]
    exhibit: { kind: events, node: A, ids: [3120, 3111, 3112], date: weekday }
    goal: [{ within: { time: 2d, expect: { raid: Data, state: Ok } } }]
    options:
      - { id: replace, right: true, do: [{ takeOut: ARRAY/bay1 }, { fit: { part: ARRAY/bay1 } }] }
      - { id: spare, do: [{ takeOut: ARRAY/bay3 }, { fit: { part: ARRAY/bay3 } }] }
      - { id: pull, do: [{ takeOut: ARRAY/bay1 }] }
      - { id: reseat, do: [{ takeOut: ARRAY/bay2 }, { fit: { part: ARRAY/bay2, same: true } }] }
    text:
      en:
        question: >-
          An array has a mirror of two 600 GB drives in bays 1 and 2, and a 300 GB hot spare in bay 3. An hour
          after the events in the exhibit, the spare is still idle.

          You need to make the mirror redundant again without losing data. What should you do?
        exhibit: Entries from the system log of server A
        options:
          replace: Install a new 600 GB drive in bay 1 of the array.
          spare: Replace the spare with a new drive of the same capacity.
          pull: Remove the drive in bay 1 to activate the spare.
          reseat: Reseat the drive in bay 2 to start the rebuild.
        why:
          replace: The spare is too small for this set. A drive of at least 600 GB starts the rebuild.
          spare: The spare is not faulty. Another 300 GB drive is also too small.
          pull: >-
            A suitable spare takes over as soon as a drive fails. Removing the drive changes nothing.
          reseat: That drive holds the only remaining copy, so removing it takes the volume offline.
      de:
        question: >-
          Ein Speichersystem hat in Schacht 1 und 2 einen Spiegel aus zwei Laufwerken mit 600 GB und in
          Schacht 3 ein Hot-Spare mit 300 GB. Eine Stunde nach den abgebildeten Ereignissen ist das Hot-Spare
          noch immer ungenutzt.

          Der Spiegel muss ohne Datenverlust wieder redundant werden. Was tun Sie?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          replace: Den Datenträger in Schacht 1 gegen einen mit 600 GB austauschen
          spare: Das Hot-Spare durch ein neues mit gleicher Kapazität ersetzen
          pull: Das Laufwerk in Schacht 1 ziehen, um das Hot-Spare zu aktivieren
          reseat: Das Laufwerk in Schacht 2 neu einstecken, um den Rebuild zu starten
        why:
          replace: >-
            Das Hot-Spare ist für diesen Verbund zu klein. Mit einem Laufwerk ab 600 GB beginnt der Rebuild.
          spare: >-
            Das Hot-Spare ist nicht defekt. Ein anderes Laufwerk mit 300 GB ist ebenfalls zu klein.
          pull: >-
            Ein geeignetes Hot-Spare springt ein, sobald ein Laufwerk ausfällt. Das Ziehen ändert daran nichts.
          reseat: >-
            Dieses Laufwerk enthält die einzige verbliebene Kopie. Wenn Sie es ziehen, fällt das Volume aus.

  - id: raid-10-safe-removal
    objective: server-plus.storage
    point: raid-tolerance
    cites: [HW-3, HW-4]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 1+0, drives: 6, size: 600GB }]
    steps: [{ fault: { kind: part, part: ARRAY/bay3 } }, { wait: 1m }]
    exhibit: { kind: events, node: A, ids: [3120, 3111], date: weekday }
    options:
      - id: different
        right: true
        holds:
          - { fault: { kind: part, part: ARRAY/bay2 } }
          - { fault: { kind: part, part: ARRAY/bay5 } }
          - { wait: 1m }
          - { expect: { raid: Data, stateNot: Failed } }
      - id: first
        holds:
          - { fault: { kind: part, part: ARRAY/bay1 } }
          - { fault: { kind: part, part: ARRAY/bay2 } }
          - { wait: 1m }
          - { expect: { raid: Data, stateNot: Failed } }
      - id: partner
        holds:
          - { fault: { kind: part, part: ARRAY/bay4 } }
          - { fault: { kind: part, part: ARRAY/bay6 } }
          - { wait: 1m }
          - { expect: { raid: Data, stateNot: Failed } }
      - id: last
        holds:
          - { fault: { kind: part, part: ARRAY/bay5 } }
          - { fault: { kind: part, part: ARRAY/bay6 } }
          - { wait: 1m }
          - { expect: { raid: Data, stateNot: Failed } }
    text:
      en:
        question: >-
          A RAID 10 set has three mirrored pairs, in bays 1 and 2, 3 and 4, and 5 and 6. The server logs the
          events in the exhibit, and the replacement drive will not arrive until tomorrow.

          Which two additional drives could both fail tonight without taking the volume offline?
        exhibit: Entries from the system log of server A
        options:
          different: Bays 2 and 5
          first: Bays 1 and 2
          partner: Bays 4 and 6
          last: Bays 5 and 6
        why:
          different: Each pair still has one working drive, so all the data remains available.
          first: >-
            These drives mirror each other. Data is striped across all pairs, so losing one pair destroys the
            volume.
          partner: Bay 3 has already failed, so bay 4 holds the only copy of that pair's data.
          last: These drives form a pair, and the other pairs hold no copy of its data.
      de:
        question: >-
          Ein RAID-10-Verbund hat drei Spiegelpaare in den Schächten 1 und 2, 3 und 4 sowie 5 und 6. Der
          Server protokolliert die abgebildeten Ereignisse, und das Ersatzlaufwerk trifft erst morgen ein.

          Welche zwei weiteren Laufwerke könnten heute Nacht ausfallen, ohne dass das Volume offline geht?
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          different: Schacht 2 und 5
          first: Schacht 1 und 2
          partner: Schacht 4 und 6
          last: Schacht 5 und 6
        why:
          different: In jedem Paar arbeitet noch ein Laufwerk. Alle Daten bleiben verfügbar.
          first: >-
            Diese Laufwerke spiegeln einander. Die Daten sind über alle Paare verteilt, sodass mit einem Paar
            das ganze Volume verloren geht.
          partner: >-
            Schacht 3 ist bereits ausgefallen. Schacht 4 enthält die einzige Kopie der Daten dieses Paars.
          last: >-
            Diese Laufwerke bilden ein Paar, und die anderen Paare enthalten keine Kopie seiner Daten.

  - id: one-lun-missing
    objective: server-plus.storage
    point: san-access
    cites: [H-140]
    handbook: hardware
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ mask: { disk: Data, nodes: [A] } }]
    goal: [{ wait: 10m }, { expect: { disk: Data, seenBy: [A, B] } }]
    options:
      - { id: mask, right: true, do: [{ mask: { disk: Data, nodes: [A, B] } }] }
      - { id: zone, do: [{ zones: { first: [A, array], second: [B, array] } }] }
      - id: cable
        do:
          - { takeOut: B/hba1/cable }
          - { fit: { part: B/hba1/cable } }
          - { wait: 2m }
          - { takeOut: B/hba2/cable }
          - { fit: { part: B/hba2/cable } }
      - { id: restart, do: [{ reboot: B }] }
    text:
      en:
        question: >-
          Servers A and B are connected to a Fibre Channel array, which presents all its LUNs on the same
          ports. A sees every LUN. B sees the older LUNs but not a new one, even after a rescan.

          You need to give B access to the new LUN without affecting A. What should you do?
        options:
          mask: Add B to the LUN mask on the array.
          zone: Change the zoning on the switches.
          cable: Replace B's Fibre Channel cables.
          restart: Restart B to reload its storage driver.
        why:
          mask: >-
            Masking decides which servers can use each LUN. The older LUNs prove that the path to the array
            works.
          zone: >-
            Zoning controls access to the array's ports. With a zoning error, B would see none of the LUNs.
          cable: A cable carries all the LUNs, so it cannot hide just one.
          restart: >-
            The array does not present the LUN to B, so a restart finds no more than the rescan did.
      de:
        question: >-
          Die Server A und B sind an ein Fibre-Channel-Speichersystem angeschlossen, das alle LUNs über
          dieselben Ports bereitstellt. A sieht jede LUN. B sieht die älteren LUNs, eine neue aber auch nach
          erneutem Einlesen nicht.

          B muss Zugriff auf die neue LUN erhalten, ohne dass A beeinträchtigt wird. Was tun Sie?
        options:
          mask: B in die Maskierung der LUN aufnehmen
          zone: Das Zoning an den Switches anpassen
          cable: Die Fibre-Channel-Kabel von B tauschen
          restart: B neu starten, um den Treiber neu zu laden
        why:
          mask: >-
            Die Maskierung legt für jede LUN fest, welche Server sie nutzen dürfen. Die älteren LUNs beweisen,
            dass der Pfad funktioniert.
          zone: >-
            Zoning regelt den Zugang zu den Ports des Speichersystems. Bei einem Zoningfehler sähe B gar keine
            LUN.
          cable: Über ein Kabel laufen alle LUNs. Es kann nicht eine einzelne verbergen.
          restart: >-
            Das Speichersystem bietet B die LUN nicht an. Ein Neustart findet daher nicht mehr als das erneute
            Einlesen.

  - id: grow-lun-and-volume
    kind: multiple
    objective: server-plus.storage
    cites: [H-21, H-20]
    handbook: extending-volumes
    combined: true
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    goal: [{ wait: 5m }, { expect: { volume: { resource: Data }, size: { atLeast: 400GB } } }]
    options:
      - { id: grow, right: true, do: [{ array: { do: grow, disk: Data, by: 400GB } }] }
      - { id: extend, right: true, do: [{ disks: { do: extend, node: A, disk: 2 } }] }
      - { id: mask, do: [{ mask: { disk: Data, nodes: [A, B] } }] }
      - { id: restart, do: [{ reboot: A }] }
    text:
      en:
        question: >-
          A data volume fills its entire LUN and is almost out of space. The storage array has plenty of
          unused capacity, and you have a current backup.

          You need to enlarge the volume without having to restore its files. Which two actions should you
          perform? (Choose two.)
        options:
          grow: Expand the LUN on the array.
          extend: Extend the volume in the operating system.
          mask: Present the LUN to the server again.
          restart: Restart the server to resize the file system.
        why:
          grow: This adds unallocated space to the end of the disk that the server sees.
          extend: >-
            The partition and its file system keep their size until you extend them into the new space.
          mask: LUN masking controls who can use a LUN, but not its size.
          restart: A restart can detect a larger disk, but it does not change the partitions on it.
      de:
        question: >-
          Ein Datenvolume belegt seine gesamte LUN und ist fast voll. Das Speichersystem hat reichlich freie
          Kapazität, und eine aktuelle Sicherung liegt vor.

          Sie müssen das Volume vergrößern, ohne die Dateien wiederherstellen zu müssen. Welche zwei Schritte
          führen Sie aus? (Wählen Sie zwei Antworten.)
        options:
          grow: Die LUN im Speichersystem erweitern
          extend: Das Volume im Betriebssystem erweitern
          mask: Die LUN dem Server erneut zuweisen
          restart: Den Server neu starten, um das Dateisystem anzupassen
        why:
          grow: Dadurch entsteht am Ende des Datenträgers nicht zugeordneter Speicherplatz.
          extend: >-
            Partition und Dateisystem behalten ihre Größe, bis Sie sie um den neuen Platz erweitern.
          mask: Die LUN-Maskierung regelt den Zugriff auf eine LUN, nicht aber ihre Größe.
          restart: >-
            Ein Neustart kann einen größeren Datenträger erkennen, ändert aber dessen Partitionen nicht.

  - id: prepare-controller-replacement
    objective: server-plus.storage
    cites: [HW-21, HW-22]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
    steps: [{ fault: { kind: part, part: A/hba2/cable } }, { wait: 1m }]
    goal:
      - { wait: 5m }
      - { takeOut: ARRAY/controllerA }
      - { always: { for: 5m, expect: { group: Files, state: Online } } }
      - { expect: { group: Files, owner: A } }
    options:
      - id: repair
        right: true
        do: [{ takeOut: A/hba2/cable }, { fit: { part: A/hba2/cable } }]
      - { id: force, do: [{ takeOut: A/hba1/cable }] }
      - id: reseat
        do: [{ takeOut: ARRAY/controllerB }, { fit: { part: ARRAY/controllerB, same: true } }]
      - { id: restart, do: [{ reboot: A }, { wait: 10m }, { move: { group: Files, to: A } }] }
    text:
      en:
        question: >-
          A server uses multipath I/O. HBA 1 leads to controller A of its array, and HBA 2 leads to controller
          B. The cable of HBA 2 is broken. The vendor has recalled controller A, which is hot-swappable.

          You need to replace the controller while the server keeps access to its disks. What should you do
          first?
        options:
          repair: Repair the connection of HBA 2, and then verify it.
          force: Unplug the cable of HBA 1 to force a path failover.
          reseat: Reseat controller B so that it takes over the disks.
          restart: Restart the server so that it discovers its paths again.
        why:
          repair: A second controller helps only those servers that have a working path to it.
          force: There is no other working path, so the server loses its disks immediately.
          reseat: Controller B is healthy, but the server still cannot reach it.
          restart: A restart interrupts the server, and the broken cable still leaves it with only one path.
      de:
        question: >-
          Ein Server verwendet Multipath-E/A. HBA 1 führt zu Controller A des Speichersystems, HBA 2 zu
          Controller B. Das Kabel von HBA 2 ist defekt. Der Hersteller hat den Hot-Swap-fähigen Controller A
          zurückgerufen.

          Beim Austausch des Controllers muss der Server den Zugriff auf seine Datenträger behalten. Was tun
          Sie zuerst?
        options:
          repair: Die Verbindung von HBA 2 instand setzen und danach prüfen
          force: Das Kabel von HBA 1 ziehen, um den Pfadwechsel zu erzwingen
          reseat: Controller B neu einstecken, damit er die Datenträger übernimmt
          restart: Den Server neu starten, damit er seine Pfade neu erkennt
        why:
          repair: >-
            Ein zweiter Controller nützt nur den Servern, die einen funktionierenden Pfad zu ihm haben.
          force: >-
            Es gibt keinen anderen funktionierenden Pfad. Der Server verliert sofort seine Datenträger.
          reseat: Controller B ist intakt, doch der Server erreicht ihn weiterhin nicht.
          restart: >-
            Der Neustart unterbricht den Betrieb, und wegen des defekten Kabels bleibt es bei einem Pfad.

  - id: risk-after-spare-rebuild
    kind: multiple
    objective: server-plus.storage
    cites: [HW-15, HW-17, HW-5]
    handbook: hardware-repair
    given:
      nodes: [A, B]
      groups: [{ name: Files, owner: A, resources: [{ name: Data, type: Physical Disk }] }]
      raid: [{ disk: Data, level: 5, drives: 4, size: 600GB }]
      hotSpares: [600GB]
    steps: [{ fault: { kind: part, part: ARRAY/bay2 } }, { wait: 2d }]
    exhibit: { kind: events, node: A, ids: [3120, 3112, 3113], date: weekday }
    options:
      - id: survives
        right: true
        holds:
          - { fault: { kind: part, part: ARRAY/bay1 } }
          - { wait: 1m }
          - { expect: { raid: Data, stateNot: Failed } }
      - id: no-spare
        right: true
        holds:
          - { fault: { kind: part, part: ARRAY/bay1 } }
          - { wait: 1h }
          - { expect: { raid: Data, state: Degraded } }
      - { id: degraded, holds: [{ expect: { raid: Data, state: Degraded } }] }
      - id: remove-failed
        holds: [{ takeOut: ARRAY/bay2 }, { wait: 1m }, { expect: { raid: Data, state: Failed } }]
      - id: remove-spare
        holds: [{ takeOut: ARRAY/bay5 }, { wait: 1m }, { expect: { raid: Data, state: Ok } }]
    text:
      en:
        question: >-
          An array was set up with a RAID 5 set in bays 1 to 4 and one hot spare in bay 5. The events in the
          exhibit were logged while nobody was on site. Your manager asks how urgent a repair is.

          Which two statements describe the set now? (Choose two.)
        exhibit: Entries from the system log of server A
        options:
          survives: It can survive the loss of one more drive.
          no-spare: Another failure would not start a rebuild.
          degraded: It stays degraded until drive 2 is replaced.
          remove-failed: Removing drive 2 would take it offline.
          remove-spare: It would stay redundant without drive 5.
        why:
          survives: >-
            The last event shows that the rebuild onto the spare has finished, which restored redundancy.
          no-spare: The only spare is in use. Replace drive 2 so that the array has a spare again.
          degraded: That would be true without a hot spare. Here, drive 5 has taken the place of drive 2.
          remove-failed: The set no longer uses the failed drive.
          remove-spare: Drive 5 now holds data and parity, so removing it degrades the set.
      de:
        question: >-
          Ein Speichersystem wurde mit einem RAID-5-Verbund in den Schächten 1 bis 4 und einem Hot-Spare in
          Schacht 5 eingerichtet. Während niemand vor Ort war, traten die abgebildeten Ereignisse auf. Sie
          sollen einschätzen, wie dringend die Reparatur ist.

          Welche zwei Aussagen treffen jetzt auf den Verbund zu? (Wählen Sie zwei Antworten.)
        exhibit: Einträge aus dem Systemprotokoll von Server A
        options:
          survives: Er übersteht den Verlust eines weiteren Laufwerks.
          no-spare: Ein weiterer Ausfall würde keinen Rebuild auslösen.
          degraded: Er bleibt bis zum Tausch von Laufwerk 2 beeinträchtigt.
          remove-failed: Er fiele aus, wenn Sie Laufwerk 2 zögen.
          remove-spare: Er bliebe auch ohne Laufwerk 5 redundant.
        why:
          survives: >-
            Laut dem letzten Ereignis ist der Rebuild auf das Hot-Spare beendet. Damit besteht wieder
            Redundanz.
          no-spare: >-
            Das einzige Hot-Spare ist belegt. Tauschen Sie Laufwerk 2, damit wieder eine Reserve bereitsteht.
          degraded: Das träfe ohne Hot-Spare zu. Hier ist Laufwerk 5 für Laufwerk 2 eingesprungen.
          remove-failed: Der Verbund verwendet das defekte Laufwerk nicht mehr.
          remove-spare: >-
            Laufwerk 5 enthält jetzt Daten und Parität. Ohne dieses Laufwerk ist der Verbund beeinträchtigt.
