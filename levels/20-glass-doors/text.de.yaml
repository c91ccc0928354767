title: Lastenausgleich für OWA einrichten
summary: >-
  Betreiben Sie zwei Front-End-Server unter einer gemeinsamen IP-Adresse, damit Outlook Web Access (OWA)
  auch beim Ausfall eines Servers verfügbar bleibt.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:00 Uhr. EVS1 läuft im Cluster, und die Outlook-Benutzer können auf ihre
    Postfächer zugreifen. Weitere 100 Benutzer benötigen Outlook Web Access unter mail.corp.example. Unter
    dieser Adresse ist aber noch kein Server erreichbar.
  - >-
    Aufgabe: Erstellen Sie einen Netzwerklastenausgleich-Cluster (NLB-Cluster) mit den Hosts WEB1 und WEB2.
    Der Cluster soll nur HTTP- und HTTPS-Verbindungen verteilen. Wenn ein Host ausfällt, muss Outlook Web
    Access ohne Eingriff verfügbar bleiben.
  - >-
    Hinweise: Verwenden Sie für WEB1 und WEB2 keinen Servercluster. Die beiden Front-End-Server leiten
    Anforderungen an EVS1 weiter und enthalten selbst keine Postfächer. Verlassen Sie sich nicht allein auf
    WEB1. Auf diesem älteren Server kam es bereits zu einem Systemstillstand.
  - >-
    Hinweis: Sie benötigen die Netzwerkverbindungen und den Netzwerklastenausgleich-Manager.
information:
  - label: NLB-Adapter
    value: NIC1 auf jedem Host
objectives:
  doors:
    title: NLB-Cluster nach Vorgabe erstellen
    hints:
      - >-
        Für NLB benötigt jeder Host eine statische IP-Adresse. Einer der beiden Server hat noch keine
        statische Adresse.
      - >-
        Erstellen Sie den Cluster im Netzwerklastenausgleich-Manager. Im Assistenten geben Sie zunächst die
        Cluster-IP-Adresse und später den ersten Host an. Den zweiten Host nehmen Sie mit „Host hinzufügen“
        auf.
      - - Öffnen Sie auf WEB2 die Netzwerkverbindungen und weisen Sie NIC1 die statische IP-Adresse zu.
        - >-
          Öffnen Sie auf WEB1 den Netzwerklastenausgleich-Manager und wählen Sie „Cluster“ > „Neu“. Geben Sie
          die IP-Adresse und den vollqualifizierten Domänennamen des Clusters ein. Ersetzen Sie auf der Seite
          „Portregeln“ die Standardregel durch je eine Regel für die TCP-Ports 80 und 443.
        - >-
          Geben Sie auf der Seite „Verbinden“ den Host WEB1 ein und wählen Sie dessen Netzwerkverbindung aus.
          Legen Sie dann die Priorität 1 fest und klicken Sie auf „Fertig stellen“.
        - Wählen Sie „Cluster“ > „Host hinzufügen“ und fügen Sie WEB2 mit der Priorität 2 hinzu.
  survive:
    title: Ausfall eines Front-End-Servers überstehen
    hints:
      - NLB-Hosts tauschen jede Sekunde Taktsignale aus.
      - >-
        Wenn fünf Taktsignale eines Hosts ausbleiben, leiten die übrigen Hosts die Konvergenz ein und
        übernehmen seine Last.
      - >-
        Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        Beobachten Sie dann den Bereich „Clientzugriff“.
  again:
    title: Outlook Web Access über den zweiten Host verfügbar halten
    hints:
      - Enthält der NLB-Cluster einen zweiten Host?
      - Prüfen Sie im Netzwerklastenausgleich-Manager, welche Hosts den Status „Zusammengeführt“ haben.
      - - Stellen Sie sicher, dass WEB2 eingeschaltet ist und eine statische IP-Adresse hat.
        - Wählen Sie „Cluster“ > „Host hinzufügen“ und fügen Sie WEB2 mit einer eindeutigen Priorität hinzu.
lessons:
  - >-
    Verwenden Sie NLB für Front-End-Server und einen Servercluster für Postfachserver. Betreiben Sie NLB und
    den Clusterdienst nie auf demselben Computer.
  - >-
    Alle Hosts benötigen dieselben Portregeln und jeweils eine eindeutige Priorität. Der
    Netzwerklastenausgleich-Manager stellt sicher, dass beide Anforderungen erfüllt sind.
  - >-
    Wenn ein Host ausfällt, ist der Zugriff für etwa acht Sekunden unterbrochen. Betroffen sind nur die
    Benutzer, die mit diesem Host verbunden waren. NLB erkennt nicht, wenn auf einem laufenden Host lediglich
    der Webdienst ausfällt.
