cases:
  - id: 285-marine-insurer
    objective: 70-285.availability
    given:
      startsAt: "10:00"
      nodes: [MAIL1, MAIL2, MAIL3, MAIL4]
      evs:
        - { name: CLAIMS, owner: MAIL1, users: 1400, preferredOwners: [MAIL1], antiAffinity: [Exchange] }
        - { name: SALES, owner: MAIL2, users: 1100, preferredOwners: [MAIL2], antiAffinity: [Exchange] }
        - { name: CORP, owner: MAIL3, users: 900, preferredOwners: [MAIL3], antiAffinity: [Exchange] }
    text:
      en:
        title: Halvorsen Marine Insurance
        parts:
          - heading: Company overview
            lines:
              - Halvorsen Marine Insurance has 3,400 employees at its head office in Bergen. They use Outlook
                2003 from 06:00 to 20:00.
              - The company has just acquired a brokerage whose 600 employees will move into the same building
                next quarter.
          - heading: Existing environment
            lines:
              - Exchange Server 2003 runs on a four-node Windows Server 2003 cluster that uses a quorum disk
                on a Fibre Channel SAN. The SAN has free ports and capacity.
              - The Exchange Virtual Servers CLAIMS, SALES and CORP run on MAIL1, MAIL2 and MAIL3,
                respectively. Each group lists its usual node as its only preferred owner. MAIL4 is passive.
              - Failback is prevented. The online backup runs from 21:00 to 02:00 and must be restarted if a
                group moves.
          - heading: Business requirements
            lines:
              - Planned moves must not interrupt users or the backup.
              - The brokerage remains a separate legal entity, so its mailboxes must be on an Exchange Virtual
                Server of their own.
              - All mailboxes must be available again within minutes after any single node fails.
          - heading: Technical requirements
            lines:
              - After a node is repaired, its group must return to it without administrator action.
              - Every node must be able to host every Exchange Virtual Server. A failover must go directly to
                whichever node is passive at the time.
              - If the CLAIMS Information Store fails, the cluster must restart it on the same node. If it
                fails a second time within one hour, the group must fail over.
      de:
        title: Halvorsen Seeversicherung
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Die Halvorsen Seeversicherung beschäftigt in ihrer Zentrale in Bergen 3.400 Mitarbeiter, die
                von 6 bis 20 Uhr mit Outlook 2003 arbeiten.
              - Das Unternehmen hat gerade ein Maklerhaus übernommen, dessen 600 Mitarbeiter im nächsten
                Quartal in dasselbe Gebäude ziehen.
          - heading: Vorhandene Umgebung
            lines:
              - Exchange Server 2003 läuft auf einem Windows Server 2003-Cluster mit vier Knoten und einem
                Quorumdatenträger im Fibre-Channel-SAN. Das SAN hat freie Ports und Kapazität.
              - Der virtuelle Exchange-Server CLAIMS läuft auf MAIL1, SALES auf MAIL2 und CORP
                auf MAIL3. Der jeweilige Knoten ist der einzige bevorzugte Besitzer der Gruppe. MAIL4
                ist passiv.
              - Failback ist nicht zugelassen. Die Onlinesicherung läuft von 21 bis 2 Uhr und muss neu
                gestartet werden, wenn eine Gruppe verschoben wird.
          - heading: Geschäftliche Anforderungen
            lines:
              - Das geplante Verschieben einer Gruppe darf weder die Arbeit der Benutzer noch die Sicherung
                unterbrechen.
              - Das Maklerhaus bleibt rechtlich selbstständig. Seine Postfächer müssen deshalb auf einem
                eigenen virtuellen Exchange-Server liegen.
              - Nach dem Ausfall eines beliebigen Knotens müssen alle Postfächer binnen Minuten wieder
                verfügbar sein.
          - heading: Technische Anforderungen
            lines:
              - Nach der Reparatur eines Knotens muss seine Gruppe ohne Eingriff eines Administrators
                zurückkehren.
              - Jeder Knoten muss jeden virtuellen Exchange-Server ausführen können. Ein Failover muss direkt
                zu dem Knoten führen, der gerade passiv ist.
              - Fällt der Informationsspeicher von CLAIMS aus, muss der Cluster ihn auf demselben Knoten neu
                starten. Ein zweiter Ausfall innerhalb einer Stunde muss ein Failover auslösen.
    items:
      - id: 285-marine-return-after-repair
        cites: [P-27, P-30]
        handbook: failback
        stated: [timeOfDay]
        goal:
          - { fault: { kind: power, node: MAIL1 } }
          - { wait: 30m }
          - { heal: { kind: power, node: MAIL1 } }
          - { always: { for: 925m, expect: { group: CLAIMS, owner: MAIL4, state: Online } } }
          - { within: { time: 4h, expect: { group: CLAIMS, owner: MAIL1, state: Online } } }
        options:
          - { id: early, right: true, do: [{ set: { group: CLAIMS, failback: { from: 3, to: 5 } } }] }
          - { id: night, do: [{ set: { group: CLAIMS, failback: { from: 21, to: 5 } } }] }
          - { id: midnight, do: [{ set: { group: CLAIMS, failback: { from: 0, to: 4 } } }] }
          - { id: immediate, do: [{ set: { group: CLAIMS, failback: immediate } }] }
        text:
          en:
            question: >-
              MAIL1 failed one morning last month, and CLAIMS then stayed on MAIL4 for two weeks because
              nobody moved it back. Repairs are usually completed during the working day.

              You need to design the failback policy for CLAIMS. Your solution must meet the business and
              technical requirements. What should you do?
            options:
              early: Allow failback between 03:00 and 05:00.
              night: Allow failback between 21:00 and 05:00.
              midnight: Allow failback between 00:00 and 04:00.
              immediate: Allow failback immediately.
            why:
              early: This window opens after the backup ends and closes before employees start work.
              night: The group can fail back as soon as the window opens, which interrupts the backup.
              midnight: The first two hours of this window overlap the backup.
              immediate: The group moves as soon as MAIL1 rejoins, which disconnects users during the day.
          de:
            question: >-
              Im letzten Monat fiel MAIL1 an einem Vormittag aus. CLAIMS blieb danach zwei Wochen auf MAIL4,
              weil niemand die Gruppe zurückverschob. Reparaturen werden meist tagsüber abgeschlossen.

              Sie müssen die Failbackrichtlinie für CLAIMS entwerfen und dabei die geschäftlichen und
              technischen Anforderungen erfüllen. Was tun Sie?
            options:
              early: Failback zwischen 3 und 5 Uhr zulassen.
              night: Failback zwischen 21 und 5 Uhr zulassen.
              midnight: Failback zwischen 0 und 4 Uhr zulassen.
              immediate: Failback sofort zulassen.
            why:
              early: Das Zeitfenster beginnt nach der Sicherung und endet vor Arbeitsbeginn.
              night: Das Failback kann gleich zu Beginn des Zeitfensters erfolgen und unterbricht dann die Sicherung.
              midnight: Die ersten beiden Stunden überschneiden sich mit der Sicherung.
              immediate: Die Gruppe kehrt zurück, sobald MAIL1 beitritt, und trennt die Benutzer während der Arbeitszeit.
      - id: 285-marine-failover-detour
        point: 285-anti-affinity
        cites: [P-21, E-64, E-60]
        handbook: anti-affinity
        stated: [nodeOrder]
        steps: [{ set: { group: SALES, antiAffinity: [] } }]
        exhibit: { kind: command, node: MAIL4, run: ["cluster group /prop:AntiAffinityClassNames"] }
        goal:
          - { fault: { kind: power, node: MAIL2 } }
          - { never: { for: 5m, expect: { group: SALES, ownerIn: [MAIL1, MAIL3] } } }
          - { expect: { group: SALES, owner: MAIL4, state: Online } }
          - { heal: { kind: power, node: MAIL2 } }
          - { wait: 10m }
          - { fault: { kind: power, node: MAIL1 } }
          - { never: { for: 5m, expect: { group: CLAIMS, ownerIn: [MAIL3, MAIL4] } } }
          - { expect: { group: CLAIMS, owner: MAIL2, state: Online } }
        options:
          - {
              id: shared,
              right: true,
              do: [{ run: "cluster group SALES /prop AntiAffinityClassNames=Exchange" }],
            }
          - { id: own, do: [{ run: "cluster group SALES /prop AntiAffinityClassNames=SalesMail" }] }
          - { id: preferred, do: [{ run: "cluster group CLAIMS /setowners:MAIL1,MAIL4" }] }
          - { id: possible, do: [{ run: 'cluster resource "SA (CLAIMS)" /removeowner:MAIL2' }] }
        text:
          en:
            question: >-
              The nodes joined the cluster in numerical order. When you turn off MAIL1 in a test, CLAIMS first
              moves to MAIL2 and fails there before it reaches MAIL4. You check the groups, as shown in the
              exhibit.

              You need to correct the design for all three groups. Your solution must meet the technical
              requirements. Which command should you run?
            exhibit: Group properties, queried on MAIL4
            options:
              shared: cluster group SALES /prop AntiAffinityClassNames=Exchange
              own: cluster group SALES /prop AntiAffinityClassNames=SalesMail
              preferred: cluster group CLAIMS /setowners:MAIL1,MAIL4
              possible: cluster resource "SA (CLAIMS)" /removeowner:MAIL2
            why:
              shared: When all three groups share a class name, the cluster skips active nodes and selects the passive one.
              own: Groups avoid each other only if they have the same class name.
              preferred: This helps CLAIMS only while MAIL4 is passive. SALES can still be sent to an active node.
              possible: MAIL2 could no longer host CLAIMS, and SALES can still be sent to an active node.
          de:
            question: >-
              Die Knoten sind dem Cluster in der Reihenfolge ihrer Nummern beigetreten. Als Sie MAIL1
              testweise ausschalten, wechselt CLAIMS zunächst zu MAIL2, schlägt dort fehl und erreicht erst
              danach MAIL4. Sie prüfen die Gruppen (siehe Abbildung).

              Sie müssen den Entwurf für alle drei Gruppen gemäß den technischen Anforderungen korrigieren.
              Welchen Befehl führen Sie aus?
            exhibit: Gruppeneigenschaften, auf MAIL4 abgefragt
            options:
              shared: cluster group SALES /prop AntiAffinityClassNames=Exchange
              own: cluster group SALES /prop AntiAffinityClassNames=SalesMail
              preferred: cluster group CLAIMS /setowners:MAIL1,MAIL4
              possible: cluster resource "SA (CLAIMS)" /removeowner:MAIL2
            why:
              shared:
                Haben alle drei Gruppen denselben Klassennamen, überspringt der Cluster aktive Knoten und wählt den
                passiven.
              own: Gruppen weichen einander nur bei gleichem Klassennamen aus.
              preferred:
                Das hilft CLAIMS nur, solange MAIL4 passiv ist. SALES kann weiterhin auf einen aktiven Knoten
                gelangen.
              possible:
                MAIL2 könnte CLAIMS nicht mehr ausführen, und SALES kann weiterhin auf einen aktiven Knoten
                gelangen.
      - id: 285-marine-brokeragemailboxes
        point: 285-passive-node-count
        cites: [E-61, E-60]
        handbook: evs-limits
        goal:
          - { wait: 10m }
          - { run: 'cluster resource "IS (BROKER)" | find "Online"' }
          - { fault: { kind: power, node: MAIL1 } }
          - { within: { time: 10m, expect: { group: CLAIMS, ownerNot: MAIL1, state: Online } } }
          - { run: 'cluster resource "IS (BROKER)" | find "Online"' }
        options:
          - id: fifth
            right: true
            do:
              - { add: MAIL5 }
              - { wait: 10m }
              - { setup: MAIL5 }
              - { wait: 30m }
              - { create: { evs: { name: BROKER, owner: MAIL5, users: 600 } } }
          - { id: passive, do: [{ create: { evs: { name: BROKER, owner: MAIL4, users: 600 } } }] }
          - { id: beside, do: [{ create: { evs: { name: BROKER, owner: MAIL3, users: 600 } } }] }
          - id: storage-group
            do:
              - systemManager:
                  {
                    do: createStorageGroup,
                    server: CORP,
                    storageGroup: Brokerage,
                    logPath: 'G:\Brokerage',
                    systemPath: 'G:\Brokerage',
                  }
        text:
          en:
            question: >-
              The brokerage's mailboxes will be migrated over one weekend. CORP has the lightest load, and its
              node could handle the additional users.

              You need to prepare the cluster to host these mailboxes. Your solution must meet the business
              requirements. What should you do?
            options:
              fifth: Add a fifth node, install Exchange, and create a virtual server on it.
              passive: Create a virtual server on MAIL4, and give it no preferred owners.
              beside: Create a virtual server on MAIL3, and keep MAIL4 passive.
              storage-group: Create a dedicated storage group for the brokerage on CORP.
            why:
              fifth: Four Exchange Virtual Servers require at least five nodes, so that one node remains passive.
              passive:
                This leaves no passive node. With more than two nodes, Exchange requires fewer virtual servers than
                nodes.
              beside: A four-node cluster is limited to three virtual servers, and each node can run only one.
              storage-group: The capacity is sufficient, but the brokerage must have an Exchange Virtual Server of its own.
          de:
            question: >-
              Die Postfächer des Maklerhauses werden an einem Wochenende migriert. CORP ist am geringsten
              ausgelastet; sein Knoten könnte die zusätzlichen Benutzer bewältigen.

              Sie müssen den Cluster auf diese Postfächer vorbereiten und dabei die geschäftlichen
              Anforderungen erfüllen. Was tun Sie?
            options:
              fifth: Einen fünften Knoten hinzufügen, Exchange installieren und dort einen virtuellen Server erstellen.
              passive: Auf MAIL4 einen virtuellen Server erstellen und keine bevorzugten Besitzer festlegen.
              beside: Auf MAIL3 einen virtuellen Server erstellen und MAIL4 passiv lassen.
              storage-group: Auf CORP eine eigene Speichergruppe für das Maklerhaus erstellen.
            why:
              fifth: Vier virtuelle Exchange-Server erfordern mindestens fünf Knoten, damit einer passiv bleibt.
              passive: Es bliebe kein passiver Knoten. Ab drei Knoten verlangt Exchange weniger virtuelle Server als Knoten.
              beside: Vier Knoten erlauben höchstens drei virtuelle Server, und jeder Knoten kann nur einen ausführen.
              storage-group: Die Kapazität reicht, aber das Maklerhaus benötigt einen eigenen virtuellen Exchange-Server.
      - id: 285-marine-store-policy
        kind: multiple
        combined: true
        point: restart-threshold
        cites: [R-49, R-40, R-41]
        handbook: restart
        exhibit:
          kind: command
          node: MAIL1
          run:
            - 'cluster resource "IS (CLAIMS)" /prop:RestartAction,RestartThreshold,RestartPeriod'
            - "cluster group CLAIMS /prop:FailoverThreshold,FailoverPeriod"
        goal:
          - { fail: IS (CLAIMS) }
          - { wait: 50m }
          - { expect: { group: CLAIMS, owner: MAIL1, state: Online } }
          - { fail: IS (CLAIMS) }
          - { within: { time: 10m, expect: { group: CLAIMS, owner: MAIL4, state: Online } } }
        options:
          - {
              id: threshold,
              right: true,
              do: [{ run: 'cluster resource "IS (CLAIMS)" /prop RestartThreshold=1' }],
            }
          - {
              id: period,
              right: true,
              do: [{ run: 'cluster resource "IS (CLAIMS)" /prop RestartPeriod=3600000' }],
            }
          - { id: two, do: [{ run: 'cluster resource "IS (CLAIMS)" /prop RestartThreshold=2' }] }
          - { id: group-threshold, do: [{ run: "cluster group CLAIMS /prop FailoverThreshold=1" }] }
          - { id: group-period, do: [{ run: "cluster group CLAIMS /prop FailoverPeriod=1" }] }
        text:
          en:
            question: >-
              The current settings of the CLAIMS group and its Information Store resource are shown in the
              exhibit.

              You need to define how the cluster responds when this resource fails. Your solution must meet
              the technical requirements. Which two actions should you perform? Each correct answer presents
              part of the solution. (Choose two.)
            exhibit: Properties of the Information Store resource and its group
            options:
              threshold: Set the resource's RestartThreshold to 1.
              period: Set the resource's RestartPeriod to 3600000.
              two: Set the resource's RestartThreshold to 2.
              group-threshold: Set the group's FailoverThreshold to 1.
              group-period: Set the group's FailoverPeriod to 1.
            why:
              threshold: One restart is allowed, so the second failure in the period causes a failover.
              period:
                The period is in milliseconds. With the current 15 minutes, failures that are further apart are not
                added up.
              two: This allows two restarts, so the group fails over only at the third failure.
              group-threshold: This limits how often the group can fail over. It does not determine when a failover starts.
              group-period: This is the period in which failovers are counted, not resource failures.
          de:
            question: >-
              Sie prüfen die Einstellungen der Gruppe CLAIMS und ihrer Informationsspeicherressource (siehe
              Abbildung).

              Sie müssen gemäß den technischen Anforderungen festlegen, wie der Cluster auf Ausfälle dieser
              Ressource reagiert. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der
              Lösung. (Wählen Sie zwei Antworten.)
            exhibit: Eigenschaften der Informationsspeicherressource und ihrer Gruppe
            options:
              threshold: RestartThreshold der Ressource auf 1 setzen.
              period: RestartPeriod der Ressource auf 3600000 setzen.
              two: RestartThreshold der Ressource auf 2 setzen.
              group-threshold: FailoverThreshold der Gruppe auf 1 setzen.
              group-period: FailoverPeriod der Gruppe auf 1 setzen.
            why:
              threshold: Ein Neustart ist erlaubt; der zweite Ausfall im Zeitraum löst das Failover aus.
              period:
                Der Zeitraum wird in Millisekunden angegeben. Bisher zählen nur Ausfälle innerhalb von 15 Minuten
                zusammen.
              two: Das erlaubt zwei Neustarts, sodass erst der dritte Ausfall ein Failover auslöst.
              group-threshold: Das begrenzt die Zahl der Failover, bestimmt aber nicht, wann eines beginnt.
              group-period: In diesem Zeitraum werden Failover gezählt, keine Ressourcenausfälle.
