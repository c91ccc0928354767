items:
  - id: four-nodes-two-failures
    objective: 70-285.availability
    cites: [E-62, L-9]
    given:
      {
        nodes: [A, B, C, D],
        evs:
          [
            { name: EVS1, owner: A, antiAffinity: [EVS] },
            { name: EVS2, owner: B, antiAffinity: [EVS] },
            { name: EVS3, owner: C, antiAffinity: [EVS] },
          ],
      }
    steps:
      - { fault: { kind: power, node: A } }
      - { wait: 30m }
      - { fault: { kind: power, node: B } }
    options:
      - {
          id: two,
          right: true,
          holds:
            [
              { wait: 2h },
              { expect: { group: EVS1, state: Online } },
              { expect: { group: EVS2, stateNot: Online } },
              { expect: { group: EVS3, state: Online } },
            ],
        }
      - {
          id: three,
          holds:
            [
              { wait: 2h },
              { expect: { group: EVS1, state: Online } },
              { expect: { group: EVS2, state: Online } },
              { expect: { group: EVS3, state: Online } },
            ],
        }
      - {
          id: one,
          holds:
            [
              { wait: 2h },
              { expect: { group: EVS1, stateNot: Online } },
              { expect: { group: EVS3, state: Online } },
            ],
        }
    text:
      en:
        question: "Three virtual servers run on four nodes. Two active nodes fail within an hour. How many virtual servers are online then?"
        options:
          two: "Two"
          three: "Three"
          one: "One"
        why:
          two: "Each node that is left carries one."
          three: "No node may carry two."
          one: "The first failure had the idle node to go to."
      de:
        question: "Drei virtuelle Server laufen auf vier Knoten. Zwei aktive Knoten fallen binnen einer Stunde aus. Wie viele virtuelle Server sind danach online?"
        options:
          two: "Zwei"
          three: "Drei"
          one: "Einer"
        why:
          two: "Jeder verbliebene Knoten trägt einen."
          three: "Kein Knoten darf zwei tragen."
          one: "Für den ersten Ausfall war der freie Knoten da."
  - id: two-and-three-storage-groups
    objective: 70-285.availability
    cites: [L-5, L-6, T-9]
    given:
      {
        nodes: [A, B],
        evs:
          [
            { name: EVS1, owner: A, users: 300, storageGroups: 3 },
            { name: EVS2, owner: B, users: 300, storageGroups: 2 },
          ],
      }
    steps:
      - { fault: { kind: power, node: A } }
    options:
      - {
          id: part,
          right: true,
          holds:
            [
              { wait: 30m },
              { expect: { group: EVS1, owner: B, state: Online } },
              { expect: { lostUserMinutes: { evs: EVS1 }, atLeast: 2500 } },
            ],
        }
      - { id: all, holds: [{ wait: 30m }, { expect: { lostUserMinutes: { evs: EVS1 }, atMost: 1500 } }] }
      - { id: none, holds: [{ always: { for: 30m, expect: { group: EVS1, stateNot: Online } } }] }
    text:
      en:
        question: "Two nodes carry a virtual server each, with three and with two storage groups. The node with three fails. What do its users find?"
        options:
          part: "Some of them have no mail."
          all: "All of them work again after minutes."
          none: "The server does not come online."
        why:
          part: "A node mounts four storage groups; the fifth stays closed."
          all: "Together these are five storage groups, one too many."
          none: "It does, but not with all databases."
      de:
        question: "Zwei Knoten tragen je einen virtuellen Server, mit drei und mit zwei Speichergruppen. Der Knoten mit dreien fällt aus. Was finden seine Benutzer vor?"
        options:
          part: "Ein Teil von ihnen hat keine Mail."
          all: "Alle arbeiten nach wenigen Minuten wieder."
          none: "Der Server kommt nicht online."
        why:
          part: "Ein Knoten stellt vier Speichergruppen bereit; die fünfte bleibt zu."
          all: "Zusammen sind das fünf Speichergruppen, eine zu viel."
          none: "Das tut er, aber nicht mit allen Datenbanken."
  - id: active-active-load
    objective: 70-285.availability
    cites: [L-10, L-11]
    given:
      { nodes: [A, B], evs: [{ name: EVS1, owner: A, users: 1900 }, { name: EVS2, owner: B, users: 1900 }] }
    options:
      - { id: single, right: true, holds: [{ wait: 30m }, { expect: { risk: load, is: false } }] }
      - {
          id: both,
          holds: [{ move: { group: EVS1, to: B } }, { wait: 30m }, { expect: { risk: load, is: false } }],
        }
    text:
      en:
        question: "Two nodes with a virtual server each shall back each other up. How many concurrent clients may each node have at most?"
        options:
          single: "1,900"
          both: "3,800"
        why:
          single: "Then one node can carry both when the other fails."
          both: "That is the load of both, for the time after a failure."
      de:
        question: "Zwei Knoten mit je einem virtuellen Server sollen füreinander einspringen. Wie viele gleichzeitige Clients darf jeder Knoten höchstens haben?"
        options:
          single: "1.900"
          both: "3.800"
        why:
          single: "Dann kann ein Knoten beide tragen, wenn der andere ausfällt."
          both: "Das ist die Last von beiden, für die Zeit nach einem Ausfall."
  - id: spare-for-two-applications
    objective: 70-285.availability
    cites: [T-5, T-12]
    given:
      {
        nodes: [A, B, C],
        groups:
          [
            { name: G1, owner: A, resources: [{ name: R1 }] },
            { name: G2, owner: B, resources: [{ name: R2 }] },
          ],
      }
    goal:
      - { fault: { kind: power, node: A } }
      - { within: { time: 1m, expect: { group: G1, owner: C, state: Online } } }
      - { fault: { kind: power, node: C } }
      - { never: { for: 3m, expect: { group: G1, owner: B, state: Online } } }
      - { expect: { group: G2, state: Online } }
    options:
      - {
          id: ac,
          right: true,
          do:
            [
              { set: { resource: R1, possibleOwners: [A, C] } },
              { set: { resource: R2, possibleOwners: [B, C] } },
            ],
        }
      - {
          id: home,
          do:
            [{ set: { resource: R1, possibleOwners: [A] } }, { set: { resource: R2, possibleOwners: [B] } }],
        }
      - {
          id: all,
          do:
            [
              { set: { resource: R1, possibleOwners: [A, B, C] } },
              { set: { resource: R2, possibleOwners: [A, B, C] } },
            ],
        }
    text:
      en:
        question: "Two applications work on A and B. C is their common spare, and neither may ever run on the other's node. How do you set the possible owners?"
        options:
          ac: "A and C for the first, B and C for the second"
          home: "A for the first, B for the second"
          all: "All three for both"
        why:
          ac: "Each has its home and the spare."
          home: "Then neither can use the spare."
          all: "Then one may land on the other's node."
      de:
        question: "Zwei Anwendungen arbeiten auf A und B. C ist die gemeinsame Reserve, und keine darf je auf dem Knoten der anderen laufen. Wie setzen Sie die möglichen Besitzer?"
        options:
          ac: "A und C für die erste, B und C für die zweite"
          home: "A für die erste, B für die zweite"
          all: "Alle drei für beide"
        why:
          ac: "Jede hat ihren Platz und die Reserve."
          home: "Dann kann keine die Reserve nutzen."
          all: "Dann kann die eine auf dem Knoten der anderen landen."
  - id: ring-after-two-failures
    objective: 70-285.availability
    cites: [T-14, T-6]
    given:
      {
        nodes: [A, B, C, D],
        groups:
          [
            { name: G1, owner: A, preferredOwners: [A, B, C, D], resources: [{ name: R1 }] },
            { name: G2, owner: B, preferredOwners: [B, C, D, A], resources: [{ name: R2 }] },
            { name: G3, owner: C, preferredOwners: [C, D, A, B], resources: [{ name: R3 }] },
            { name: G4, owner: D, preferredOwners: [D, A, B, C], resources: [{ name: R4 }] },
          ],
      }
    steps:
      - { fault: { kind: power, node: A } }
      - { wait: 1m }
      - { fault: { kind: power, node: B } }
      - { wait: 1m }
    options:
      - {
          id: three,
          right: true,
          holds:
            [
              { expect: { group: G1, owner: C } },
              { expect: { group: G2, owner: C } },
              { expect: { group: G3, owner: C } },
            ],
        }
      - { id: two, holds: [{ expect: { group: G1, owner: D } }, { expect: { group: G2, owner: C } }] }
      - { id: one, holds: [{ expect: { group: G1, owner: D } }, { expect: { group: G2, owner: D } }] }
    text:
      en:
        question: "Four nodes form a ring: each group prefers its own node, then the next. A fails, and then B. How many groups does C carry?"
        options:
          three: "Three"
          two: "Two"
          one: "One"
        why:
          three: "The group of A came to B and goes on to C with that of B."
          two: "A ring does not spread the load: the next node takes all."
          one: "Groups go to the next node, not to the last."
      de:
        question: "Vier Knoten bilden einen Ring: Jede Gruppe bevorzugt ihren Knoten, dann den nächsten. A fällt aus, danach B. Wie viele Gruppen trägt C?"
        options:
          three: "Drei"
          two: "Zwei"
          one: "Eine"
        why:
          three: "Die Gruppe von A kam zu B und geht mit der von B weiter zu C."
          two: "Ein Ring verteilt die Last nicht: Der nächste Knoten nimmt alles."
          one: "Gruppen gehen zum nächsten Knoten, nicht zum letzten."
  - id: pair-in-a-larger-cluster
    objective: 70-285.availability
    cites: [T-11, T-4]
    given:
      {
        nodes: [A, B, C, D],
        groups: [{ name: G1, owner: A, resources: [{ name: R1, possibleOwners: [A, B] }] }],
      }
    steps:
      - { fault: { kind: power, node: A } }
      - { within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }
      - { fault: { kind: power, node: B } }
      - { wait: 30s }
    options:
      - { id: down, right: true, holds: [{ always: { for: 10m, expect: { group: G1, stateNot: Online } } }] }
      - {
          id: break,
          holds: [{ within: { time: 2m, expect: { group: G1, ownerIn: [C, D], state: Online } } }],
        }
    text:
      en:
        question: "In a cluster of four a group may run on A and B only. Both fail, C and D are idle. What does this design cost?"
        options:
          down: "The service is down until A or B is back."
          break: "A longer break than usual"
        why:
          down: "A pair is easy to plan, and does not survive the loss of both."
          break: "C and D are no possible owners."
      de:
        question: "In einem Cluster aus vier Knoten darf eine Gruppe nur auf A und B laufen. Beide fallen aus, C und D sind frei. Was kostet dieser Entwurf?"
        options:
          down: "Der Dienst steht, bis A oder B zurück ist."
          break: "Eine längere Unterbrechung als sonst"
        why:
          down: "Ein Paar ist einfach zu planen und übersteht den Verlust beider nicht."
          break: "C und D sind keine möglichen Besitzer."
  - id: largest-cluster
    objective: 70-285.availability
    cites: [L-3, N-31]
    given: { nodes: [N1, N2, N3, N4, N5, N6, N7, N8] }
    options:
      - { id: refused, right: true, holds: [{ refused: { step: { add: N9 } } }] }
      - { id: joins, holds: [{ add: N9 }, { within: { time: 10m, expect: { node: N9, state: Up } } }] }
    text:
      en:
        question: "Eight nodes with Windows Server 2003, Enterprise Edition, are in a cluster. What happens when a ninth is added?"
        options:
          refused: "It is refused."
          joins: "It joins."
        why:
          refused: "Eight is the limit."
          joins: "For more nodes a second cluster is needed."
      de:
        question: "Acht Knoten mit Windows Server 2003, Enterprise Edition, sind in einem Cluster. Was geschieht, wenn ein neunter hinzugefügt wird?"
        options:
          refused: "Er wird abgelehnt."
          joins: "Er tritt bei."
        why:
          refused: "Acht ist die Grenze."
          joins: "Für mehr Knoten braucht man einen zweiten Cluster."
