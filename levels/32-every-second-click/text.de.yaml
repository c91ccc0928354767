title: Outlook Web Access ist gestört
summary: >-
  Outlook funktioniert, aber die Benutzer von Outlook Web Access melden Fehler. Grenzen Sie die Störung ein,
  bevor Sie einen Server neu starten. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Am Montag um 10:30 Uhr ruft die Zweigstelle an: „Webmail funktioniert nicht richtig. Mal
    klappt es bei meiner Kollegin und bei mir nicht, mal ist es umgekehrt. Vielleicht geht es inzwischen
    auch bei niemandem mehr. Das kann nur am Mailserver liegen. Können Sie ihn bitte neu starten?“
  - >-
    Aufgabe: Stellen Sie Outlook Web Access für die 200 Benutzer wieder her, die über WEB1 und WEB2 auf
    mail.corp.example zugreifen. Sorgen Sie danach für vollständige Redundanz.
  - >-
    Vorgaben: Die 200 nicht betroffenen Outlook-Benutzer müssen weiterarbeiten können. Auch für diese Benutzer
    zählt jede Unterbrechung als Ausfallzeit.
plan:
  - { label: NLB-Cluster, value: "mail.corp.example, 10.1.0.50, Hosts WEB1 und WEB2" }
  - { label: Cluster, value: "MAILCLUS, Knoten NODE1 und NODE2, EVS1 auf NODE1" }
  - { label: Back-End-Verbindung, value: "HTTP über Port 80 (EVS1 hat kein Zertifikat)" }
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Wenn die Hälfte der Benutzer von Outlook Web Access betroffen ist, liegt der Fehler vermutlich bei
        einem der Front-End-Server. Sind alle diese Benutzer betroffen, prüfen Sie die Komponenten, auf die
        beide Server angewiesen sind.
      - >-
        Der Netzwerklastenausgleich (NLB) erkennt nicht, ob ein Webdienst reagiert. Prüfen Sie daher die
        Systemprotokolle von WEB1 und WEB2. Kontrollieren Sie außerdem, ob beide Hosts den Status
        „Zusammengeführt“ haben und die HTTP-Ressource von EVS1 online ist.
      - - "{twists}"
        - >-
          Wenn ein Webdienst nicht reagiert, beenden Sie im Netzwerklastenausgleich-Manager den betroffenen
          Host. Der andere Host übernimmt daraufhin die Clients. Starten Sie dann den betroffenen Server neu.
        - >-
          Starten Sie andernfalls alle beendeten Hosts und schalten Sie die HTTP-Ressource online. Da EVS1
          kein Zertifikat hat, darf der virtuelle HTTP-Server kein SSL erfordern.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Prüfen Sie beide Front-End-Server, beide Knoten und alle redundanten Kabelverbindungen.
      - >-
        Die obere Leiste zeigt, wo Redundanz fehlt. Im Netzwerklastenausgleich-Manager sehen Sie, ob beide
        Hosts wieder den Status „Zusammengeführt“ haben.
      - - "{twists}"
        - >-
          Beheben Sie das verbleibende Problem und warten Sie, bis beide Front-End-Server wieder in Betrieb
          sind.
twists:
  paused: NODE2 war angehalten und konnte daher keine Gruppen übernehmen.
  heartbeat-cable: >-
    Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  array-feed: >-
    ARRAY1 wurde nur über einen Stromkreis versorgt, weil PSU2 nicht an UPS-A angeschlossen war.
  node2-path: HBA2 von NODE2 war nicht mit Anschluss B1 von ARRAY1 verbunden.
  web1-hangs: >-
    Der Webdienst auf WEB1 reagierte nicht mehr, aber NLB wies diesem Host weiterhin die Hälfte der Clients
    zu.
  web2-hangs: >-
    Der Webdienst auf WEB2 reagierte nicht mehr, aber NLB wies diesem Host weiterhin die Hälfte der Clients
    zu.
  both-stopped: Ein Administrator hatte NLB auf beiden Hosts beendet und nicht wieder gestartet.
  instance-offline: Ein Administrator hatte die HTTP-Ressource von EVS1 offline geschaltet.
  not-restarted: >-
    Die HTTP-Ressource von EVS1 fiel aus. Die Ressource blieb außer Betrieb, weil ein Kollege den
    automatischen Neustart deaktiviert hatte.
  certificate: >-
    Der virtuelle HTTP-Server von EVS1 erforderte SSL, obwohl kein Zertifikat installiert war.
tempting:
  restarts-the-mail-server: >-
    Bisher ist nur Outlook Web Access gestört. Wenn Sie den aktiven Knoten neu starten, sind auch die
    Outlook-Benutzer vom Ausfall betroffen.
lessons:
  - >-
    Um eine Störung einzugrenzen, verfolgen Sie eine Anforderung vom Browser bis zum Datenträger. Prüfen Sie
    bei jeder Komponente, für welche Clients sie noch erreichbar ist.
  - >-
    NLB erkennt den Ausfall eines Hosts, aber nicht den Ausfall einer Anwendung. Ein Host erhält auch dann
    weiter Anforderungen, wenn sein Webdienst nicht mehr reagiert.
  - >-
    Vermeiden Sie möglichst Maßnahmen, die den Zugriff bisher nicht betroffener Benutzer unterbrechen.
