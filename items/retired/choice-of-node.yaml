items:
  - id: list-is-no-fence
    objective: 70-293.plan-clusters
    cites: [P-13]
    given:
      { nodes: [A, B, C], groups: [{ name: G1, owner: A, preferredOwners: [A], resources: [{ name: R1 }] }] }
    steps:
      - { fault: { kind: power, node: A } }
    options:
      - {
          id: other,
          right: true,
          holds: [{ within: { time: 1m, expect: { group: G1, ownerIn: [B, C], state: Online } } }],
        }
      - { id: waits, holds: [{ always: { for: 10m, expect: { group: G1, stateNot: Online } } }] }
    text:
      en:
        question: "A is the only preferred owner of a group in a cluster of three. A dies. What happens to the group?"
        options:
          other: "It comes online on B or C."
          waits: "It waits for A."
        why:
          other: "Preferred owners are tried first; the others follow."
          waits: "Possible owners would have that effect."
      de:
        question: "A ist in einem Cluster aus drei Knoten der einzige bevorzugte Besitzer einer Gruppe. A fällt aus. Was geschieht mit der Gruppe?"
        options:
          other: "Sie kommt auf B oder C online."
          waits: "Sie wartet auf A."
        why:
          other: "Bevorzugte Besitzer kommen zuerst an die Reihe, danach die übrigen."
          waits: "Diese Wirkung hätten mögliche Besitzer."
  - id: keep-a-group-off-a-node
    objective: 70-293.plan-clusters
    cites: [R-52, R-53, P-20]
    given:
      {
        nodes: [A, B, C],
        groups: [{ name: G1, owner: A, preferredOwners: [A, B, C], resources: [{ name: R1 }] }],
      }
    goal:
      - { fault: { kind: power, node: A } }
      - { within: { time: 1m, expect: { group: G1, owner: C, state: Online } } }
      - { fault: { kind: power, node: C } }
      - { never: { for: 5m, expect: { group: G1, owner: B, state: Online } } }
    options:
      - { id: possible, right: true, do: [{ set: { resource: R1, possibleOwners: [A, C] } }] }
      - { id: preferred, do: [{ set: { group: G1, preferredOwners: [A, C] } }] }
      - { id: anti, do: [{ set: { group: G1, antiAffinity: [Licence] } }] }
    text:
      en:
        question: "An application is licensed for A and C only. Its group must never run on B. What do you set?"
        options:
          possible: "Possible owners of the resource: A and C"
          preferred: "Preferred owners of the group: A and C"
          anti: "A class name for anti-affinity"
        why:
          possible: "Only possible owners keep a node out."
          preferred: "B would still take the group when A and C are down."
          anti: "That keeps groups apart, not a group off a node."
      de:
        question: "Eine Anwendung ist nur für A und C lizenziert. Ihre Gruppe darf nie auf B laufen. Was stellen Sie ein?"
        options:
          possible: "Mögliche Besitzer der Ressource: A und C"
          preferred: "Bevorzugte Besitzer der Gruppe: A und C"
          anti: "Einen Klassennamen für Anti-Affinität"
        why:
          possible: "Nur mögliche Besitzer schließen einen Knoten aus."
          preferred: "B nähme die Gruppe trotzdem, wenn A und C ausfallen."
          anti: "Das hält Gruppen auseinander, nicht eine Gruppe von einem Knoten fern."
  - id: two-mail-servers-apart
    objective: 70-293.plan-clusters
    point: passive-node-takes-over
    cites: [P-21, E-64]
    given:
      {
        nodes: [A, B, C],
        groups:
          [
            { name: G1, owner: A, antiAffinity: [Mail], resources: [{ name: R1 }] },
            { name: G2, owner: B, antiAffinity: [Mail], resources: [{ name: R2 }] },
          ],
      }
    steps:
      - { fault: { kind: power, node: A } }
    options:
      - {
          id: "c",
          right: true,
          holds: [{ within: { time: 1m, expect: { group: G1, owner: C, state: Online } } }],
        }
      - { id: "b", holds: [{ within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }] }
      - { id: none, holds: [{ always: { for: 5m, expect: { group: G1, stateNot: Online } } }] }
    text:
      en:
        question: "Two mail groups on A and B share an anti-affinity class name. C is idle. A dies. Where does its group go?"
        options:
          c: "To C"
          b: "To B"
          none: "Nowhere"
        why:
          c: "B has a group of the same class and is passed over."
          b: "B is taken only when no node is free of the class."
          none: "One node is free."
      de:
        question: "Zwei Mailgruppen auf A und B haben denselben Klassennamen für Anti-Affinität. C ist frei. A fällt aus. Wohin geht dessen Gruppe?"
        options:
          c: "Zu C"
          b: "Zu B"
          none: "Nirgendwohin"
        why:
          c: "B hat schon eine Gruppe derselben Klasse und wird übergangen."
          b: "B kommt erst infrage, wenn kein Knoten frei von der Klasse ist."
          none: "Ein Knoten ist frei."
  - id: anti-affinity-without-room
    objective: 70-293.plan-clusters
    cites: [P-21]
    given:
      {
        nodes: [A, B, C],
        groups:
          [
            { name: G1, owner: A, antiAffinity: [Web], resources: [{ name: R1, threshold: 0 }] },
            { name: G2, owner: B, antiAffinity: [Web], resources: [{ name: R2 }] },
            { name: G3, owner: C, antiAffinity: [Web], resources: [{ name: R3 }] },
          ],
      }
    steps:
      - { fail: R1 }
    options:
      - {
          id: anyway,
          right: true,
          holds: [{ within: { time: 1m, expect: { group: G1, ownerIn: [B, C], state: Online } } }],
        }
      - { id: failed, holds: [{ wait: 1m }, { expect: { group: G1, owner: A, state: Failed } }] }
      - {
          id: swap,
          holds:
            [
              { within: { time: 1m, expect: { group: G1, owner: B, state: Online } } },
              { expect: { group: G2, owner: A } },
            ],
        }
    text:
      en:
        question: "Three groups with one anti-affinity class name run on three nodes. A resource of the group on A fails for good there. What does the cluster do?"
        options:
          anyway: "It moves the group beside one of the others."
          failed: "It leaves the group failed on A."
          swap: "It exchanges two groups."
        why:
          anyway: "Anti-affinity is a wish. It counts for nothing when every node has such a group."
          failed: "Possible owners would forbid the move, class names do not."
          swap: "Only the group with the failure moves."
      de:
        question: "Drei Gruppen mit demselben Klassennamen für Anti-Affinität laufen auf drei Knoten. Eine Ressource der Gruppe auf A fällt dort endgültig aus. Was tut der Cluster?"
        options:
          anyway: "Er verschiebt die Gruppe neben eine der anderen."
          failed: "Er lässt die Gruppe fehlgeschlagen auf A."
          swap: "Er tauscht zwei Gruppen aus."
        why:
          anyway: "Anti-Affinität ist ein Wunsch. Sie zählt nicht, wenn jeder Knoten eine solche Gruppe hat."
          failed: "Mögliche Besitzer würden das Verschieben verbieten, Klassennamen nicht."
          swap: "Nur die Gruppe mit dem Ausfall zieht um."
  - id: all-on-one-node
    objective: 70-293.plan-clusters
    cites: [P-16, P-14, T-7]
    given:
      {
        nodes: [A, B, C, D],
        groups:
          [{ name: "G{n}", count: 12, owner: A, preferredOwners: [A, C], resources: [{ name: "R{n}" }] }],
      }
    goal:
      - { fault: { kind: power, node: A } }
      - { wait: 2m }
      - { expect: { groups: "G*", ownersAtLeast: 3, allState: Online } }
    options:
      - {
          id: empty,
          right: true,
          do:
            [
              { set: { group: G1, preferredOwners: [] } },
              { set: { group: G2, preferredOwners: [] } },
              { set: { group: G3, preferredOwners: [] } },
              { set: { group: G4, preferredOwners: [] } },
              { set: { group: G5, preferredOwners: [] } },
              { set: { group: G6, preferredOwners: [] } },
              { set: { group: G7, preferredOwners: [] } },
              { set: { group: G8, preferredOwners: [] } },
              { set: { group: G9, preferredOwners: [] } },
              { set: { group: G10, preferredOwners: [] } },
              { set: { group: G11, preferredOwners: [] } },
              { set: { group: G12, preferredOwners: [] } },
            ],
        }
      - {
          id: all,
          do:
            [
              { set: { group: G1, preferredOwners: [A, B, C, D] } },
              { set: { group: G2, preferredOwners: [A, B, C, D] } },
              { set: { group: G3, preferredOwners: [A, B, C, D] } },
              { set: { group: G4, preferredOwners: [A, B, C, D] } },
              { set: { group: G5, preferredOwners: [A, B, C, D] } },
              { set: { group: G6, preferredOwners: [A, B, C, D] } },
              { set: { group: G7, preferredOwners: [A, B, C, D] } },
              { set: { group: G8, preferredOwners: [A, B, C, D] } },
              { set: { group: G9, preferredOwners: [A, B, C, D] } },
              { set: { group: G10, preferredOwners: [A, B, C, D] } },
              { set: { group: G11, preferredOwners: [A, B, C, D] } },
              { set: { group: G12, preferredOwners: [A, B, C, D] } },
            ],
        }
      - {
          id: failback,
          do:
            [
              { set: { group: G1, failback: immediate } },
              { set: { group: G2, failback: immediate } },
              { set: { group: G3, failback: immediate } },
              { set: { group: G4, failback: immediate } },
              { set: { group: G5, failback: immediate } },
              { set: { group: G6, failback: immediate } },
              { set: { group: G7, failback: immediate } },
              { set: { group: G8, failback: immediate } },
              { set: { group: G9, failback: immediate } },
              { set: { group: G10, failback: immediate } },
              { set: { group: G11, failback: immediate } },
              { set: { group: G12, failback: immediate } },
            ],
        }
    text:
      en:
        question: "Twelve groups on A have the preferred owners A and C. When A died last year, C was overloaded while B and D were idle. Which change spreads the groups next time?"
        options:
          empty: "Empty the lists of preferred owners."
          all: "Put all four nodes into each list."
          failback: "Allow immediate failback."
        why:
          empty: "Without a list the groups of a dead node go to nodes by chance."
          all: "Then all groups go to the next in the list, to B."
          failback: "That is about the way back."
      de:
        question: "Zwölf Gruppen auf A haben die bevorzugten Besitzer A und C. Als A im letzten Jahr ausfiel, war C überlastet, während B und D nichts taten. Welche Änderung verteilt die Gruppen beim nächsten Mal?"
        options:
          empty: "Die Listen der bevorzugten Besitzer leeren."
          all: "Alle vier Knoten in jede Liste aufnehmen."
          failback: "Sofortiges Failback zulassen."
        why:
          empty: "Ohne Liste gehen die Gruppen eines toten Knotens auf zufällige Knoten."
          all: "Dann gehen alle Gruppen zum nächsten der Liste, zu B."
          failback: "Dabei geht es um den Rückweg."
  - id: owner-of-the-cluster-group
    objective: 70-223.cluster-service
    cites: [P-19]
    given: { nodes: [A, B, C], quorum: { kind: disk, owner: A } }
    steps:
      - { set: { group: Cluster Group, preferredOwners: [A, C] } }
      - { fault: { kind: power, node: A } }
    options:
      - {
          id: "b",
          right: true,
          holds: [{ within: { time: 1m, expect: { group: Cluster Group, owner: B, state: Online } } }],
        }
      - {
          id: "c",
          holds: [{ within: { time: 1m, expect: { group: Cluster Group, owner: C, state: Online } } }],
        }
    text:
      en:
        question: "The Cluster Group with the quorum disk runs on A. Its preferred owners are A and C. A dies, and B wins the quorum disk. Where does the Cluster Group go?"
        options:
          b: "To B"
          c: "To C"
        why:
          b: "It follows the quorum, whatever its list says."
          c: "The list of preferred owners holds for other groups."
      de:
        question: "Die Clustergruppe mit dem Quorumdatenträger läuft auf A. Ihre bevorzugten Besitzer sind A und C. A fällt aus, und B gewinnt den Quorumdatenträger. Wohin geht die Clustergruppe?"
        options:
          b: "Zu B"
          c: "Zu C"
        why:
          b: "Sie folgt dem Quorum, was immer ihre Liste sagt."
          c: "Die Liste der bevorzugten Besitzer gilt für andere Gruppen."
  - id: node-added-again-is-last
    objective: 70-293.plan-clusters
    cites: [N-31, P-15]
    given: { nodes: [A, B, C], groups: [{ name: G1, owner: A, resources: [{ name: R1, threshold: 0 }] }] }
    steps:
      - { stopService: B }
      - { wait: 30s }
      - { evict: B }
      - { add: B }
      - { within: { time: 10m, expect: { node: B, state: Up } } }
      - { fail: R1 }
    options:
      - {
          id: "c",
          right: true,
          holds: [{ within: { time: 20s, expect: { group: G1, owner: C, state: Online } } }],
        }
      - { id: "b", holds: [{ within: { time: 20s, expect: { group: G1, owner: B, state: Online } } }] }
    text:
      en:
        question: "Nodes A, B and C joined in this order. Later B was evicted and added again, and now has node number 4. A group without preferred owners runs on A, and its resource fails there for good. Where does the group go?"
        options:
          c: "To C"
          b: "To B"
        why:
          c: "B has a new node number and is now the last in order."
          b: "Names do not count, node numbers do."
      de:
        question: "Die Knoten A, B und C sind in dieser Reihenfolge beigetreten. Später wurde B entfernt und wieder hinzugefügt und hat nun die Knotennummer 4. Eine Gruppe ohne bevorzugte Besitzer läuft auf A, und ihre Ressource fällt dort endgültig aus. Wohin geht die Gruppe?"
        options:
          c: "Zu C"
          b: "Zu B"
        why:
          c: "B hat eine neue Knotennummer und ist jetzt der Letzte in der Reihenfolge."
          b: "Namen zählen nicht, sondern Knotennummern."
  - id: move-to-a-named-node
    objective: 70-223.cluster-service
    cites: [P-21]
    given:
      {
        nodes: [A, B, C],
        groups:
          [
            { name: G1, owner: A, antiAffinity: [Mail], resources: [{ name: R1 }] },
            { name: G2, owner: B, antiAffinity: [Mail], resources: [{ name: R2 }] },
          ],
      }
    options:
      - {
          id: "b",
          right: true,
          holds:
            [
              { move: { group: G1, to: B } },
              { within: { time: 1m, expect: { group: G1, owner: B, state: Online } } },
            ],
        }
      - { id: refused, holds: [{ refused: { step: { move: { group: G1, to: B } } } }] }
      - {
          id: "c",
          holds:
            [
              { move: { group: G1, to: B } },
              { within: { time: 1m, expect: { group: G1, owner: C, state: Online } } },
            ],
        }
    text:
      en:
        question: "Two groups share an anti-affinity class name and run on A and B. An administrator chooses Move Group, B for the group on A. What happens?"
        options:
          b: "It goes to B."
          refused: "The command is refused."
          c: "It goes to C."
        why:
          b: "Whoever names a node gets that node."
          refused: "Class names count only when the cluster chooses."
          c: "The cluster does not overrule the administrator here."
      de:
        question: "Zwei Gruppen haben denselben Klassennamen für Anti-Affinität und laufen auf A und B. Ein Administrator wählt für die Gruppe auf A „Gruppe verschieben“, B. Was geschieht?"
        options:
          b: "Sie geht zu B."
          refused: "Der Befehl wird abgelehnt."
          c: "Sie geht zu C."
        why:
          b: "Wer einen Knoten nennt, bekommt ihn."
          refused: "Klassennamen zählen nur, wenn der Cluster wählt."
          c: "Der Cluster setzt sich hier nicht über den Administrator hinweg."
