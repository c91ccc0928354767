cases:
  - id: 285-parcel-carrier
    objective: 70-285.availability
    given:
      nodes: [MBX1, MBX2, MBX3, MBX4, MBX5]
      spareDisks: [new]
      evs:
        - { name: DEPOTS, owner: MBX1, users: 3000, preferredOwners: [MBX1], antiAffinity: [Exchange] }
        - { name: OFFICE, owner: MBX2, users: 2500, preferredOwners: [MBX2], antiAffinity: [Exchange] }
        - { name: LEGAL, owner: MBX3, users: 400, preferredOwners: [MBX3], antiAffinity: [Exchange] }
    text:
      en:
        title: Corvane Parcel Service
        parts:
          - heading: Company overview
            lines:
              - Corvane Parcel Service operates 60 depots and has 5,900 mailboxes, all hosted in one data
                center. Mail volume doubles in December, when a change freeze applies and replacement parts
                can take a week to arrive.
          - heading: Existing environment
            lines:
              - Exchange Server 2003 runs on a five-node Windows Server 2003 cluster with a quorum disk on a
                SAN. The nodes joined in the order MBX1 through MBX5.
              - The Exchange Virtual Servers DEPOTS, OFFICE and LEGAL run on MBX1, MBX2 and MBX3,
                respectively. Each lists its usual node as its only preferred owner, and all three share an
                anti-affinity class. MBX4 and MBX5 are passive.
              - DEPOTS stores its data on drive E, and OFFICE uses drive F. The quorum is on drive Q.
              - An archiving agent for LEGAL is licensed for MBX3 and MBX5 only. It is not a cluster resource.
          - heading: Business requirements
            lines:
              - LEGAL must never run on a node that has no archiving license, even if that causes an outage.
                It must fail over automatically if a licensed node is available.
              - In December, DEPOTS and OFFICE must both recover automatically if their two nodes fail in the
                same week.
          - heading: Technical requirements
            lines:
              - All unused drive letters are reserved and must not be assigned to new volumes. Each volume
                must fail over with its virtual server.
              - To limit repeated disconnections, OFFICE must not fail over more than twice in 12 hours
                because of resource failures. The group must then stay where it is for diagnosis.
      de:
        title: Corvane Paketdienst
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Der Corvane Paketdienst betreibt 60 Depots. Alle 5.900 Postfächer liegen in einem
                Rechenzentrum. Im Dezember verdoppelt sich das E-Mail-Aufkommen; dann gilt ein Änderungsstopp,
                und Ersatzteile brauchen bis zu einer Woche.
          - heading: Vorhandene Umgebung
            lines:
              - Exchange Server 2003 läuft auf einem Windows Server 2003-Cluster mit fünf Knoten und einem
                Quorumdatenträger im SAN. Die Knoten sind in der Reihenfolge MBX1 bis MBX5 beigetreten.
              - Der virtuelle Exchange-Server DEPOTS läuft auf MBX1, OFFICE auf MBX2 und LEGAL auf
                MBX3. Der jeweilige Knoten ist der einzige bevorzugte Besitzer der Gruppe; alle drei Gruppen
                haben
                dieselbe Antiaffinitätsklasse. MBX4 und MBX5 sind passiv.
              - DEPOTS speichert seine Daten auf Laufwerk E, OFFICE auf Laufwerk F. Das Quorum liegt auf
                Laufwerk Q.
              - Ein Archivierungsagent für LEGAL ist nur für MBX3 und MBX5 lizenziert. Er ist keine
                Clusterressource.
          - heading: Geschäftliche Anforderungen
            lines:
              - LEGAL darf niemals auf einem Knoten ohne Archivierungslizenz laufen, auch wenn das einen
                Ausfall bedeutet. Ist ein lizenzierter Knoten verfügbar, muss das Failover automatisch
                erfolgen.
              - Im Dezember müssen DEPOTS und OFFICE automatisch wieder anlaufen, wenn ihre beiden Knoten in
                derselben Woche ausfallen.
          - heading: Technische Anforderungen
            lines:
              - Die übrigen Laufwerkbuchstaben sind reserviert und für neue Volumes gesperrt. Jedes Volume
                muss beim Failover seinem virtuellen Server folgen.
              - Damit Benutzer nicht ständig getrennt werden, darf OFFICE wegen Ressourcenfehlern höchstens
                zwei Failover in 12 Stunden ausführen. Danach muss die Gruppe zur Diagnose auf ihrem Knoten bleiben.
    items:
      - id: 285-parcel-archiving-license
        point: possible-owners
        cites: [R-52, P-13, T-4]
        handbook: owners
        stated: [nodeOrder]
        goal:
          - { fault: { kind: power, node: MBX3 } }
          - { within: { time: 10m, expect: { group: LEGAL, owner: MBX5, state: Online } } }
          - { fault: { kind: power, node: MBX5 } }
          - {
              never:
                { for: 10m, expect: { resource: IS (LEGAL), ownerIn: [MBX1, MBX2, MBX4], state: Online } },
            }
        options:
          - {
              id: possible,
              right: true,
              do: [{ set: { resource: SA (LEGAL), possibleOwners: [MBX3, MBX5] } }],
            }
          - { id: preferred, do: [{ set: { group: LEGAL, preferredOwners: [MBX3, MBX5] } }] }
          - { id: single, do: [{ set: { resource: SA (LEGAL), possibleOwners: [MBX3] } }] }
          - { id: class, do: [{ set: { group: LEGAL, antiAffinity: [Archive] } }] }
        text:
          en:
            question: >-
              A license audit finds that LEGAL ran on MBX4 for three days after a hardware failure last
              spring.

              You need to control where LEGAL can run in the future. Your solution must meet the business
              requirements. What should you do?
            options:
              possible: Limit the System Attendant's possible owners to MBX3 and MBX5.
              preferred: Make MBX3 and MBX5 the only preferred owners of the group.
              single: Make MBX3 the only possible owner of the System Attendant.
              class: Assign the group an anti-affinity class of its own.
            why:
              possible: The group can run only on nodes that are possible owners of all of its resources.
              preferred: Preferred owners are tried first, but the group moves to another node if both are down.
              single: This complies with the license but prevents the required failover to MBX5.
              class: Anti-affinity separates groups of the same class. It does not tie a group to particular nodes.
          de:
            question: >-
              Eine Lizenzprüfung ergibt, dass LEGAL im Frühjahr nach einem Hardwareausfall drei Tage auf MBX4
              lief.

              Sie müssen gemäß den geschäftlichen Anforderungen steuern, wo LEGAL künftig laufen kann. Was tun
              Sie?
            options:
              possible: Die möglichen Besitzer der Systemaufsicht auf MBX3 und MBX5 beschränken.
              preferred: Nur MBX3 und MBX5 als bevorzugte Besitzer der Gruppe festlegen.
              single: Nur MBX3 als möglichen Besitzer der Systemaufsicht festlegen.
              class: Der Gruppe eine eigene Antiaffinitätsklasse zuweisen.
            why:
              possible: Die Gruppe kann nur auf Knoten laufen, die mögliche Besitzer aller ihrer Ressourcen sind.
              preferred:
                Bevorzugte Besitzer haben Vorrang. Fallen beide aus, wechselt die Gruppe aber zu einem anderen
                Knoten.
              single: Das hält die Lizenz ein, verhindert aber das geforderte Failover zu MBX5.
              class: Antiaffinität trennt Gruppen derselben Klasse, bindet aber keine Gruppe an bestimmte Knoten.
      - id: 285-parcel-december-readiness
        point: pause-and-resume
        cites: [N-7, E-60, T-12]
        handbook: evs-limits
        steps: [{ pause: MBX5 }]
        exhibit: { kind: command, node: MBX4, run: ["cluster node", "cluster group"] }
        goal:
          - { fault: { kind: power, node: MBX1 } }
          - { wait: 10m }
          - { fault: { kind: power, node: MBX2 } }
          - { wait: 20m }
          - { expect: { group: DEPOTS, state: Online } }
          - { expect: { group: OFFICE, state: Online } }
        options:
          - { id: resume, right: true, do: [{ resume: MBX5 }] }
          - { id: restart, do: [{ reboot: MBX5 }, { wait: 10m }] }
          - { id: preferred, do: [{ set: { group: OFFICE, preferredOwners: [MBX2, MBX5] } }] }
          - { id: affinity, do: [{ set: { group: OFFICE, antiAffinity: [] } }] }
        text:
          en:
            question: >-
              On the last day before the change freeze, all maintenance is complete and users report no
              problems. You check the cluster, as shown in the exhibit.

              You need to ensure that the cluster meets the business requirements for December. What should
              you do?
            exhibit: Node and group states before the change freeze
            options:
              resume: Resume MBX5.
              restart: Restart MBX5.
              preferred: Add MBX5 to the preferred owners of OFFICE.
              affinity: Remove the anti-affinity class from OFFICE.
            why:
              resume: Two failures require two available passive nodes, and a paused node cannot accept a group.
              restart: A node remains paused after a restart.
              preferred: The cluster skips a paused node even if it is a preferred owner.
              affinity:
                With more than two nodes, Exchange runs only one virtual server on each node, regardless of
                anti-affinity.
          de:
            question: >-
              Am letzten Tag vor dem Änderungsstopp sind alle Wartungsarbeiten abgeschlossen, und die Benutzer
              melden keine Probleme. Sie prüfen den Cluster (siehe Abbildung).

              Sie müssen sicherstellen, dass er die geschäftlichen Anforderungen für den Dezember erfüllt. Was
              tun Sie?
            exhibit: Status der Knoten und Gruppen vor dem Änderungsstopp
            options:
              resume: Den Knoten MBX5 fortsetzen.
              restart: Den Knoten MBX5 neu starten.
              preferred: MBX5 als bevorzugten Besitzer von OFFICE hinzufügen.
              affinity: Die Antiaffinitätsklasse von OFFICE entfernen.
            why:
              resume:
                Zwei Ausfälle erfordern zwei verfügbare passive Knoten. Ein angehaltener Knoten übernimmt keine
                Gruppe.
              restart: Ein Knoten bleibt auch nach einem Neustart angehalten.
              preferred: Der Cluster überspringt einen angehaltenen Knoten, selbst wenn er bevorzugter Besitzer ist.
              affinity:
                Ab drei Knoten führt Exchange unabhängig von der Antiaffinität nur einen virtuellen Server pro
                Knoten aus.
      - id: 285-parcel-new-volume
        point: 284-mount-points
        cites: [L-14, L-15, Z-10]
        handbook: requirements-storage
        steps: [{ disks: { do: initialise, node: MBX1, disk: 5 } }]
        goal:
          - { online: { resource: Logs } }
          - { wait: 1m }
          - { move: { group: DEPOTS, to: MBX4 } }
          - { within: { time: 10m, expect: { group: DEPOTS, owner: MBX4, state: Online } } }
          - { expect: { volume: { disk: 5 }, heldBy: [MBX4] } }
          - { expect: { volume: { disk: 5 }, at: 'E:\Logs' } }
        options:
          - id: data
            right: true
            do:
              - { disks: { do: format, node: MBX1, disk: 5, folder: 'E:\Logs' } }
              - { wait: 3m }
              - {
                  create:
                    {
                      resource:
                        { name: Logs, type: Physical Disk, disk: 'E:\Logs', dependsOn: [Disk (DEPOTS)] },
                      group: DEPOTS,
                    },
                }
          - id: cluster-group
            do:
              - { disks: { do: format, node: MBX1, disk: 5, folder: 'E:\Logs' } }
              - { wait: 3m }
              - {
                  create:
                    { resource: { name: Logs, type: Physical Disk, disk: 'E:\Logs' }, group: Cluster Group },
                }
          - id: quorum
            do:
              - { disks: { do: format, node: MBX1, disk: 5, folder: 'Q:\Logs' } }
              - { wait: 3m }
              - {
                  create:
                    {
                      resource: { name: Logs, type: Physical Disk, disk: 'Q:\Logs', dependsOn: ["Disk Q:"] },
                      group: DEPOTS,
                    },
                }
          - id: letter
            do:
              - { disks: { do: format, node: MBX1, disk: 5, letter: L } }
              - { wait: 3m }
              - { create: { resource: { name: Logs, type: Physical Disk, disk: L }, group: DEPOTS } }
        text:
          en:
            question: >-
              The storage team presents a new LUN to all nodes. It will hold the transaction logs of DEPOTS.

              You need to decide how to mount the volume and where to create its Physical Disk resource. Your
              solution must meet the technical requirements. What should you do?
            options:
              data: Mount the volume at E:\Logs. Create the resource in DEPOTS, dependent on the disk resource
                for drive E.
              cluster-group: Mount the volume at E:\Logs. Create the resource in the Cluster Group, with no dependencies.
              quorum: Mount the volume at Q:\Logs. Create the resource in DEPOTS, dependent on the disk
                resource for drive Q.
              letter: Mount the volume as drive L. Create the resource in DEPOTS, with no dependencies.
            why:
              data:
                A mount point needs no drive letter. The mounted disk and its host disk are in one group and move
                together.
              cluster-group: The volume would stay with the Cluster Group when DEPOTS and its host disk move.
              quorum: The disk resource for drive Q belongs to the Cluster Group. A resource in DEPOTS cannot
                depend on it, and the
                two groups can run on different nodes.
              letter: The volume would fail over correctly, but new volumes must not use a drive letter.
          de:
            question: >-
              Das Speicherteam stellt allen Knoten eine neue LUN bereit, die die Transaktionsprotokolle von
              DEPOTS aufnehmen soll.

              Sie müssen gemäß den technischen Anforderungen entscheiden, wie Sie das Volume einbinden und wo
              Sie seine Datenträgerressource erstellen. Was tun Sie?
            options:
              data: Das Volume unter E:\Logs einbinden. Die Ressource in DEPOTS erstellen, abhängig von der
                Datenträgerressource für Laufwerk E.
              cluster-group: Das Volume unter E:\Logs einbinden. Die Ressource ohne Abhängigkeiten in der Clustergruppe erstellen.
              quorum: Das Volume unter Q:\Logs einbinden. Die Ressource in DEPOTS erstellen, abhängig von der
                Datenträgerressource für Laufwerk Q.
              letter: Das Volume als Laufwerk L einbinden. Die Ressource ohne Abhängigkeiten in DEPOTS erstellen.
            why:
              data:
                Ein Bereitstellungspunkt braucht keinen Laufwerkbuchstaben. Beide Datenträger liegen in einer Gruppe und
                wechseln gemeinsam.
              cluster-group:
                Das Volume bliebe bei der Clustergruppe, wenn DEPOTS mit dem Hostdatenträger den Knoten
                wechselt.
              quorum: Die Datenträgerressource für Laufwerk Q gehört zur Clustergruppe. Eine Ressource in
                DEPOTS kann nicht davon abhängen,
                und die Gruppen können auf verschiedenen Knoten laufen.
              letter: Das Failover würde funktionieren, aber neue Volumes dürfen keinen Laufwerkbuchstaben belegen.
      - id: 285-parcel-repeated-moves
        point: failover-threshold
        cites: [P-7, P-8]
        handbook: failover-limits
        steps: [{ set: { resource: IS (OFFICE), threshold: 0 } }]
        goal:
          - { fail: IS (OFFICE) }
          - { wait: 4h }
          - { expect: { group: OFFICE, ownerNot: MBX2, state: Online } }
          - { fail: IS (OFFICE) }
          - { wait: 4h }
          - { expect: { group: OFFICE, state: Online } }
          - { fail: IS (OFFICE) }
          - { never: { for: 20m, expect: { resource: IS (OFFICE), state: Online } } }
        options:
          - {
              id: group,
              right: true,
              do: [{ run: "cluster group OFFICE /prop FailoverThreshold=2 FailoverPeriod=12" }],
            }
          - { id: swapped, do: [{ run: "cluster group OFFICE /prop FailoverThreshold=12 FailoverPeriod=2" }] }
          - { id: three, do: [{ run: "cluster group OFFICE /prop FailoverThreshold=3 FailoverPeriod=12" }] }
          - {
              id: resource,
              do: [{ run: 'cluster res "IS (OFFICE)" /prop RestartThreshold=2 RestartPeriod=43200000' }],
            }
        text:
          en:
            question: >-
              Last month, a faulty add-in repeatedly crashed the Information Store of OFFICE. The resource is
              configured to fail over at its first failure, and the group moved seven times in one day.

              You need to design a policy for this situation. Your solution must meet the technical
              requirements. Which command should you run?
            options:
              group: cluster group OFFICE /prop FailoverThreshold=2 FailoverPeriod=12
              swapped: cluster group OFFICE /prop FailoverThreshold=12 FailoverPeriod=2
              three: cluster group OFFICE /prop FailoverThreshold=3 FailoverPeriod=12
              resource: cluster res "IS (OFFICE)" /prop RestartThreshold=2 RestartPeriod=43200000
            why:
              group:
                The threshold is the number of failovers allowed in the period. After the third failure, the group
                stays on its node.
              swapped: The threshold is a count and the period is in hours, so this allows 12 failovers in 2 hours.
              three: The threshold counts permitted failovers, not failures, so the group can move a third time.
              resource: This limits restarts on one node. The group can still fail over 10 times in 6 hours.
          de:
            question: >-
              Im letzten Monat ließ ein fehlerhaftes Add-In den Informationsspeicher von OFFICE wiederholt
              abstürzen. Die Ressource löst schon beim ersten Ausfall ein Failover aus, und die Gruppe
              wechselte an einem Tag siebenmal den Knoten.

              Sie müssen für diesen Fall eine Richtlinie gemäß den technischen Anforderungen entwerfen.
              Welchen Befehl führen Sie aus?
            options:
              group: cluster group OFFICE /prop FailoverThreshold=2 FailoverPeriod=12
              swapped: cluster group OFFICE /prop FailoverThreshold=12 FailoverPeriod=2
              three: cluster group OFFICE /prop FailoverThreshold=3 FailoverPeriod=12
              resource: cluster res "IS (OFFICE)" /prop RestartThreshold=2 RestartPeriod=43200000
            why:
              group:
                Der Schwellenwert ist die Zahl der im Zeitraum erlaubten Failover. Beim dritten Ausfall bleibt die
                Gruppe auf ihrem Knoten.
              swapped:
                Der Schwellenwert ist eine Anzahl, der Zeitraum zählt in Stunden. Das erlaubt 12 Failover in 2
                Stunden.
              three:
                Der Schwellenwert zählt erlaubte Failover und nicht Ausfälle. Die Gruppe kann also ein drittes Mal
                wechseln.
              resource:
                Das begrenzt die Neustarts auf einem Knoten. Die Gruppe darf weiterhin 10 Failover in 6 Stunden
                ausführen.
