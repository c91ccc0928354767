items:
  - id: dns-down-at-a-failover
    objective: 70-284.directory
    cites: [R-58, V-45]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources:
                [
                  { name: Address, type: IP Address },
                  { name: Name, type: Network Name, dependsOn: [Address] },
                ],
            },
          ],
      }
    steps:
      - { fault: { kind: dns } }
      - { move: { group: G1, to: B } }
    options:
      - {
          id: online,
          right: true,
          holds:
            [
              { within: { time: 1m, expect: { group: G1, owner: B, state: Online } } },
              { expect: { event: 1196, on: B, about: Name } },
            ],
        }
      - { id: failed, holds: [{ within: { time: 1m, expect: { resource: Name, state: Failed } } }] }
      - { id: back, holds: [{ wait: 2m }, { expect: { group: G1, owner: A } }] }
    text:
      en:
        question: "The DNS server is down while a group with a network name moves to the other node. All settings are the default. What happens to the name?"
        options:
          online: "It comes online, with event 1196."
          failed: "It fails."
          back: "The group goes back to the first node."
        why:
          online: "By default the registration in DNS may fail."
          failed: "So it is when DNS Registration must succeed is set."
          back: "Nothing has failed on the second."
      de:
        question: "Der DNS-Server ist ausgefallen, während eine Gruppe mit einem Netzwerknamen auf den anderen Knoten geht. Alle Einstellungen sind Standard. Was geschieht mit dem Namen?"
        options:
          online: "Er kommt online, mit Ereignis 1196."
          failed: "Er schlägt fehl."
          back: "Die Gruppe geht zurück auf den ersten Knoten."
        why:
          online: "Standardmäßig darf die Registrierung im DNS scheitern."
          failed: "So ist es, wenn „DNS-Registrierung muss erfolgreich sein“ gesetzt ist."
          back: "Auf dem zweiten ist nichts ausgefallen."
  - id: registration-must-succeed
    objective: 70-284.directory
    cites: [R-58, V-45, I-24]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources:
                [
                  { name: Address, type: IP Address },
                  { name: Name, type: Network Name, dependsOn: [Address], requireDns: true, restart: false },
                ],
            },
          ],
      }
    steps:
      - { fault: { kind: dns } }
      - { offline: { resource: Name } }
      - { wait: 10s }
      - { online: { resource: Name } }
      - { wait: 30s }
    goal:
      - { online: { resource: Name } }
      - { within: { time: 20s, expect: { resource: Name, state: Online } } }
    options:
      - { id: clear, right: true, do: [{ set: { resource: Name, requireDns: false } }] }
      - {
          id: address,
          do:
            [
              { offline: { resource: Address } },
              { wait: 5s },
              { online: { resource: Address } },
              { wait: 5s },
            ],
        }
      - { id: move, do: [{ move: { group: G1, to: B } }, { wait: 1m }] }
    text:
      en:
        question: 'A name is set to "DNS Registration must succeed". During an outage of DNS somebody takes it offline and online again. Which change brings it online before DNS is back?'
        options:
          clear: "Clear this option."
          address: "Restart the address first."
          move: "Move the group."
        why:
          clear: "The old record in DNS serves clients as long as the address is the same."
          address: "The address is not what fails."
          move: "DNS is missing there too."
      de:
        question: "Für einen Namen gilt „DNS-Registrierung muss erfolgreich sein“. Während eines DNS-Ausfalls schaltet ihn jemand offline und wieder online. Welche Änderung bringt ihn online, bevor DNS wieder da ist?"
        options:
          clear: "Diese Option deaktivieren."
          address: "Zuerst die Adresse neu starten."
          move: "Die Gruppe verschieben."
        why:
          clear: "Der alte DNS-Eintrag dient den Clients, solange die Adresse gleich bleibt."
          address: "An der Adresse liegt es nicht."
          move: "DNS fehlt auch dort."
  - id: address-taken-by-a-printer
    objective: 70-284.run-clusters
    cites: [V-16, F-21]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources:
                [
                  { name: Address, type: IP Address },
                  { name: Name, type: Network Name, dependsOn: [Address] },
                ],
            },
          ],
      }
    options:
      - {
          id: address,
          right: true,
          holds:
            [
              { fault: { kind: duplicateAddress, resource: Address } },
              { within: { time: 10m, expect: { event: 1049, on: B } } },
              { expect: { event: 1049, on: A } },
            ],
        }
      - {
          id: name,
          holds:
            [
              { fault: { kind: duplicateName, resource: Name } },
              { move: { group: G1, to: B } },
              { within: { time: 10m, expect: { event: 1049, on: B } } },
              { expect: { event: 1049, on: A } },
            ],
        }
      - {
          id: cable,
          holds:
            [
              { fault: { kind: switch, network: public } },
              { move: { group: G1, to: B } },
              { within: { time: 10m, expect: { event: 1049, on: B } } },
              { expect: { event: 1049, on: A } },
            ],
        }
    text:
      en:
        question: "A group has failed on both nodes. Event 1049 is in both logs. What do you look for?"
        options:
          address: "A machine with the same IP address"
          name: "A machine with the same name"
          cable: "A broken switch"
        why:
          address: "1049 means a duplicate address."
          name: "That is event 1052."
          cable: "That shows as a network that is down."
      de:
        question: "Eine Gruppe ist auf beiden Knoten fehlgeschlagen. In beiden Protokollen steht Ereignis 1049. Wonach suchen Sie?"
        options:
          address: "Ein Gerät mit derselben IP-Adresse"
          name: "Ein Gerät mit demselben Namen"
          cable: "Einen defekten Switch"
        why:
          address: "1049 bedeutet: Adresse doppelt vorhanden."
          name: "Das ist Ereignis 1052."
          cable: "Das zeigt sich an einem inaktiven Netzwerk."
  - id: old-server-switched-on
    objective: 70-284.directory
    cites: [V-19, I-40, F-22]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources:
                [
                  { name: Address, type: IP Address },
                  { name: Name, type: Network Name, dependsOn: [Address] },
                ],
            },
          ],
      }
    steps:
      - { fault: { kind: duplicateName, resource: Name } }
      - { move: { group: G1, to: B } }
    options:
      - {
          id: fails,
          right: true,
          holds: [{ within: { time: 30s, expect: { event: 1052, on: B, about: Name } } }],
        }
      - { id: wins, holds: [{ within: { time: 1m, expect: { group: G1, owner: B, state: Online } } }] }
    text:
      en:
        question: 'An old server with the same computer name as a virtual server was switched on "to look something up". The group is moved. What happens to the network name?'
        options:
          fails: "It fails with event 1052."
          wins: "It comes online, and the old server loses it."
        why:
          fails: "The name is taken. As long as the group did not move, nobody noticed."
          wins: "Whoever has a name keeps it."
      de:
        question: "Ein alter Server mit demselben Computernamen wie ein virtueller Server wurde „zum Nachsehen“ eingeschaltet. Die Gruppe wird verschoben. Was geschieht mit dem Netzwerknamen?"
        options:
          fails: "Er schlägt mit Ereignis 1052 fehl."
          wins: "Er kommt online, und der alte Server verliert ihn."
        why:
          fails: "Der Name ist vergeben. Solange die Gruppe blieb, wo sie war, merkte es niemand."
          wins: "Wer einen Namen hat, behält ihn."
  - id: name-without-kerberos
    objective: 70-284.directory
    point: left-computer-object
    cites: [O-7]
    given:
      {
        nodes: [A, B],
        groups:
          [
            {
              name: G1,
              owner: A,
              resources:
                [
                  { name: Address, type: IP Address },
                  { name: Name, type: Network Name, dependsOn: [Address], restart: false },
                ],
            },
          ],
      }
    steps:
      - { offline: { resource: Name } }
      - { wait: 10s }
      - { run: 'cluster res "Name" /priv RequireKerberos=1' }
      - { online: { resource: Name } }
      - { wait: 20s }
      - { offline: { resource: Name } }
      - { wait: 10s }
      - { run: 'cluster res "Name" /priv RequireKerberos=0' }
      - { online: { resource: Name } }
    options:
      - {
          id: fails,
          right: true,
          holds: [{ within: { time: 1m, expect: { resource: Name, state: Failed } } }],
        }
      - { id: ntlm, holds: [{ within: { time: 1m, expect: { resource: Name, state: Online } } }] }
    text:
      en:
        question: "A network name once used Kerberos, and its computer object is still in the directory. Somebody clears Enable Kerberos Authentication and brings the name online. What happens?"
        options:
          fails: "It fails."
          ntlm: "It comes online, and clients use NTLM."
        why:
          fails: "With an object there, clients would ask for Kerberos. Tick the box again or remove the object."
          ntlm: "That works only without a computer object."
      de:
        question: "Ein Netzwerkname nutzte bisher Kerberos, und sein Computerobjekt steht noch im Verzeichnis. Jemand deaktiviert „Kerberos-Authentifizierung aktivieren“ und schaltet den Namen online. Was geschieht?"
        options:
          fails: "Er schlägt fehl."
          ntlm: "Er kommt online, und Clients nutzen NTLM."
        why:
          fails: "Wegen des Objekts würden Clients Kerberos verlangen. Aktivieren Sie die Option wieder, oder entfernen Sie das Objekt."
          ntlm: "Das geht nur ohne Computerobjekt."
  - id: renamed-cluster
    objective: 70-284.directory
    cites: [R-28]
    given: { nodes: [A, B] }
    steps:
      - { run: "cluster /rename:POST" }
    goal:
      - { run: cluster POST node /status }
    options:
      - {
          id: cycle,
          right: true,
          do:
            [
              { offline: { resource: Cluster Name } },
              { wait: 10s },
              { online: { resource: Cluster Name } },
              { wait: 10s },
            ],
        }
      - { id: wait, do: [{ wait: 1h }] }
      - { id: other, do: [{ reboot: B }, { wait: 10m }] }
    text:
      en:
        question: "A cluster was renamed to POST. The command prompt still finds it only as CLUSTER. What makes the new name valid?"
        options:
          cycle: "Take the resource Cluster Name offline and online."
          wait: "Wait for an hour"
          other: "Restart the node that does not own it."
        why:
          cycle: "A name registers itself when it comes online."
          wait: "It would answer to the old name for ever."
          other: "The name stays online on the other one."
      de:
        question: "Ein Cluster wurde in POST umbenannt. Die Eingabeaufforderung findet ihn noch immer nur als CLUSTER. Wodurch wird der neue Name gültig?"
        options:
          cycle: "Die Ressource „Clustername“ offline und wieder online schalten."
          wait: "Eine Stunde warten"
          other: "Den Knoten neu starten, der ihn nicht besitzt."
        why:
          cycle: "Ein Name registriert sich, wenn er online kommt."
          wait: "Er würde ewig auf den alten Namen hören."
          other: "Der Name bleibt auf dem anderen online."
