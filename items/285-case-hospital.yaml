cases:
  - id: 285-hospital
    objective: 70-285.availability
    given:
      nodes: [EAST1, WEST1]
      quorum: mns
      computers: [FSEAST, FSWEST, FSLAB]
      spareDisks: [new]
      evs: [{ name: CLINIC, owner: EAST1, users: 1800 }]
    text:
      en:
        title: St. Brannock Hospital
        parts:
          - heading: Company overview
            lines:
              - St. Brannock Hospital has 1,800 mailbox users and operates around the clock. Its campus has
                three buildings, named East, West and Laboratory. Each has its own power supply and
                independent network links to the other two.
          - heading: Existing environment
            lines:
              - A two-node majority node set cluster is in its pilot phase. EAST1 is in the East building, and
                WEST1 is in the West building. Both run Windows Server 2003 with SP1 and update 921181.
              - The Exchange Server 2003 virtual server CLINIC runs on EAST1. Its data is on drive E, which a
                certified storage solution mirrors synchronously between East and West.
              - The file servers FSEAST, FSWEST and FSLAB are in the East, West and Laboratory buildings,
                respectively. They are domain members and are not clustered.
              - Clinical staff use Outlook. A few researchers use Outlook Web Access and full-text search.
          - heading: Business requirements
            lines:
              - Mail service must resume automatically after the loss of any one building.
              - Outlook access is critical. Outlook Web Access is a convenience, and its failure must never
                disconnect Outlook users.
              - There is no quiet period, so only the on-call administrator may decide when a healthy virtual
                server is moved.
          - heading: Technical requirements
            lines:
              - The cluster must try to restart every failed resource.
              - EAST1 must remain documented in the cluster as the preferred owner of CLINIC.
              - Transaction logs must move to a dedicated disk, which must be online before any Exchange
                service starts.
      de:
        title: Klinikum St. Brannock
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Das Klinikum St. Brannock hat 1.800 Postfachbenutzer und arbeitet rund um die Uhr. Zum Gelände
                gehören die Gebäude Ost, West und Labor. Jedes hat eine eigene Stromversorgung und unabhängige
                Netzwerkverbindungen zu den beiden anderen.
          - heading: Vorhandene Umgebung
            lines:
              - Ein Hauptknotensatz-Cluster mit zwei Knoten ist im Pilotbetrieb. EAST1 steht im Gebäude Ost,
                WEST1 im Gebäude West. Beide führen Windows Server 2003 mit SP1 und dem Update 921181 aus.
              - Der virtuelle Exchange 2003-Server CLINIC läuft auf EAST1. Seine Daten liegen auf
                Laufwerk E, das eine zertifizierte Speicherlösung synchron zwischen Ost und West spiegelt.
              - Die Dateiserver FSEAST, FSWEST und FSLAB stehen in den Gebäuden Ost, West und Labor. Sie sind
                Domänenmitglieder und gehören zu keinem Cluster.
              - Das Klinikpersonal nutzt Outlook. Einige Forschende verwenden Outlook Web Access und die
                Volltextsuche.
          - heading: Geschäftliche Anforderungen
            lines:
              - Nach dem Ausfall eines beliebigen Gebäudes muss der E-Mail-Dienst automatisch wieder anlaufen.
              - Der Outlook-Zugriff ist kritisch. Outlook Web Access ist ein Zusatzangebot, dessen Ausfall
                Outlook-Benutzer niemals trennen darf.
              - Da es keine ruhigen Zeiten gibt, entscheidet allein der Bereitschaftsdienst, wann ein intakter
                virtueller Server verschoben wird.
          - heading: Technische Anforderungen
            lines:
              - Der Cluster muss versuchen, jede ausgefallene Ressource neu zu starten.
              - EAST1 muss im Cluster als bevorzugter Besitzer von CLINIC eingetragen bleiben.
              - Die Transaktionsprotokolle müssen auf einen eigenen Datenträger umziehen, der vor dem Start
                jedes Exchange-Dienstes online sein muss.
    items:
      - id: 285-hospital-building-loss
        point: 293-majority-across-sites
        cites: [Q-37, Q-31]
        handbook: majority
        goal:
          - { wait: 5m }
          - { fault: { kind: power, node: FSEAST } }
          - { fault: { kind: power, node: EAST1 } }
          - { within: { time: 10m, expect: { group: CLINIC, owner: WEST1, state: Online } } }
          - { heal: { kind: power, node: FSEAST } }
          - { heal: { kind: power, node: EAST1 } }
          - { wait: 15m }
          - { fault: { kind: power, node: FSWEST } }
          - { fault: { kind: power, node: WEST1 } }
          - { within: { time: 10m, expect: { group: CLINIC, owner: EAST1, state: Online } } }
        options:
          - {
              id: lab,
              right: true,
              do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FSLAB\witness' }],
            }
          - { id: west, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FSWEST\witness' }] }
          - { id: east, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FSEAST\witness' }] }
          - { id: node, do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\WEST1\witness' }] }
        text:
          en:
            question: >-
              In a pilot test, you turn off EAST1, and the Cluster service on WEST1 stops as well. You decide
              to configure a file share witness.

              You need to choose the server that hosts the share. Your solution must meet the business
              requirements. Which server should you use?
            options: { lab: FSLAB, west: FSWEST, east: FSEAST, node: WEST1 }
            why:
              lab: With one vote in each building, two of the three votes remain after the loss of any building.
              west: This covers the loss of East, but the loss of West removes two of the three votes.
              east: The loss of East removes both the active node and the witness, so WEST1 has no majority.
              node: If WEST1 fails, the witness fails with it, and EAST1 is left with one of three votes.
          de:
            question: >-
              Als Sie im Pilotbetrieb EAST1 ausschalten, wird auch der Clusterdienst auf WEST1 beendet. Sie
              beschließen, einen Dateifreigabezeugen einzurichten.

              Sie müssen den Server für die Freigabe so wählen, dass die geschäftlichen Anforderungen erfüllt
              sind. Welchen Server verwenden Sie?
            options: { lab: FSLAB, west: FSWEST, east: FSEAST, node: WEST1 }
            why:
              lab: Mit einer Stimme pro Gebäude bleiben nach jedem Gebäudeausfall zwei von drei Stimmen übrig.
              west: Das deckt den Ausfall von Ost ab. Mit dem Gebäude West gehen aber zwei von drei Stimmen verloren.
              east: Mit dem Gebäude Ost fallen der aktive Knoten und der Zeuge aus, sodass WEST1 keine Mehrheit hat.
              node: Mit WEST1 fällt auch der Zeuge aus. EAST1 hat dann nur eine von drei Stimmen.
      - id: 285-hospital-passive-node-maintenance
        point: majority-counts-down-nodes
        cites: [Q-37, Q-31]
        handbook: majority
        steps:
          - { run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FSLAB\witness' }
          - { wait: 5m }
          - { fault: { kind: power, node: FSEAST } }
          - { fault: { kind: power, node: FSWEST } }
          - { fault: { kind: power, node: FSLAB } }
          - { wait: 10m }
        goal:
          - { wait: 15m }
          - { shutdown: WEST1 }
          - { always: { for: 15m, expect: { group: CLINIC, owner: EAST1, state: Online } } }
        options:
          - { id: witness, right: true, do: [{ heal: { kind: power, node: FSLAB } }] }
          - { id: pause, do: [{ pause: WEST1 }] }
          - { id: stop, do: [{ stopService: WEST1 }] }
          - { id: owners, do: [{ set: { resource: SA (CLINIC), possibleOwners: [EAST1] } }] }
        text:
          en:
            question: >-
              The cluster is now in production and uses a file share witness. During a hardware maintenance
              day, technicians have shut down the hospital's three file servers. Both nodes are up, and CLINIC
              is online on EAST1. The technicians now want to shut down WEST1 to install memory.

              You need to ensure that users stay connected while WEST1 is down. What should you do first?
            options:
              witness: Start the server that hosts the witness share.
              pause: Pause WEST1 in Cluster Administrator.
              stop: Stop the Cluster service on WEST1 before Windows shuts down.
              owners: Remove WEST1 from the possible owners of the System Attendant.
            why:
              witness: EAST1 and the witness have two of the three votes, so the cluster keeps quorum without WEST1.
              pause: A paused node still counts toward the majority. When it shuts down, EAST1 has one of three votes.
              stop: Stopping the service cleanly does not reduce the number of votes required, so EAST1 loses quorum.
              owners: Possible owners determine where a group can run. They have no effect on quorum.
          de:
            question: >-
              Der Cluster ist inzwischen im Produktivbetrieb und verwendet einen Dateifreigabezeugen. Für eine
              Hardwarewartung haben Techniker die drei Dateiserver des Klinikums heruntergefahren. Beide Knoten
              sind in Betrieb, und CLINIC ist auf EAST1 online. Nun wollen die Techniker WEST1 herunterfahren,
              um Arbeitsspeicher einzubauen.

              Die Benutzer müssen verbunden bleiben, während WEST1 ausgeschaltet ist. Was tun Sie zuerst?
            options:
              witness: Den Server starten, auf dem die Zeugenfreigabe liegt.
              pause: WEST1 in der Clusterverwaltung anhalten.
              stop: Vor dem Herunterfahren den Clusterdienst auf WEST1 beenden.
              owners: WEST1 aus der Liste der möglichen Besitzer der Systemaufsicht entfernen.
            why:
              witness: EAST1 und der Zeuge haben zwei von drei Stimmen. Der Cluster behält das Quorum auch ohne WEST1.
              pause: Ein angehaltener Knoten zählt weiter mit. Nach dem Herunterfahren hat EAST1 nur eine von drei Stimmen.
              stop: Auch ein ordnungsgemäßes Beenden senkt die nötige Stimmenzahl nicht. EAST1 verliert das Quorum.
              owners: Mögliche Besitzer bestimmen, wo eine Gruppe laufen kann. Auf das Quorum wirken sie sich nicht aus.
      - id: 285-hospital-log-disk
        kind: multiple
        combined: true
        point: 284-attendant-dependencies
        cites: [E-11, R-21]
        handbook: evs-resources
        steps:
          - { disks: { do: initialise, node: EAST1, disk: 4 } }
          - { disks: { do: format, node: EAST1, disk: 4, letter: L } }
          - { wait: 3m }
          - { create: { group: { name: Group 1, owner: EAST1 } } }
          - { create: { resource: { name: "Disk L:", type: Physical Disk, disk: L }, group: Group 1 } }
          - { offline: { resource: SA (CLINIC) } }
          - { wait: 3m }
        exhibit:
          {
            kind: command,
            node: EAST1,
            run: ['cluster resource "Disk L:"', 'cluster resource "SA (CLINIC)" /listdep'],
          }
        goal:
          - { online: { resource: SA (CLINIC) } }
          - { within: { time: 3m, expect: { resource: SA (CLINIC), state: Online } } }
          - { expect: { resource: "Disk L:", state: Online } }
          - systemManager:
              { do: setStorageGroupPaths, server: CLINIC, logPath: 'L:\Logs', systemPath: 'L:\Logs' }
        options:
          - { id: group, right: true, do: [{ run: 'cluster resource "Disk L:" /moveto:CLINIC' }] }
          - { id: attendant, right: true, do: [{ addDependency: { from: SA (CLINIC), on: "Disk L:" } }] }
          - { id: store, do: [{ addDependency: { from: IS (CLINIC), on: "Disk L:" } }] }
          - { id: core, do: [{ run: 'cluster resource "Disk L:" /moveto:"Cluster Group"' }] }
          - { id: preferred, do: [{ set: { group: Group 1, preferredOwners: [EAST1] } }] }
        text:
          en:
            question: >-
              The storage team has provided a mirrored disk for the transaction logs, and a colleague has
              created the resource Disk L:, as shown in the exhibit. The Exchange resources are offline for
              this change.

              You need to prepare the cluster before you move the logs. Your solution must meet the technical
              requirements. Which two actions should you perform? Each correct answer presents part of the
              solution. (Choose two.)
            exhibit: The new disk resource and the dependencies of the System Attendant
            options:
              group: "Move Disk L: to the CLINIC group."
              attendant: Make the System Attendant depend on Disk L:.
              store: Make the Information Store depend on Disk L:.
              core: "Move Disk L: to the Cluster Group."
              preferred: Make EAST1 the preferred owner of Group 1.
            why:
              group: The disk must fail over with the virtual server, and dependencies cannot cross groups.
              attendant:
                All other Exchange resources start after the System Attendant, so the disk is online before any of
                them.
              store:
                The System Attendant and the protocols would start without the disk. Exchange expects the System
                Attendant to depend on every data disk.
              core: The Cluster Group moves independently of CLINIC, and Exchange resources cannot depend on a disk in it.
              preferred: Separate groups move independently, even if they have the same preferred owner.
          de:
            question: >-
              Das Speicherteam hat einen gespiegelten Datenträger für die Transaktionsprotokolle
              bereitgestellt, und ein Kollege hat die Ressource Disk L: erstellt (siehe Abbildung). Die
              Exchange-Ressourcen sind für die Änderung offline.

              Sie müssen den Cluster gemäß den technischen Anforderungen auf den Umzug der Protokolle
              vorbereiten. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung.
              (Wählen Sie zwei Antworten.)
            exhibit: Die neue Datenträgerressource und die Abhängigkeiten der Systemaufsicht
            options:
              group: "Disk L: in die Gruppe CLINIC verschieben."
              attendant: "Die Systemaufsicht von Disk L: abhängig machen."
              store: "Den Informationsspeicher von Disk L: abhängig machen."
              core: "Disk L: in die Clustergruppe verschieben."
              preferred: EAST1 als bevorzugten Besitzer von Group 1 festlegen.
            why:
              group:
                Der Datenträger muss mit dem virtuellen Server wechseln, und Abhängigkeiten gelten nur innerhalb einer
                Gruppe.
              attendant:
                Alle anderen Exchange-Ressourcen starten nach der Systemaufsicht. Der Datenträger ist also vor
                ihnen online.
              store: Die Systemaufsicht und Dienste wie SMTP würden ohne den Datenträger starten. Exchange
                erwartet, dass die
                Systemaufsicht von jedem Datenträger abhängt.
              core: Die Clustergruppe wechselt unabhängig von CLINIC, und Exchange-Ressourcen können nicht von ihren Datenträgern abhängen.
              preferred: Getrennte Gruppen wechseln auch bei gleichem bevorzugtem Besitzer unabhängig voneinander.
      - id: 285-hospital-unplanned-move
        point: 284-failback-modes
        cites: [P-24, P-26, A-35]
        handbook: failback
        steps: [{ set: { group: CLINIC, preferredOwners: [EAST1], failback: immediate } }]
        exhibit:
          kind: command
          node: EAST1
          run:
            - "cluster group CLINIC
              /prop:AutoFailbackType,FailbackWindowStart,FailbackWindowEnd,FailoverThreshold"
            - "cluster group CLINIC /listowners"
        goal:
          - { run: 'cluster group CLINIC /listowners | find "EAST1"' }
          - { stopService: EAST1 }
          - { within: { time: 10m, expect: { group: CLINIC, owner: WEST1, state: Online } } }
          - { startService: EAST1 }
          - { always: { for: 25h, expect: { group: CLINIC, owner: WEST1, state: Online } } }
        options:
          - { id: prevent, right: true, do: [{ run: "cluster group CLINIC /prop AutoFailbackType=0" }] }
          - {
              id: window,
              do: [{ run: "cluster group CLINIC /prop FailbackWindowStart=2 FailbackWindowEnd=4" }],
            }
          - { id: owner, do: [{ run: "cluster group CLINIC /setowners:EAST1,WEST1" }] }
          - { id: threshold, do: [{ run: "cluster group CLINIC /prop FailoverThreshold=1" }] }
        text:
          en:
            question: >-
              During maintenance on EAST1, users were disconnected twice: once when you stopped the Cluster
              service, and again shortly after you restarted the service. The settings of the CLINIC group
              are shown in the exhibit.

              You need to change the group's policy. Your solution must meet the business and technical
              requirements. What should you do?
            exhibit: Policy and preferred owners of the CLINIC group
            options:
              prevent: Set the group's AutoFailbackType to 0.
              window: Set a failback window from 02:00 to 04:00.
              owner: Add WEST1 as the group's second preferred owner.
              threshold: Set FailoverThreshold to 1.
            why:
              prevent:
                The group stays on WEST1 until the on-call administrator moves it, and EAST1 remains its preferred
                owner.
              window:
                The cluster would still move a healthy virtual server automatically, and the hospital also works at
                night.
              owner: EAST1 is still first in the list, so the group still fails back to it.
              threshold: The threshold limits failovers after failures. It does not prevent failback.
          de:
            question: >-
              Bei der Wartung von EAST1 wurden die Benutzer zweimal getrennt: beim Beenden des Clusterdienstes
              und kurz nach dem erneuten Start des Dienstes. Sie prüfen die Einstellungen der Gruppe (siehe
              Abbildung).

              Sie müssen die Richtlinie der Gruppe gemäß den geschäftlichen und technischen Anforderungen
              ändern. Was tun Sie?
            exhibit: Richtlinie und bevorzugte Besitzer der Gruppe CLINIC
            options:
              prevent: AutoFailbackType der Gruppe auf 0 setzen.
              window: Ein Failbackzeitfenster von 2 bis 4 Uhr festlegen.
              owner: WEST1 als zweiten bevorzugten Besitzer der Gruppe hinzufügen.
              threshold: FailoverThreshold auf 1 setzen.
            why:
              prevent:
                Die Gruppe bleibt auf WEST1, bis der Bereitschaftsdienst sie verschiebt. EAST1 bleibt bevorzugter
                Besitzer.
              window:
                Der Cluster würde einen intakten Server weiterhin automatisch verschieben, und im Klinikum wird auch
                nachts gearbeitet.
              owner: EAST1 steht weiterhin an erster Stelle der Liste. Die Gruppe kehrt daher automatisch dorthin zurück.
              threshold: Der Schwellenwert begrenzt Failover nach Ausfällen. Ein Failback verhindert er nicht.
