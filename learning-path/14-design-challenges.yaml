title: { en: Design challenges, de: Entwurfsaufgaben }
summary:
  en: Design a cluster for a customer's budget and downtime target, and test it against every failure.
  de: >-
    Entwerfen Sie einen Cluster, der Budget und Verfügbarkeitsziel eines Kunden einhält, und testen Sie ihn
    gegen jeden Ausfall.
track: design
labs:
  - 55-design-small-office
  - 56-design-virtual-servers
  - 57-design-webmail
  - 58-design-two-sites
  - 59-design-inherited-cluster
  - 60-design-for-maintenance
handbook: [designs, hardware, best-practice]
practice: [designs, hardware, failover, recovery-objectives]
given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }] }

introduction:
  - id: shared-parts
    title: { en: Shared components, de: Gemeinsam genutzte Komponenten }
    idea:
      en: >-
        A second node protects you only against the failure of a server. Anything that both nodes depend on is
        still a single point of failure: the client network, the storage array, the power feed and Active
        Directory. The failure test finds these parts by breaking each one in turn in a copy of your cluster.
      de: >-
        Ein zweiter Knoten schützt nur vor dem Ausfall eines Servers. Alles, wovon beide Knoten abhängen,
        bleibt ein Single Point of Failure: das Clientnetzwerk, das Speicherarray, die Stromversorgung und
        Active Directory. Der Ausfalltest findet diese Komponenten, indem er sie in einer Kopie Ihres Clusters
        nacheinander ausfallen lässt.
    picture: { subject: [singlePoints], context: [users, directory] }
    question:
      cites: [W-19, F-5]
      text:
        en: Both nodes reach the users through the same switch. That switch fails. What happens?
        de: Beide Knoten erreichen die Benutzer über denselben Switch. Dieser Switch fällt aus. Was geschieht?
      steps: [{ fault: { kind: switch, network: public } }, { wait: 5m }]
      options:
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: All users lose access to their mail., de: Kein Benutzer erreicht mehr sein Postfach. }
        - id: moves
          holds:
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: NODE2 serves the users instead., de: NODE2 bedient die Benutzer. }
        - id: private
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text:
            en: Users connect over the private network.
            de: Die Benutzer verbinden sich über das private Netzwerk.
      explanation:
        en: >-
          Neither node can reach the users, so a failover cannot help. The outage lasts until someone replaces
          the switch.
        de: >-
          Keiner der Knoten erreicht die Benutzer, daher hilft auch kein Failover. Der Ausfall dauert an, bis
          jemand den Switch austauscht.

  - id: expected-downtime
    title: { en: Expected downtime, de: Erwartete Ausfallzeit }
    idea:
      en: >-
        To compare risks, multiply how often a part fails by how long its outage lasts. A server that fails
        once in two years and takes four hours to repair causes 120 minutes of downtime a year. The sum over
        all parts is the expected downtime of a design.
      de: >-
        Um Risiken zu vergleichen, multiplizieren Sie die Ausfallrate einer Komponente mit der Dauer des
        Ausfalls. Ein Server, der alle zwei Jahre ausfällt und in vier Stunden repariert ist, verursacht 120
        Minuten Ausfallzeit pro Jahr. Die Summe über alle Komponenten ist die erwartete Ausfallzeit eines
        Entwurfs.
    picture:
      context: [users, nodeRoles]
      sketch:
        title: { en: Expected downtime of a single server, de: Erwartete Ausfallzeit eines einzelnen Servers }
        connect: arrows
        rows:
          - - text: { en: How often, de: Wie oft }
              detail: { en: 0.5 failures a year, de: "0,5 Ausfälle pro Jahr" }
            - text: { en: How long, de: Wie lange }
              detail: { en: 240 minutes each, de: Jeweils 240 Minuten }
          - - text: { en: 0.5 × 240 = 120 minutes a year, de: "0,5 × 240 = 120 Minuten pro Jahr" }
    question:
      cites: [F-7, E-49]
      text:
        en: NODE1 fails, and its repair takes four hours. How long are the users of this cluster without mail?
        de: >-
          NODE1 fällt aus, und die Reparatur dauert vier Stunden. Wie lange sind die Benutzer dieses Clusters
          ohne E-Mail?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 10m }]
      options:
        - id: none
          holds: [{ expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }]
          text: { en: Not at all, de: Gar nicht }
        - id: minutes
          right: true
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 1 } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: For a few minutes, de: Einige Minuten }
        - id: repair
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: Until NODE1 is repaired, de: Bis NODE1 repariert ist }
      explanation:
        en: >-
          The server fails just as often as before, but the outage now lasts only as long as the failover.
          Redundancy shortens outages. It does not prevent failures.
        de: >-
          Der Server fällt so oft aus wie zuvor, doch die Unterbrechung dauert nur noch so lange wie das
          Failover. Redundanz verkürzt Ausfallzeiten, verhindert aber keine Defekte.

  - id: budget
    title: { en: Budget and accepted risks, de: Budget und akzeptierte Risiken }
    idea:
      en: >-
        No budget covers two of everything. In a design challenge, start with the cheapest design that works,
        test it, and spend your money on the largest risk. A risk that costs more to remove than it is worth
        becomes an accepted risk, which you report to the customer. Plan for maintenance too: while one node
        is being updated, it cannot act as a spare.
      de: >-
        Kein Budget reicht, um alles doppelt auszulegen. Beginnen Sie in einer Entwurfsaufgabe mit dem
        günstigsten Entwurf, der funktioniert, testen Sie ihn, und investieren Sie in das größte Risiko. Lohnt
        sich die Beseitigung eines Risikos nicht, nennen Sie es dem Kunden als akzeptiertes Risiko. Planen Sie
        auch die Wartung ein: Während ein Knoten aktualisiert wird, steht er nicht als Reserve bereit.
    picture:
      sketch:
        title: { en: Budget and risks, de: Budget und Risiken }
        connect: arrows
        rows:
          - - text: { en: The cheapest design that works, de: Der günstigste funktionierende Entwurf }
              detail: { en: Test it to find its risks, de: Der Test zeigt seine Risiken }
          - - text: { en: The largest risk, de: Das größte Risiko }
            - text:
                en: A risk that costs too much to remove
                de: "Ein Risiko, dessen Beseitigung zu teuer ist"
          - - text: { en: Budget, de: Budget }
              detail: { en: Spend it here, de: Hier investieren }
              tone: good
            - text: { en: Accepted risk, de: Akzeptiertes Risiko }
              detail: { en: Report it to the customer, de: Dem Kunden nennen }
              tone: warning

