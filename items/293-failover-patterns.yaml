items:
  - id: 293-two-tenants-four-nodes
    point: possible-owners
    kind: multiple
    combined: true
    objective: 70-293.plan-clusters
    cites: [T-4, R-52, P-13]
    handbook: modes
    given:
      nodes: [H1, H2, H3, H4]
      groups:
        - { name: PAYROLL, owner: H1, resources: [{ name: Payroll }] }
        - { name: SHOP, owner: H3, resources: [{ name: Shop }] }
    goal:
      - { fault: { kind: power, node: H1 } }
      - { within: { time: 2m, expect: { group: PAYROLL, owner: H2, state: Online } } }
      - { fault: { kind: power, node: H2 } }
      - { never: { for: 3m, expect: { group: PAYROLL, ownerIn: [H3, H4], state: Online } } }
      - { heal: { kind: power, node: H1 } }
      - { heal: { kind: power, node: H2 } }
      - { wait: 10m }
      - { fault: { kind: power, node: H3 } }
      - { within: { time: 2m, expect: { group: SHOP, owner: H4, state: Online } } }
      - { fault: { kind: power, node: H4 } }
      - { never: { for: 3m, expect: { group: SHOP, ownerIn: [H1, H2], state: Online } } }
    options:
      - { id: payroll, right: true, do: [{ set: { resource: Payroll, possibleOwners: [H1, H2] } }] }
      - { id: shop, right: true, do: [{ set: { resource: Shop, possibleOwners: [H3, H4] } }] }
      - { id: payroll-preferred, do: [{ set: { group: PAYROLL, preferredOwners: [H1, H2] } }] }
      - { id: shop-preferred, do: [{ set: { group: SHOP, preferredOwners: [H3, H4] } }] }
      - {
          id: class,
          do:
            [
              { set: { group: PAYROLL, antiAffinity: [Tenant] } },
              { set: { group: SHOP, antiAffinity: [Tenant] } },
            ],
        }
    text:
      en:
        question: >-
          A hosting company runs two customers' applications on a four-node Windows Server 2003 cluster that
          uses a quorum disk. One customer pays for H1 and H2, and its payroll application runs on H1. The other pays for H3 and H4, and its online store runs on H3.

          You need to ensure that each application can fail over but never runs on the other customer's nodes.
          Which two actions should you perform? Each correct answer presents part of the solution. (Choose
          two.)
        options:
          payroll: Make H1 and H2 the possible owners of the payroll resources.
          shop: Make H3 and H4 the possible owners of the store resources.
          payroll-preferred: Make H1 and H2 the preferred owners of the payroll group.
          shop-preferred: Make H3 and H4 the preferred owners of the store group.
          class: Assign the same anti-affinity class to the payroll and store groups.
        why:
          payroll: Possible owners define a failover pair that the application cannot leave.
          shop: Each application needs its own restriction, because the lists apply to individual resources.
          payroll-preferred: If both preferred owners fail, the group moves to H3 or H4.
          shop-preferred: If both preferred owners fail, the group moves to H1 or H2.
          class: This avoids only the node that currently hosts the other group, not the other customer's idle node.
      de:
        question: >-
          Ein Hostinganbieter betreibt die Anwendungen zweier Kunden auf einem Windows Server 2003-Cluster mit
          vier Knoten und Quorumdatenträger. Ein Kunde hat H1 und H2 gemietet; seine Lohnabrechnung läuft auf H1.
          Der andere hat H3 und H4 gemietet; sein Onlineshop läuft auf H3.

          Jede Anwendung muss ein Failover ausführen können, darf aber nie auf den Knoten des anderen Kunden
          laufen. Welche zwei Aktionen führen Sie aus? Jede richtige Antwort ist ein Teil der Lösung. (Wählen
          Sie zwei Antworten.)
        options:
          payroll: H1 und H2 als mögliche Besitzer der Lohnabrechnungsressourcen festlegen.
          shop: H3 und H4 als mögliche Besitzer der Onlineshop-Ressourcen festlegen.
          payroll-preferred: H1 und H2 als bevorzugte Besitzer der Lohnabrechnungsgruppe festlegen.
          shop-preferred: H3 und H4 als bevorzugte Besitzer der Onlineshop-Gruppe festlegen.
          class: Den Gruppen beider Kunden dieselbe Antiaffinitätsklasse zuweisen.
        why:
          payroll: Mögliche Besitzer legen ein Failoverpaar fest, das die Anwendung nicht verlassen kann.
          shop: Jede Anwendung braucht ihre eigene Einschränkung, da die Listen für einzelne Ressourcen gelten.
          payroll-preferred: Fallen beide bevorzugten Besitzer aus, wechselt die Gruppe zu H3 oder H4.
          shop-preferred: Fallen beide bevorzugten Besitzer aus, wechselt die Gruppe zu H1 oder H2.
          class: Das meidet nur den Knoten mit der anderen Gruppe, nicht den freien Knoten des anderen Kunden.
  - id: 293-closing-the-ring
    objective: 70-293.plan-clusters
    point: 293-preferred-owner-order
    cites: [T-6, P-14]
    handbook: modes
    given:
      nodes: [R1, R2, R3, R4]
      groups:
        - { name: NORTH, owner: R1, preferredOwners: [R1, R2, R3, R4], resources: [{ name: North }] }
        - { name: EAST, owner: R2, preferredOwners: [R2, R3, R4, R1], resources: [{ name: East }] }
        - { name: WEST, owner: R4, preferredOwners: [R4, R1, R2, R3], resources: [{ name: West }] }
        - { name: SOUTH, owner: R3, resources: [{ name: South }] }
    goal:
      - { fault: { kind: power, node: R3 } }
      - { within: { time: 2m, expect: { group: SOUTH, owner: R4, state: Online } } }
      - { fault: { kind: power, node: R4 } }
      - { within: { time: 2m, expect: { group: SOUTH, owner: R1, state: Online } } }
    options:
      - { id: ring, right: true, do: [{ set: { group: SOUTH, preferredOwners: [R3, R4, R1, R2] } }] }
      - { id: target, do: [{ set: { group: SOUTH, preferredOwners: [R4, R1, R3, R2] } }] }
      - { id: reverse, do: [{ set: { group: SOUTH, preferredOwners: [R3, R2, R1, R4] } }] }
      - { id: swapped, do: [{ set: { group: SOUTH, preferredOwners: [R3, R4, R2, R1] } }] }
    text:
      en:
        question: >-
          A retailer runs one regional application on each node of a four-node Windows Server 2003 cluster
          that uses a quorum disk. The design is a failover ring: a failed node's groups move to the next
          available node in the order R1, R2, R3, R4 and back to R1. You are adding the group SOUTH, which
          runs on R3.

          You need to ensure that SOUTH follows the ring, even after a second node failure. Which preferred
          owners list should you configure?
        options:
          {
            ring: "R3, R4, R1, R2",
            target: "R4, R1, R3, R2",
            reverse: "R3, R2, R1, R4",
            swapped: "R3, R4, R2, R1",
          }
        why:
          ring: The group moves to the node that follows its current owner in the list, so it goes to R4 and then to R1.
          target: A failover continues from the current owner, not from the top of the list, so the group goes to R2.
          reverse: The group goes to R2, which is the opposite direction.
          swapped: The first failover is correct, but the second goes to R2 instead of R1.
      de:
        question: >-
          Ein Händler betreibt auf jedem Knoten eines Windows Server 2003-Clusters mit vier Knoten und
          Quorumdatenträger eine regionale Anwendung. Der Cluster ist als Failoverring ausgelegt: Gruppen wechseln zum
          nächsten verfügbaren Knoten in der Folge R1, R2, R3, R4 und wieder R1. Sie fügen die Gruppe SOUTH
          hinzu, die auf R3 läuft.

          SOUTH muss auch nach einem zweiten Knotenausfall dem Ring folgen. Welche Liste bevorzugter Besitzer
          konfigurieren Sie?
        options:
          {
            ring: "R3, R4, R1, R2",
            target: "R4, R1, R3, R2",
            reverse: "R3, R2, R1, R4",
            swapped: "R3, R4, R2, R1",
          }
        why:
          ring: Die Gruppe wechselt zum Nachfolger des aktuellen Besitzers in der Liste, also zu R4 und dann zu R1.
          target: Ein Failover setzt beim aktuellen Besitzer an, nicht am Listenanfang. Die Gruppe wechselt zu R2.
          reverse: Die Gruppe wechselt zu R2, also in die Gegenrichtung.
          swapped: Das erste Failover stimmt, das zweite führt aber zu R2 statt zu R1.
  - id: 293-documenting-failover-targets
    kind: match
    objective: 70-293.plan-clusters
    point: 293-preferred-owner-order
    cites: [P-14, P-13]
    handbook: owners
    stated: [nodeOrder]
    given:
      nodes: [S1, S2, S3, S4, S5]
      groups: [{ name: LEDGER, owner: S3, resources: [{ name: Ledger }] }]
    options:
      - id: next
        do:
          [
            { set: { group: LEDGER, preferredOwners: [S3, S5] } },
            { fault: { kind: power, node: S3 } },
            { wait: 2m },
          ]
        holds: [{ expect: { group: LEDGER, owner: S5, state: Online } }]
      - id: middle
        do:
          [
            { set: { group: LEDGER, preferredOwners: [S5, S3, S4] } },
            { fault: { kind: power, node: S3 } },
            { wait: 2m },
          ]
        holds: [{ expect: { group: LEDGER, owner: S4, state: Online } }]
      - id: last
        do:
          [
            { set: { group: LEDGER, preferredOwners: [S1, S3] } },
            { fault: { kind: power, node: S3 } },
            { wait: 2m },
          ]
        holds: [{ expect: { group: LEDGER, owner: S2, state: Online } }]
      - id: unlisted
        do:
          [
            { set: { group: LEDGER, preferredOwners: [S2, S3] } },
            { fault: { kind: power, node: S3 } },
            { wait: 2m },
          ]
        holds: [{ expect: { group: LEDGER, owner: S1, state: Online } }]
    text:
      en:
        question: >-
          You are planning capacity for a five-node Windows Server 2003 cluster at an accounting firm. The
          nodes S1 through S5 have the node IDs 1 through 5, and all of them are up and are possible owners.
          The LEDGER group runs on S3. Your team has suggested four preferred owners lists for the group.

          You need to document where LEDGER moves if S3 fails. Which node takes over with each list?
        options: { next: "S3, S5", middle: "S5, S3, S4", last: "S1, S3", unlisted: "S2, S3" }
        partners: { next: S5, middle: S4, last: S2, unlisted: S1 }
        why:
          next: S5 follows the current owner in the list.
          middle: The search continues after S3 and does not start at the top of the list.
          last: The cluster appends the other nodes in ID order, which gives S1, S3, S2, S4, S5.
          unlisted: The complete list is S2, S3, S1, S4, S5, so a node that is not preferred takes over.
      de:
        question: >-
          Sie planen für eine Steuerberatung die Kapazität eines Windows Server 2003-Clusters mit fünf Knoten.
          S1 bis S5 haben die Knoten-IDs 1 bis 5, sind aktiv und als mögliche Besitzer eingetragen. Die Gruppe LEDGER läuft
          auf S3. Ihr Team hat vier Listen bevorzugter Besitzer vorgeschlagen.

          Sie müssen dokumentieren, wohin LEDGER bei einem Ausfall von S3 wechselt. Welcher Knoten übernimmt
          bei welcher Liste?
        options: { next: "S3, S5", middle: "S5, S3, S4", last: "S1, S3", unlisted: "S2, S3" }
        partners: { next: S5, middle: S4, last: S2, unlisted: S1 }
        why:
          next: S5 folgt in der Liste auf den aktuellen Besitzer.
          middle: Die Suche geht nach S3 weiter und beginnt nicht am Listenanfang.
          last: Der Cluster hängt die übrigen Knoten nach ihrer ID an. Das ergibt S1, S3, S2, S4, S5.
          unlisted: Die vollständige Liste lautet S2, S3, S1, S4, S5. Ein nicht bevorzugter Knoten übernimmt.
  - id: 293-one-standby-for-three
    point: possible-owners
    objective: 70-293.plan-clusters
    cites: [T-5, R-52]
    handbook: modes
    given:
      nodes: [LAB1, LAB2, LAB3, LAB4]
      quorum: { kind: disk, owner: LAB4 }
      groups:
        - { name: BLOOD, owner: LAB1, resources: [{ name: Blood }] }
        - { name: TISSUE, owner: LAB2, resources: [{ name: Tissue }] }
        - { name: GENETICS, owner: LAB3, resources: [{ name: Genetics }] }
    exhibit:
      kind: console
      node: LAB1
      console: cluster-administrator
      open: [{ press: "ui:button.ok" }, { select: "consoles-cluadmin:folder.groups" }]
    goal:
      - { fault: { kind: power, node: LAB2 } }
      - { within: { time: 2m, expect: { group: TISSUE, owner: LAB4, state: Online } } }
      - { fault: { kind: power, node: LAB4 } }
      - { never: { for: 3m, expect: { group: TISSUE, ownerIn: [LAB1, LAB3], state: Online } } }
    options:
      - { id: standby, right: true, do: [{ set: { resource: Tissue, possibleOwners: [LAB2, LAB4] } }] }
      - id: class
        do:
          - { set: { group: BLOOD, antiAffinity: [Analysis] } }
          - { set: { group: TISSUE, antiAffinity: [Analysis] } }
          - { set: { group: GENETICS, antiAffinity: [Analysis] } }
      - { id: preferred, do: [{ set: { group: TISSUE, preferredOwners: [LAB2, LAB4] } }] }
      - id: standby-only
        do:
          - { set: { group: TISSUE, preferredOwners: [LAB4], failback: immediate } }
    text:
      en:
        question: >-
          A medical laboratory has a Windows Server 2003 cluster with a quorum disk and four nodes, LAB1
          through LAB4. Its groups are shown in the exhibit. Each analysis application uses nearly all of a
          node's memory, so the design reserves one node as a hot standby.

          You need to ensure that TISSUE fails over to the standby node. It must never move to another
          application's usual node, even if the standby is down. What should you do?
        exhibit: >-
          Cluster Administrator lists four groups, all online. BLOOD is owned by LAB1, TISSUE by LAB2,
          GENETICS by LAB3 and the Cluster Group by LAB4.
        options:
          standby: "Set the possible owners of the TISSUE resources to LAB2 and LAB4."
          class: "Give the application groups the same anti-affinity class."
          preferred: "Set the preferred owners of the TISSUE group to LAB2 and LAB4."
          standby-only: "Make LAB4 the preferred owner of TISSUE, and allow failback."
        why:
          standby: LAB4 hosts no application, and possible owners exclude the other active nodes.
          class: >-
            The first failover is correct, but the cluster ignores anti-affinity when only active nodes are
            left.
          preferred: The first failover is correct, but if LAB4 is down, the group moves to an active node.
          standby-only: >-
            A preferred owner does not exclude the other nodes, so TISSUE can still fail over to an active
            node.
      de:
        question: >-
          Ein medizinisches Labor hat einen Windows Server 2003-Cluster mit Quorumdatenträger und den Knoten
          LAB1 bis LAB4 (Gruppen siehe Abbildung). Jede Analyseanwendung belegt fast den gesamten
          Arbeitsspeicher eines Knotens. Deshalb ist ein Knoten als Hot Standby reserviert.

          TISSUE muss beim Failover zum Standbyknoten wechseln und darf auch bei dessen Ausfall nie auf einem
          Knoten laufen, der für eine andere Anwendung vorgesehen ist. Was tun Sie?
        exhibit: >-
          Die Clusterverwaltung zeigt vier Gruppen, die alle online sind. BLOOD läuft auf LAB1, TISSUE auf LAB2, GENETICS auf LAB3 und die Clustergruppe auf LAB4.
        options:
          standby: "LAB2 und LAB4 als mögliche Besitzer der Ressourcen von TISSUE festlegen."
          class: "Den drei Anwendungsgruppen dieselbe Antiaffinitätsklasse zuweisen."
          preferred: "LAB2 und LAB4 als bevorzugte Besitzer der Gruppe TISSUE festlegen."
          standby-only: "LAB4 als bevorzugten Besitzer von TISSUE festlegen und Failback zulassen."
        why:
          standby: LAB4 führt keine Anwendung aus, und die möglichen Besitzer schließen die anderen aktiven Knoten aus.
          class: >-
            Das erste Failover stimmt. Sind nur noch aktive Knoten übrig, ignoriert der Cluster die
            Antiaffinität jedoch.
          preferred: Das erste Failover stimmt. Fehlt LAB4, wechselt die Gruppe aber zu einem aktiven Knoten.
          standby-only: >-
            Ein bevorzugter Besitzer schließt die anderen Knoten nicht aus. TISSUE kann weiterhin zu einem
            aktiven Knoten wechseln.
  - id: 293-two-heavy-databases
    objective: 70-293.plan-clusters
    point: 285-anti-affinity
    cites: [P-21, P-6]
    handbook: anti-affinity
    given:
      nodes: [DB1, DB2, DB3]
      groups:
        - { name: BILLING, owner: DB1, preferredOwners: [DB1, DB2, DB3], resources: [{ name: Billing }] }
        - { name: METERS, owner: DB2, preferredOwners: [DB2, DB3, DB1], resources: [{ name: Meters }] }
    goal:
      - { fault: { kind: power, node: DB1 } }
      - { within: { time: 2m, expect: { group: BILLING, owner: DB3, state: Online } } }
      - { heal: { kind: power, node: DB1 } }
      - { wait: 10m }
      - { fault: { kind: power, node: DB2 } }
      - { within: { time: 2m, expect: { group: METERS, owner: DB1, state: Online } } }
      - { fault: { kind: power, node: DB3 } }
      - { within: { time: 2m, expect: { group: BILLING, owner: DB1, state: Online } } }
    options:
      - {
          id: same,
          right: true,
          do:
            [
              { set: { group: BILLING, antiAffinity: [Heavy] } },
              { set: { group: METERS, antiAffinity: [Heavy] } },
            ],
        }
      - {
          id: different,
          do:
            [
              { set: { group: BILLING, antiAffinity: [Billing] } },
              { set: { group: METERS, antiAffinity: [Meters] } },
            ],
        }
      - {
          id: possible,
          do:
            [
              { set: { resource: Billing, possibleOwners: [DB1, DB3] } },
              { set: { resource: Meters, possibleOwners: [DB2, DB3] } },
            ],
        }
      - {
          id: preferred,
          do:
            [
              { set: { group: BILLING, preferredOwners: [DB1, DB3] } },
              { set: { group: METERS, preferredOwners: [DB2, DB3] } },
            ],
        }
    text:
      en:
        question: >-
          A water utility runs BILLING on DB1 and METERS on DB2. DB3 is the idle third node of the Windows
          Server 2003 cluster, which uses a quorum disk. The applications are slow when they share a node.
          Failback is prevented, so the idle node changes over time.

          You need to ensure that a failover always selects the idle node if there is one. If just one node is
          left, both applications must run on it. What should you do?
        options:
          same: Give both groups the same AntiAffinityClassNames value.
          different: Give each group its own AntiAffinityClassNames value.
          possible: Limit each resource's possible owners to its current node and DB3.
          preferred: Limit each group's preferred owners to its current node and DB3.
        why:
          same: The cluster avoids a node that hosts the same class but uses it if there is no alternative.
          different: Only groups that share a class name avoid each other.
          possible: METERS could not use DB1, even if that node were idle or the last one running.
          preferred: After BILLING has moved to DB3, METERS also fails over to DB3 although DB1 is idle.
      de:
        question: >-
          Ein Wasserversorger betreibt BILLING auf DB1 und METERS auf DB2. DB3 ist der freie dritte Knoten des
          Windows Server 2003-Clusters mit Quorumdatenträger. Auf einem gemeinsamen Knoten sind die
          Anwendungen langsam. Da kein Failback zugelassen ist, ändert sich mit der Zeit, welcher Knoten frei
          ist.

          Ein Failover muss stets den freien Knoten wählen, sofern es einen gibt. Bleibt nur ein Knoten übrig,
          müssen beide Anwendungen dort laufen. Was tun Sie?
        options:
          same: Beiden Gruppen denselben Wert für AntiAffinityClassNames geben.
          different: Jeder Gruppe einen eigenen Wert für AntiAffinityClassNames geben.
          possible: Die möglichen Besitzer jeder Ressource auf den aktuellen Knoten und DB3 beschränken.
          preferred: Die bevorzugten Besitzer jeder Gruppe auf den aktuellen Knoten und DB3 beschränken.
        why:
          same: Der Cluster meidet Knoten mit derselben Klasse, nutzt sie aber, wenn es keine Alternative gibt.
          different: Nur Gruppen mit demselben Klassennamen weichen einander aus.
          possible: METERS könnte DB1 nicht nutzen, selbst wenn dieser frei oder der letzte laufende Knoten wäre.
          preferred: Ist BILLING zu DB3 gewechselt, folgt METERS beim Failover dorthin, obwohl DB1 frei ist.
  - id: 293-reports-on-production-node
    point: possible-owners
    objective: 70-293.plan-clusters
    cites: [P-21, R-52]
    handbook: anti-affinity
    given:
      nodes: [P1, P2, P3]
      quorum: { kind: disk, owner: P1 }
      groups:
        - {
            name: CONTROL,
            owner: P1,
            antiAffinity: [Plant],
            resources: [{ name: Control, possibleOwners: [P1] }],
          }
        - { name: REPORTS, owner: P2, antiAffinity: [Plant], resources: [{ name: Reports }] }
    steps:
      - { fault: { kind: power, node: P3 } }
      - { wait: 1m }
      - { fault: { kind: power, node: P2 } }
      - { wait: 2m }
      - { heal: { kind: power, node: P2 } }
      - { heal: { kind: power, node: P3 } }
      - { wait: 10m }
      - { expect: { group: REPORTS, owner: P1 } }
      - { move: { group: REPORTS, to: P2 } }
      - { wait: 1m }
    exhibit: { kind: command, node: P1, run: ["cluster group", "cluster group /prop:AntiAffinityClassNames"] }
    goal:
      - { fault: { kind: power, node: P2 } }
      - { within: { time: 2m, expect: { group: REPORTS, owner: P3, state: Online } } }
      - { fault: { kind: power, node: P3 } }
      - { never: { for: 3m, expect: { group: REPORTS, owner: P1, state: Online } } }
    options:
      - { id: possible, right: true, do: [{ run: "cluster resource Reports /removeowner:P1" }] }
      - { id: class, do: [{ run: "cluster group REPORTS /prop AntiAffinityClassNames=Reports" }] }
      - { id: preferred, do: [{ run: "cluster group REPORTS /setowners:P2,P3" }] }
      - { id: failback, do: [{ run: "cluster group REPORTS /prop AutoFailbackType=1" }] }
    text:
      en:
        question: >-
          A paper mill has a three-node Windows Server 2003 cluster with a quorum disk. Its groups are shown
          in the exhibit. When P2 and P3 lost power last week, REPORTS, which contains the resource Reports,
          moved to P1 and slowed down the production control system.

          You need to ensure that REPORTS never runs on P1, even if the group then stays offline. REPORTS must still fail
          over between the other nodes. Which command should you run?
        exhibit: Group owners and anti-affinity classes
        options:
          possible: cluster resource Reports /removeowner:P1
          class: cluster group REPORTS /prop AntiAffinityClassNames=Reports
          preferred: cluster group REPORTS /setowners:P2,P3
          failback: cluster group REPORTS /prop AutoFailbackType=1
        why:
          possible: Possible owners are a strict limit, whereas anti-affinity is ignored when no other node is
            available.
          class: The groups would no longer share a class, so the cluster would not even try to separate them.
          preferred: This sets preferred owners. P1 is still used when neither of them is available.
          failback: Failback can return a group later, but it does not prevent the failover to P1.
      de:
        question: >-
          Eine Papierfabrik hat einen Windows Server 2003-Cluster mit drei Knoten und Quorumdatenträger
          (Gruppen siehe Abbildung). Als letzte Woche bei P2 und P3 der Strom ausfiel, wechselte REPORTS mit
          der Ressource Reports zu P1 und bremste die Produktionssteuerung.

          REPORTS darf nie auf P1 laufen, selbst wenn die Gruppe dann offline bleibt. Zwischen den anderen
          Knoten muss ein Failover möglich bleiben. Welchen Befehl führen Sie aus?
        exhibit: Besitzer und Antiaffinitätsklassen der Gruppen
        options:
          possible: cluster resource Reports /removeowner:P1
          class: cluster group REPORTS /prop AntiAffinityClassNames=Reports
          preferred: cluster group REPORTS /setowners:P2,P3
          failback: cluster group REPORTS /prop AutoFailbackType=1
        why:
          possible:
            Mögliche Besitzer sind eine feste Grenze. Antiaffinität wird dagegen ignoriert, wenn kein anderer
            Knoten verfügbar ist.
          class:
            Die Gruppen hätten keine gemeinsame Klasse mehr, und der Cluster würde sie gar nicht erst zu trennen
            versuchen.
          preferred: Das legt bevorzugte Besitzer fest. Fehlen beide, wird P1 weiterhin verwendet.
          failback: Ein Failback kann die Gruppe später zurückholen, verhindert aber nicht das Failover zu P1.
  - id: 293-twelve-small-groups
    objective: 70-293.plan-clusters
    cites: [T-7, P-16, P-14]
    handbook: modes
    given:
      nodes: [W1, W2, W3, W4]
      groups:
        [{ name: "JOB{n}", count: 12, owner: W1, preferredOwners: [W1], resources: [{ name: "Job{n}" }] }]
    goal:
      - { fault: { kind: power, node: W1 } }
      - { within: { time: 2m, expect: { groups: "JOB*", ownersAtLeast: 2, allState: Online } } }
    options:
      - id: empty
        right: true
        do:
          - { set: { group: JOB1, preferredOwners: [] } }
          - { set: { group: JOB2, preferredOwners: [] } }
          - { set: { group: JOB3, preferredOwners: [] } }
          - { set: { group: JOB4, preferredOwners: [] } }
          - { set: { group: JOB5, preferredOwners: [] } }
          - { set: { group: JOB6, preferredOwners: [] } }
          - { set: { group: JOB7, preferredOwners: [] } }
          - { set: { group: JOB8, preferredOwners: [] } }
          - { set: { group: JOB9, preferredOwners: [] } }
          - { set: { group: JOB10, preferredOwners: [] } }
          - { set: { group: JOB11, preferredOwners: [] } }
          - { set: { group: JOB12, preferredOwners: [] } }
      - id: all
        do:
          - { set: { group: JOB1, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB2, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB3, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB4, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB5, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB6, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB7, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB8, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB9, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB10, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB11, preferredOwners: [W1, W2, W3, W4] } }
          - { set: { group: JOB12, preferredOwners: [W1, W2, W3, W4] } }
      - id: others
        do:
          - { set: { group: JOB1, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB2, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB3, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB4, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB5, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB6, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB7, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB8, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB9, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB10, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB11, preferredOwners: [W2, W3, W4] } }
          - { set: { group: JOB12, preferredOwners: [W2, W3, W4] } }
      - id: failback
        do:
          - { set: { group: JOB1, failback: immediate } }
          - { set: { group: JOB2, failback: immediate } }
          - { set: { group: JOB3, failback: immediate } }
          - { set: { group: JOB4, failback: immediate } }
          - { set: { group: JOB5, failback: immediate } }
          - { set: { group: JOB6, failback: immediate } }
          - { set: { group: JOB7, failback: immediate } }
          - { set: { group: JOB8, failback: immediate } }
          - { set: { group: JOB9, failback: immediate } }
          - { set: { group: JOB10, failback: immediate } }
          - { set: { group: JOB11, failback: immediate } }
          - { set: { group: JOB12, failback: immediate } }
    text:
      en:
        question: >-
          A translation agency runs 12 small application groups on W1, one of four nodes in a Windows Server
          2003 cluster. Each group lists W1 as its only preferred owner. When W1 failed, all 12 groups moved
          to the same node and overloaded it. Groups are added and removed every week.

          You need to spread the groups across the surviving nodes after a node failure, without maintaining
          different settings for each group. What should you do for every group?
        options:
          empty: Clear the list of preferred owners.
          all: List W1, W2, W3 and W4 as preferred owners.
          others: List W2, W3 and W4 as preferred owners.
          failback: Allow immediate failback.
        why:
          empty: After a node failure, the cluster selects a random node for each group that has no preferred owners.
          all: Every group moves to the node that follows W1 in the list, so all of them go to W2.
          others: Identical lists produce the same target for every group.
          failback: The groups return to W1 sooner, but they still share one node while it is down.
      de:
        question: >-
          Ein Übersetzungsbüro betreibt 12 kleine Anwendungsgruppen auf W1, einem von vier Knoten eines
          Windows Server 2003-Clusters. W1 ist jeweils der einzige bevorzugte Besitzer. Als W1 ausfiel,
          wechselten alle 12 Gruppen zum selben Knoten und überlasteten ihn. Jede Woche kommen Gruppen hinzu
          oder entfallen.

          Nach einem Knotenausfall sollen sich die Gruppen auf die übrigen Knoten verteilen, ohne dass Sie
          unterschiedliche Gruppeneinstellungen pflegen müssen. Was tun Sie für jede Gruppe?
        options:
          empty: Die Liste der bevorzugten Besitzer leeren.
          all: W1, W2, W3 und W4 als bevorzugte Besitzer eintragen.
          others: W2, W3 und W4 als bevorzugte Besitzer eintragen.
          failback: Sofortiges Failback zulassen.
        why:
          empty:
            Nach einem Knotenausfall wählt der Cluster für jede Gruppe ohne bevorzugte Besitzer einen zufälligen
            Knoten.
          all: Jede Gruppe wechselt zum Nachfolger von W1 in der Liste, also alle zu W2.
          others: Gleiche Listen ergeben für jede Gruppe dasselbe Ziel.
          failback: Die Gruppen kehren früher zu W1 zurück, teilen sich während des Ausfalls aber weiter einen Knoten.
  - id: 293-pair-loses-both-nodes
    point: possible-owners
    objective: 70-293.plan-clusters
    cites: [T-11, R-52]
    handbook: modes
    given:
      nodes: [A1, A2, B1, B2]
      quorum: { kind: disk, owner: B1 }
      groups:
        - { name: CREW, owner: A1, resources: [{ name: Crew Planner, possibleOwners: [A1, A2] }] }
        - { name: CARGO, owner: B1, resources: [{ name: Cargo, possibleOwners: [B1, B2] }] }
    steps:
      - { fault: { kind: power, node: A1 } }
      - { wait: 2m }
      - { fault: { kind: power, node: A2 } }
      - { wait: 2m }
      - { heal: { kind: power, node: A1 } }
      - { heal: { kind: power, node: A2 } }
      - { wait: 10m }
      - { set: { group: CREW, preferredOwners: [A1, A2] } }
    exhibit:
      {
        kind: command,
        node: B1,
        run: ['cluster resource "Crew Planner" /listowners', "cluster group CREW /listowners"],
      }
    goal:
      - { fault: { kind: power, node: A1 } }
      - { fault: { kind: power, node: A2 } }
      - { wait: 3m }
      - { expect: { group: CREW, owner: B2, state: Online } }
      - { fault: { kind: power, node: B2 } }
      - { never: { for: 3m, expect: { group: CREW, owner: B1, state: Online } } }
    options:
      - { id: one, right: true, do: [{ set: { resource: Crew Planner, possibleOwners: [A1, A2, B2] } }] }
      - id: class
        do:
          - { set: { resource: Crew Planner, possibleOwners: [A1, A2, B1, B2] } }
          - { set: { group: CREW, antiAffinity: [Airline] } }
          - { set: { group: CARGO, antiAffinity: [Airline] } }
      - { id: preferred, do: [{ set: { group: CREW, preferredOwners: [A1, A2, B2] } }] }
      - id: all
        do:
          - { set: { resource: Crew Planner, possibleOwners: [A1, A2, B1, B2] } }
          - { set: { group: CREW, preferredOwners: [A1, A2, B2] } }
    text:
      en:
        question: >-
          An airline's Windows Server 2003 cluster uses a quorum disk and two failover pairs. CREW uses A1 and
          A2, which share a rack. CARGO runs on B1, and B2 is idle. When the rack lost power, CREW stayed
          offline. Its owner lists are shown in the exhibit, and its application is installed on all nodes.

          You need to ensure that CREW survives the loss of the rack but never runs on B1. What should you do?
        exhibit: Owner lists of the CREW group and its only resource
        options:
          one: Add B2 to the possible owners of the resource.
          class: "Make all nodes possible owners, and give CREW and CARGO the same anti-affinity class."
          preferred: Add B2 to the preferred owners of the group.
          all: Make all nodes possible owners, and add B2 to the preferred owners.
        why:
          one: A failover pair cannot survive the loss of both of its nodes. A third possible owner provides a target.
          class: "Anti-affinity is only a preference. If B2 is also down, CREW moves to B1."
          preferred: B2 is still not a possible owner, so the cluster skips it.
          all: Preferred owners do not exclude other nodes. If B2 is also down, CREW moves to B1.
      de:
        question: >-
          Der Windows Server 2003-Cluster einer Fluggesellschaft hat einen Quorumdatenträger und zwei
          Failoverpaare. CREW nutzt A1 und A2, die in einem Rack stehen. CARGO läuft auf B1; B2 ist frei. Als
          im Rack der Strom ausfiel, blieb CREW offline (Besitzerlisten siehe Abbildung). Die Anwendung ist
          auf allen Knoten installiert.

          CREW muss den Ausfall des Racks überstehen, darf aber nie auf B1 laufen. Was tun Sie?
        exhibit: Besitzerlisten der Gruppe CREW und ihrer einzigen Ressource
        options:
          one: B2 den möglichen Besitzern der Ressource hinzufügen.
          class: >-
            Alle Knoten als mögliche Besitzer festlegen und CREW und CARGO dieselbe Antiaffinitätsklasse
            zuweisen.
          preferred: B2 den bevorzugten Besitzern der Gruppe hinzufügen.
          all: Alle Knoten als mögliche Besitzer festlegen und B2 den bevorzugten Besitzern hinzufügen.
        why:
          one:
            Ein Failoverpaar übersteht den Ausfall beider Knoten nicht. Ein dritter möglicher Besitzer schafft ein
            Ziel.
          class: "Antiaffinität ist keine feste Grenze. Fällt auch B2 aus, wechselt CREW zu B1."
          preferred: B2 ist weiterhin kein möglicher Besitzer und wird übersprungen.
          all: Bevorzugte Besitzer schließen andere Knoten nicht aus. Fällt auch B2 aus, wechselt CREW zu B1.
