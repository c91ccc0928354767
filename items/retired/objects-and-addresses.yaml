items:
  - id: name-made-again
    objective: 70-284.directory
    point: left-computer-object
    cites: [O-13, O-7]
    given:
      { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: Address, type: IP Address }] }] }
    steps:
      - { create: { resource: { name: FILES, type: Network Name, dependsOn: [Address] }, group: G1 } }
      - { run: "cluster res FILES /priv RequireKerberos=1" }
      - { online: { resource: FILES } }
      - { wait: 30s }
      - { offline: { resource: FILES } }
      - { wait: 20s }
      - { delete: { resource: FILES } }
      - {
          create:
            {
              resource: { name: FILES, type: Network Name, dependsOn: [Address], restart: false },
              group: G1,
            },
        }
      - { online: { resource: FILES } }
      - { wait: 30s }
    goal:
      - { online: { resource: FILES } }
      - { within: { time: 30s, expect: { resource: FILES, state: Online } } }
    options:
      - { id: object, right: true, do: [{ run: "cluster res FILES /priv RequireKerberos=1" }] }
      - { id: dns, do: [{ set: { resource: FILES, requireDns: true } }] }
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
    text:
      en:
        question: "A network name with Kerberos was deleted in Cluster Administrator. It is made again under the same name, with default settings, and fails. What was left over?"
        options:
          object: "Its computer object in the directory"
          dns: "Its record in DNS"
          address: "Its registration on the IP address"
        why:
          object: "With such an object the name has to use Kerberos again."
          dns: "An old record does not keep a name offline."
          address: "The address knows nothing of names."
      de:
        question: "Ein Netzwerkname mit Kerberos wurde in der Clusterverwaltung gelöscht. Er wird unter demselben Namen mit Standardeinstellungen neu angelegt und schlägt fehl. Was war übrig geblieben?"
        options:
          object: "Sein Computerobjekt im Verzeichnis"
          dns: "Sein Eintrag im DNS"
          address: "Seine Registrierung an der IP-Adresse"
        why:
          object: "Mit einem solchen Objekt muss der Name wieder Kerberos verwenden."
          dns: "Ein alter Eintrag hält keinen Namen offline."
          address: "Die Adresse weiß nichts von Namen."
  - id: address-used-twice
    objective: 70-284.prepare-clusters
    cites: [E-26]
    given:
      {
        nodes: [A, B],
        evs: [{ name: EVS1, owner: A }],
        groups: [{ name: EVS2, owner: B, resources: [{ name: D2, type: Physical Disk }] }],
      }
    options:
      - {
          id: refused,
          right: true,
          holds:
            [
              {
                refused:
                  {
                    step:
                      {
                        run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.21 SubnetMask=255.255.0.0 Network=public',
                      },
                    code: address.taken,
                  },
              },
            ],
        }
      - {
          id: works,
          holds:
            [
              {
                run: 'cluster res IP2 /create /group:EVS2 /type:"IP Address" /priv Address=10.1.0.21 SubnetMask=255.255.0.0 Network=public',
              },
            ],
        }
    text:
      en:
        question: "For a second virtual server somebody types the IP address of node A into the new address resource. What happens?"
        options:
          refused: "It is refused."
          works: "Users reach the server as long as it is on A."
        why:
          refused: "Each virtual server needs an address of its own."
          works: "The cluster knows the addresses of its nodes."
      de:
        question: "Für einen zweiten virtuellen Server trägt jemand in die neue Adressressource die IP-Adresse von Knoten A ein. Was geschieht?"
        options:
          refused: "Sie wird abgelehnt."
          works: "Benutzer erreichen den Server, solange er auf A ist."
        why:
          refused: "Jeder virtuelle Server braucht eine eigene Adresse."
          works: "Der Cluster kennt die Adressen seiner Knoten."
  - id: second-msdtc
    objective: 70-284.prepare-clusters
    cites: [E-34, R-57]
    given: { nodes: [A, B], evs: [{ name: EVS1, owner: A }] }
    options:
      - {
          id: refused,
          right: true,
          holds:
            [
              {
                refused:
                  {
                    step:
                      {
                        run: 'cluster res DTC2 /create /group:EVS1 /type:"Distributed Transaction Coordinator" /adddep:"Name (EVS1)" /adddep:"Disk (EVS1)"',
                      },
                  },
              },
            ],
        }
      - {
          id: works,
          holds:
            [
              {
                run: 'cluster res DTC2 /create /group:EVS1 /type:"Distributed Transaction Coordinator" /adddep:"Name (EVS1)" /adddep:"Disk (EVS1)"',
              },
            ],
        }
    text:
      en:
        question: "The Cluster Group has an MSDTC resource. For a database somebody wants a second one in the group EVS1. What happens?"
        options:
          refused: "It is refused."
          works: "It is made beside the first."
        why:
          refused: "A cluster has one; everybody uses it."
          works: "There may be only one of this type."
      de:
        question: "Die Clustergruppe hat eine MSDTC-Ressource. Für eine Datenbank will jemand eine zweite in der Gruppe EVS1. Was geschieht?"
        options:
          refused: "Sie wird abgelehnt."
          works: "Sie entsteht neben der ersten."
        why:
          refused: "Ein Cluster hat eine, und alle nutzen sie."
          works: "Von diesem Typ darf es nur eine geben."
  - id: addresses-in-a-private-network
    objective: 70-284.directory
    cites: [W-1]
    given: { nodes: [A, B], groups: [{ name: G1, owner: A, resources: [{ name: R1 }] }] }
    options:
      - {
          id: "no",
          right: true,
          holds:
            [
              {
                refused:
                  {
                    step:
                      {
                        run: 'cluster res IP1 /create /group:G1 /type:"IP Address" /priv Address=192.168.11.50 SubnetMask=255.255.255.0 Network=private',
                      },
                    code: network.notForClients,
                  },
              },
            ],
        }
      - {
          id: "yes",
          holds:
            [
              {
                run: 'cluster res IP1 /create /group:G1 /type:"IP Address" /priv Address=192.168.11.50 SubnetMask=255.255.255.0 Network=private',
              },
              { online: { group: G1 } },
            ],
        }
    text:
      en:
        question: "All addresses of the public network are used up. Can a virtual server have one in the private network of the heartbeats?"
        options:
          no: "No: it is not for clients."
          yes: "Yes, until other addresses are free"
        why:
          no: "No client could reach it there."
          yes: "The cluster refuses such an address."
      de:
        question: "Alle Adressen des öffentlichen Netzwerks sind vergeben. Kann ein virtueller Server eine im privaten Netzwerk der Taktsignale haben?"
        options:
          no: "Nein: Es ist nicht für Clients."
          yes: "Ja, bis andere Adressen frei sind"
        why:
          no: "Dort könnte ihn kein Client erreichen."
          yes: "Der Cluster lehnt eine solche Adresse ab."
  - id: clock-and-kerberos
    objective: 70-284.directory
    cites: [F-31]
    given:
      {
        nodes: [A, B],
        startsAt: "09:00",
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
      - { run: "cluster res Name /priv RequireKerberos=1" }
      - { run: { line: "time 08:00", on: A } }
      - { online: { resource: Name } }
      - { wait: 20s }
    goal:
      - { online: { resource: Name } }
      - { within: { time: 20s, expect: { resource: Name, state: Online } } }
    options:
      - { id: clock, right: true, do: [{ run: { line: net time /domain /set /y, on: A } }] }
      - { id: dns, do: [{ set: { resource: Name, requireDns: false } }] }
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
    text:
      en:
        question: "A network name with Kerberos fails on A alone; event 36 of W32Time is in the log. What do you check?"
        options:
          clock: "The clock of A"
          dns: "The registration in DNS"
          address: "The IP address"
        why:
          clock: "Kerberos refuses whoever is more than five minutes off."
          dns: "That has nothing to do with time."
          address: "It is online."
      de:
        question: "Ein Netzwerkname mit Kerberos schlägt nur auf A fehl; im Protokoll steht Ereignis 36 von W32Time. Was prüfen Sie?"
        options:
          clock: "Die Uhr von A"
          dns: "Die Registrierung im DNS"
          address: "Die IP-Adresse"
        why:
          clock: "Kerberos weist ab, wer mehr als fünf Minuten abweicht."
          dns: "Das hat nichts mit der Zeit zu tun."
          address: "Sie ist online."
  - id: half-made-application
    objective: 70-223.cluster-service
    cites: [U-25]
    given: { nodes: [A, B] }
    steps:
      - { create: { virtualServer: PRINT } }
    options:
      - { id: offline, right: true, holds: [{ expect: { group: PRINT, state: Offline } }] }
      - { id: online, holds: [{ within: { time: 2m, expect: { group: PRINT, state: Online } } }] }
      - { id: failed, holds: [{ expect: { group: PRINT, state: Failed } }] }
    text:
      en:
        question: "The Cluster Application Wizard has just completed a new virtual server for printing. Which state does its group show?"
        options:
          offline: "Offline"
          online: "Online"
          failed: "Failed"
        why:
          offline: "Somebody has to bring it online."
          online: "The wizard only creates resources."
          failed: "Nothing has been started yet."
      de:
        question: "Der Assistent für Clusteranwendungen hat gerade einen neuen virtuellen Server zum Drucken fertig gestellt. Welchen Status zeigt dessen Gruppe?"
        options:
          offline: "Offline"
          online: "Online"
          failed: "Fehlgeschlagen"
        why:
          offline: "Jemand muss sie online schalten."
          online: "Der Assistent legt Ressourcen nur an."
          failed: "Noch wurde nichts gestartet."
