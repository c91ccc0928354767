title: { en: Client access and load balancing, de: Clientzugriff und Lastenausgleich }
summary:
  en: Serve every kind of mail client, and share web traffic between front-end servers.
  de: Bedienen Sie alle Arten von E-Mail-Clients, und verteilen Sie den Webverkehr auf Front-End-Server.
track: exchange
labs: [19-four-ways-in, 20-glass-doors]
handbook: [front-end, balancing, cluster-or-balancing, affinity]
practice:
  - evs-settings
  - front-end
  - balancing
  - cluster-or-balancing
  - nlb-setup
  - filtering
  - host-priority
  - convergence
  - affinity
given:
  nodes: [NODE1, NODE2]
  evs: [{ name: EVS1, owner: NODE1 }]
  clients: { owa: 1 }
  nlb: { hosts: [FE1, FE2], portRules: [{ port: 80 }, { port: 443 }] }

introduction:
  - id: protocols
    title: { en: Client protocols, de: Clientprotokolle }
    idea:
      en: >-
        Outlook connects directly to the Information Store. Outlook Web Access (OWA) runs in a browser and
        needs the HTTP resource. Other mail programs need POP3 or IMAP4 resources, which you add yourself.
        Mail from the internet arrives over SMTP.
      de: >-
        Outlook verbindet sich direkt mit dem Informationsspeicher. Outlook Web Access (OWA) läuft im Browser
        und benötigt die HTTP-Ressource. Andere E-Mail-Programme benötigen POP3- oder IMAP4-Ressourcen, die
        Sie selbst hinzufügen. E-Mails aus dem Internet treffen über SMTP ein.
    given: { nodes: [NODE1, NODE2], evs: [{ name: EVS1, owner: NODE1 }], clients: { outlook: 3, owa: 1 } }
    picture: { subject: [protocols] }
    question:
      cites: [E-17]
      text:
        en: The HTTP resource goes offline. Who loses access to their mailbox?
        de: Die HTTP-Ressource geht offline. Wer verliert den Zugriff auf sein Postfach?
      steps: [{ offline: { resource: HTTP (EVS1) } }, { wait: 1m }]
      options:
        - id: owa
          right: true
          holds:
            - { expect: { usersWithMail: { evs: EVS1, by: owa }, atMost: 0 } }
            - { expect: { usersWithMail: { evs: EVS1, by: outlook }, atLeast: 100 } }
          text: { en: Only OWA users, de: Nur die OWA-Benutzer }
        - id: outlook
          holds:
            - { expect: { usersWithMail: { evs: EVS1, by: owa }, atLeast: 100 } }
            - { expect: { usersWithMail: { evs: EVS1, by: outlook }, atMost: 0 } }
          text: { en: Only Outlook users, de: Nur die Outlook-Benutzer }
        - id: all
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: Both kinds of users, de: Beide Benutzergruppen }
      explanation:
        en: Outlook does not use the HTTP resource. To be sure that email works, test every kind of client.
        de: >-
          Outlook verwendet die HTTP-Ressource nicht. Testen Sie jede Art von Client, um sicherzugehen, dass
          E-Mail funktioniert.

  - id: front-ends
    title: { en: Front-end servers, de: Front-End-Server }
    idea:
      en: >-
        A front-end server stores no mail. It forwards each OWA request to the EVS, so any front-end server
        can serve any user. With Network Load Balancing (NLB), several of them share one IP address, and all
        of them are active. Port rules select the traffic to balance, and affinity keeps each client on one
        host.
      de: >-
        Ein Front-End-Server speichert keine E-Mails. Er leitet jede OWA-Anfrage an den EVS weiter, sodass
        jeder Front-End-Server jeden Benutzer bedienen kann. Beim Netzwerklastenausgleich (NLB) teilen sich
        mehrere dieser Server eine IP-Adresse, und alle sind aktiv. Portregeln legen fest, welcher
        Datenverkehr verteilt wird, und die Affinität bindet jeden Client an einen Host.
    picture: { subject: [frontEnds], context: [users] }
    question:
      cites: [B-10, B-8]
      text:
        en: FE1 and FE2 each serve half of the users. FE2 loses power. What happens to its users?
        de: >-
          FE1 und FE2 bedienen je die Hälfte der Benutzer. Auf FE2 fällt der Strom aus. Was geschieht mit
          seinen Benutzern?
      steps: [{ fault: { kind: power, node: FE2 } }, { wait: 15s }]
      options:
        - id: seconds
          right: true
          holds:
            - { expect: { nlbHost: FE1, port: 443, share: { atLeast: 1, atMost: 1 } } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: FE1 serves them within seconds., de: FE1 bedient sie nach wenigen Sekunden. }
        - id: failover
          holds: [{ within: { time: 5m, expect: { group: EVS1, owner: NODE2 } } }]
          text: { en: They wait for EVS1 to fail over., de: Sie warten auf ein Failover von EVS1. }
        - id: lost
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 60 } }]
          text: { en: They wait until FE2 is repaired., de: "Sie warten, bis FE2 repariert ist." }
      explanation:
        en: >-
          The remaining hosts divide the traffic evenly among themselves. This is called convergence. It is
          fast, because nothing has to be started.
        de: >-
          Die verbleibenden Hosts teilen den Datenverkehr gleichmäßig unter sich auf. Dieser Vorgang heißt
          Konvergenz. Er geht schnell, weil nichts gestartet werden muss.

  # Facts B-1, B-8 and B-15.
  - id: filtering
    title: { en: How NLB divides the clients, de: So teilt NLB die Clients auf }
    idea:
      en: >-
        NLB has no dispatcher. Every host receives every packet, and all hosts apply the same calculation to
        the client's IP address. The result selects one host, which answers, and the others discard the
        packet. This is called distributed filtering. It ignores how busy a host is. With the default
        affinity, all clients behind one proxy address reach the same host.
      de: >-
        NLB hat keinen zentralen Verteiler. Jeder Host empfängt jedes Paket, und alle Hosts wenden dieselbe
        Berechnung auf die IP-Adresse des Clients an. Das Ergebnis bestimmt einen Host, der antwortet. Die
        anderen verwerfen das Paket. Dieses Verfahren heißt verteilte Filterung und berücksichtigt die
        Auslastung der Hosts nicht. Mit der Standardaffinität landen alle Clients hinter einer Proxyadresse
        beim selben Host.
    picture:
      sketch:
        title: { en: Two hosts divide three clients, de: Zwei Hosts teilen drei Clients unter sich auf }
        connect: arrows
        rows:
          - - text: { en: Client A, de: Client A }
              detail: { en: 10.1.4.17, de: 10.1.4.17 }
            - text: { en: Client B, de: Client B }
              detail: { en: 10.1.4.52, de: 10.1.4.52 }
            - text: { en: Client C, de: Client C }
              detail: { en: 10.1.7.9, de: 10.1.7.9 }
          - - text: { en: Shared IP address, de: Gemeinsame IP-Adresse }
              detail: { en: Every packet reaches both hosts, de: Jedes Paket erreicht beide Hosts }
          - - text: { en: FE1 answers A and C, de: FE1 antwortet A und C }
              detail: { en: Discards the packets from B, de: Verwirft die Pakete von B }
            - text: { en: FE2 answers B, de: FE2 antwortet B }
              detail: { en: Discards the packets from A and C, de: Verwirft die Pakete von A und C }

  - id: blind
    title: { en: The limits of NLB, de: Die Grenzen von NLB }
    idea:
      en: A server cluster checks each application. NLB hosts only exchange heartbeats with each other.
      de: >-
        Ein Servercluster prüft jede einzelne Anwendung. NLB-Hosts tauschen dagegen nur Taktsignale
        untereinander aus.
    picture: { subject: [nlbChecks], context: [users] }
    question:
      cites: [B-21, F-41]
      text:
        en: The web service on FE2 stops responding, but Windows keeps running. What does NLB do?
        de: Der Webdienst auf FE2 reagiert nicht mehr, Windows läuft aber weiter. Wie reagiert NLB?
      steps: [{ fault: { kind: webHang, node: FE2 } }, { wait: 3m }]
      options:
        - id: redirects
          holds: [{ expect: { nlbHost: FE1, port: 443, share: { atLeast: 1, atMost: 1 } } }]
          text: { en: It sends all users to FE1., de: NLB leitet alle Benutzer zu FE1. }
        - id: restarts
          holds:
            - { expect: { nlbHost: FE2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } } }
            - { expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }
          text: { en: It restarts the web service on FE2., de: NLB startet den Webdienst auf FE2 neu. }
        - id: nothing
          right: true
          holds:
            - { expect: { nlbHost: FE2, port: 443, share: { atLeast: 0.5, atMost: 0.5 } } }
            - { expect: { usersWithMail: { evs: EVS1 }, atMost: 60 } }
          text: { en: It keeps sending users to FE2., de: NLB leitet weiter Benutzer zu FE2. }
      explanation:
        en: >-
          FE2 still sends heartbeats, so half of the users get errors until you run `nlb stop` on it. For
          planned maintenance, use `nlb drainstop` instead. It lets existing connections finish first.
        de: >-
          FE2 sendet noch Taktsignale. Die Hälfte der Benutzer erhält deshalb Fehler, bis Sie dort `nlb stop`
          ausführen. Verwenden Sie für geplante Wartungen stattdessen `nlb drainstop`. Dieser Befehl wartet,
          bis die bestehenden Verbindungen beendet sind.

