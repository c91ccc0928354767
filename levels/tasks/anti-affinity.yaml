environment: four-nodes
objectives: [70-285.availability, 70-284.run-clusters]
minutes: 4
cites: [E-60, E-64, P-21, A-38]
handbook: anti-affinity
presets: [three-evs]
checks:
  apart:
    - { of: group, name: EVS1, has: { avoids: { includes: EVS2 } } }
    - { of: group, name: EVS2, has: { avoids: { includes: EVS3 } } }
    - { of: group, name: EVS3, has: { avoids: { includes: EVS1 } } }
  owners:
    - { of: group, name: EVS1, has: &all { possibleOwners: { anyOrder: [NODE1, NODE2, NODE3, NODE4] } } }
    - { of: group, name: EVS2, has: *all }
    - { of: group, name: EVS3, has: *all }
  users: [{ of: users, has: { interrupted: false } }]
solution:
  - do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [Exchange] }
  - do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [Exchange] }
  - do: { type: setGroupProperties, group: EVS3, antiAffinityClasses: [Exchange] }
mistakes:
  - id: different-class-names
    fails: [apart]
    steps:
      - do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [EVS1] }
      - do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [EVS2] }
      - do: { type: setGroupProperties, group: EVS3, antiAffinityClasses: [EVS3] }
text:
  en:
    title: Direct failovers to the passive node
    situation: >-
      A four-node cluster hosts the Exchange Virtual Servers EVS1, EVS2, and EVS3. The passive node changes
      over time, because groups do not fail back. During the last failure, the cluster tried to start an EVS
      on a node that already hosted one.
    checks:
      apart:
        requirement: During a failover, each EVS must prefer whichever node hosts no other EVS at that time.
        expected: >-
          All three groups must have the same AntiAffinityClassNames value. Preferred owners are a fixed list
          and cannot follow the passive node.
      owners:
        requirement: Each EVS must remain able to run on all four nodes.
        expected: All four nodes must remain possible owners of every resource in the three groups.
      users:
        requirement: Do not interrupt users.
        expected: Users lost access to their mailboxes. You can set this property while the groups are online.
    solution:
      - Open a command prompt. Cluster Administrator does not show this property.
      - Run `cluster group EVS1 /prop AntiAffinityClassNames="Exchange"`.
      - >-
        Run the same command for EVS2 and EVS3. You can choose any class name, as long as it is the same for
        all three groups.
  de:
    title: Failover auf den passiven Knoten lenken
    situation: >-
      Auf einem Cluster mit vier Knoten laufen die virtuellen Exchange-Server EVS1, EVS2 und EVS3. Da kein
      Failback stattfindet, wechselt der passive Knoten mit der Zeit. Beim letzten Ausfall wollte der Cluster
      einen EVS auf einem Knoten starten, auf dem bereits einer lief.
    checks:
      apart:
        requirement: >-
          Bei einem Failover muss jeder EVS den Knoten bevorzugen, auf dem gerade kein anderer EVS läuft.
        expected: >-
          Alle drei Gruppen brauchen denselben Wert für AntiAffinityClassNames. Bevorzugte Besitzer sind eine
          feste Liste und folgen dem passiven Knoten nicht.
      owners:
        requirement: Jeder EVS muss weiterhin auf allen vier Knoten laufen können.
        expected: Alle vier Knoten müssen mögliche Besitzer aller Ressourcen der drei Gruppen bleiben.
      users:
        requirement: Die Benutzer dürfen nicht unterbrochen werden.
        expected: >-
          Die Postfächer waren zeitweise nicht erreichbar. Die Eigenschaft lässt sich im laufenden Betrieb
          setzen.
    solution:
      - Öffnen Sie eine Eingabeaufforderung. Die Clusterverwaltung zeigt diese Eigenschaft nicht an.
      - Führen Sie `cluster group EVS1 /prop AntiAffinityClassNames="Exchange"` aus.
      - >-
        Wiederholen Sie den Befehl für EVS2 und EVS3. Der Klassenname ist frei wählbar, muss aber bei allen
        drei Gruppen gleich sein.