check:
  - id: third-node
    taughtBy: shared-parts
    given: { nodes: [NODE1, NODE2, NODE3], evs: [{ name: EVS1, owner: NODE1 }] }
    question:
      cites: [F-14, Q-46]
      text:
        en: The customer has paid for a third node. Now the only storage array fails. What happens to EVS1?
        de: >-
          Der Kunde hat einen dritten Knoten gekauft. Jetzt fällt das einzige Speicherarray aus. Was geschieht
          mit EVS1?
      steps: [{ fault: { kind: array } }, { wait: 5m }]
      options:
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE3, state: Online } }]
          text: { en: It fails over to the new node., de: Der neue Knoten übernimmt EVS1. }
        - id: stays
          holds:
            - { expect: { lostUserMinutes: { evs: EVS1 }, is: 0 } }
          text:
            en: It runs from NODE1's cache until the next failover.
            de: EVS1 läuft bis zum nächsten Failover aus dem Cache weiter.
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text:
            { en: It is down until the array is repaired., de: EVS1 fällt bis zur Reparatur des Arrays aus. }
      explanation:
        en: All nodes use the same disks. More nodes add cost, but they do nothing about this risk.
        de: >-
          Alle Knoten verwenden dieselben Datenträger. Weitere Knoten kosten Geld, ändern an diesem Risiko
          aber nichts.

  - id: costliest
    taughtBy: expected-downtime
    question:
      cites: [F-7, W-19, F-5]
      text:
        en: >-
          Assume that each of these parts fails once a year and takes four hours to repair. Which one adds the
          most expected downtime?
        de: >-
          Angenommen, jede dieser Komponenten fällt einmal im Jahr aus und ist nach vier Stunden repariert.
          Welche trägt am meisten zur erwarteten Ausfallzeit bei?
      goal: [{ wait: 10m }, { expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
      options:
        - id: active
          do: [{ fault: { kind: power, node: NODE1 } }]
          text: { en: The node that hosts EVS1, de: "Der Knoten, der EVS1 hostet" }
        - id: public
          right: true
          do: [{ fault: { kind: switch, network: public } }]
          text: { en: The public network's switch, de: Der Switch des öffentlichen Netzwerks }
        - id: private
          do: [{ fault: { kind: switch, network: private } }]
          text: { en: The private network's switch, de: Der Switch des privaten Netzwerks }
      explanation:
        en: >-
          Only the public switch causes an outage that lasts until the repair. A failover takes minutes, and
          heartbeats can also use the public network.
        de: >-
          Nur beim öffentlichen Switch dauert der Ausfall bis zur Reparatur. Ein Failover dauert Minuten, und
          die Taktsignale können auch das öffentliche Netzwerk nutzen.

  - id: maintenance
    taughtBy: budget
    given: { nodes: [NODE1, NODE2, NODE3], quorum: mns, evs: [{ name: EVS1, owner: NODE1 }] }
    before: [{ shutdown: NODE3 }, { wait: 5m }]
    question:
      cites: [Q-3, F-7]
      text:
        en: >-
          This three-node cluster uses a majority node set, and NODE3 is shut down for maintenance. Now NODE1
          fails. What happens to EVS1?
        de: >-
          Dieser Cluster mit drei Knoten verwendet einen Hauptknotensatz, und NODE3 ist zur Wartung
          heruntergefahren. Jetzt fällt NODE1 aus. Was geschieht mit EVS1?
      steps: [{ fault: { kind: power, node: NODE1 } }, { wait: 5m }]
      options:
        - id: down
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: It cannot run on any node., de: EVS1 kann auf keinem Knoten laufen. }
        - id: moves
          holds: [{ expect: { group: EVS1, owner: NODE2, state: Online } }]
          text: { en: It fails over to NODE2., de: NODE2 übernimmt EVS1. }
        - id: manual
          holds:
            - { online: { group: EVS1 } }
            - { wait: 10m }
            - { expect: { group: EVS1, owner: NODE2, state: Online } }
          text:
            en: It waits for you to bring it online on NODE2.
            de: Sie müssen EVS1 auf NODE2 online schalten.
      explanation:
        en: >-
          One node out of three is not a majority, so the cluster stops. A design that survives any single
          failure can still fail during maintenance.
        de: >-
          Ein Knoten von dreien ist keine Mehrheit, daher wird der Cluster beendet. Ein Entwurf, der jeden
          einzelnen Ausfall übersteht, kann während einer Wartung trotzdem versagen.

today:
  same:
    en: >-
      Architects still list the failure modes of a design, rank them by likelihood and impact, and accept the
      risks that cost too much to remove. Testing a system by injecting failures is now called chaos
      engineering.
    de: >-
      Auch heute listen Architekten die möglichen Ausfälle eines Entwurfs auf, ordnen sie nach
      Wahrscheinlichkeit und Auswirkung und akzeptieren Risiken, deren Beseitigung zu teuer wäre. Das gezielte
      Auslösen von Ausfällen heißt inzwischen Chaos Engineering.
  different:
    en: >-
      A database availability group keeps a copy of each database on several servers, so Exchange no longer
      needs shared storage. In the cloud, you pay monthly for availability zones instead of buying a second
      site.
    de: >-
      Eine Datenbankverfügbarkeitsgruppe hält Kopien jeder Datenbank auf mehreren Servern, sodass Exchange
      keinen gemeinsamen Speicher mehr benötigt. In der Cloud zahlen Sie monatlich für Verfügbarkeitszonen,
      statt einen zweiten Standort einzurichten.