check:
  - id: three-hosts
    taughtBy: front-ends
    given:
      nodes: [NODE1, NODE2]
      evs: [{ name: EVS1, owner: NODE1 }]
      clients: { owa: 1 }
      nlb: { hosts: [FE1, FE2, FE3], portRules: [{ port: 80 }, { port: 443 }] }
    question:
      cites: [B-8]
      text:
        en: Three front-end servers share the load equally. FE3 fails. How is the traffic divided afterward?
        de: >-
          Drei Front-End-Server teilen sich die Last zu gleichen Teilen. FE3 fällt aus. Wie verteilt sich der
          Datenverkehr danach?
      steps: [{ fault: { kind: power, node: FE3 } }, { wait: 15s }]
      options:
        - id: halves
          right: true
          holds:
            - { expect: { nlbHost: FE1, port: 443, share: { atLeast: 0.45, atMost: 0.55 } } }
            - { expect: { nlbHost: FE2, port: 443, share: { atLeast: 0.45, atMost: 0.55 } } }
          text: { en: FE1 and FE2 get half each., de: FE1 und FE2 erhalten je die Hälfte. }
        - id: first
          holds: [{ expect: { nlbHost: FE1, port: 443, share: { atLeast: 0.6, atMost: 0.7 } } }]
          text:
            en: FE1 gets two thirds, and FE2 one third.
            de: FE1 erhält zwei Drittel, FE2 ein Drittel.
        - id: lost
          holds: [{ expect: { nlbHost: FE1, port: 443, share: { atLeast: 0.3, atMost: 0.36 } } }]
          text: { en: One third of it is lost., de: Ein Drittel geht verloren. }
      explanation:
        en: During convergence, the remaining hosts divide all the traffic evenly.
        de: Bei der Konvergenz teilen die verbleibenden Hosts den gesamten Datenverkehr gleichmäßig auf.

  - id: maintenance
    taughtBy: blind
    question:
      cites: [B-24]
      text:
        en: >-
          You need to take FE1 out of service for an update without disconnecting anyone. What should you do
          first?
        de: >-
          Sie müssen FE1 für ein Update außer Betrieb nehmen, ohne Verbindungen zu trennen. Was tun Sie
          zuerst?
      goal:
        - { wait: 10s }
        - { expect: { nlbHost: FE1, state: Draining } }
        - { within: { time: 1h, expect: { nlbHost: FE1, state: Stopped } } }
      options:
        - id: drain
          right: true
          do: [{ nlb: { do: control, host: FE1, action: drainstop } }]
          text: { en: Run `nlb drainstop` on FE1., de: Auf FE1 `nlb drainstop` ausführen }
        - id: stop
          do: [{ nlb: { do: control, host: FE1, action: stop } }]
          text: { en: Run `nlb stop` on FE1., de: Auf FE1 `nlb stop` ausführen }
        - id: shutdown
          do: [{ shutdown: FE1 }]
          text: { en: Shut down Windows on FE1., de: Windows auf FE1 herunterfahren }
      explanation:
        en: A draining host accepts no new connections and stops after the existing ones have closed.
        de: >-
          Nach drainstop nimmt ein Host keine neuen Verbindungen mehr an und wird beendet, sobald die
          bestehenden geschlossen sind.

  - id: back-end
    taughtBy: front-ends
    question:
      cites: [B-29, E-17]
      text:
        en: Both front-end servers are healthy, but EVS1 is offline. How many OWA users can read their mail?
        de: >-
          Beide Front-End-Server sind intakt, aber EVS1 ist offline. Wie viele OWA-Benutzer können ihre
          E-Mails lesen?
      steps: [{ offline: { group: EVS1 } }, { wait: 3m }]
      options:
        - id: all
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 100 } }]
          text: { en: All of them, de: Alle }
        - id: half
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atLeast: 40, atMost: 60 } }]
          text: { en: Half of them, de: Die Hälfte }
        - id: none
          right: true
          holds: [{ expect: { usersWithMail: { evs: EVS1 }, atMost: 0 } }]
          text: { en: None of them, de: Keiner }
      explanation:
        en: Front-end servers only forward requests. The mailboxes are on EVS1.
        de: Front-End-Server leiten Anfragen nur weiter. Die Postfächer liegen auf EVS1.

today:
  same:
    en: >-
      Services that hold no data are still scaled out behind one address, and you still drain a server before
      you update it. POP3, IMAP4 and SMTP are still in use.
    de: >-
      Dienste ohne eigene Daten werden weiterhin hinter einer gemeinsamen Adresse skaliert, und vor einem
      Update lässt man die Verbindungen eines Servers auslaufen. POP3, IMAP4 und SMTP sind nach wie vor im
      Einsatz.
  different:
    en: >-
      Exchange now uses an external load balancer that tests each service. There are no separate front-end
      servers, and Outlook itself connects over HTTPS.
    de: >-
      Für Exchange dient heute ein externer Load Balancer, der jeden Dienst prüft. Eigene Front-End-Server
      gibt es nicht mehr, und auch Outlook verbindet sich über HTTPS.
