title: Grenzen von Aktiv/Aktiv-Clustern
summary: >-
  Ein Aktiv/Aktiv-Cluster hat mehr Speichergruppen, als ein Knoten bereitstellen kann. Schaffen Sie
  Reservekapazität, bevor ein Knoten ausfällt.
briefing:
  - >-
    Situation: Es ist Freitag, 8:00 Uhr. Die Geschäftsleitung hat sich für eine Aktiv/Aktiv-Konfiguration
    entschieden, um beide Server auszulasten. EVS1 läuft mit drei Speichergruppen auf NODE1, EVS2 mit zwei auf
    NODE2. Ein Knoten kann jedoch nur vier Speichergruppen bereitstellen. Nach einem Failover hätten rund 100
    Benutzer keinen Postfachzugriff, obwohl beide virtuellen Server online wären.
  - >-
    Aufgabe: Schaffen Sie genügend Kapazität für ein Failover, und sorgen Sie dafür, dass jeder der beiden
    virtuellen Server direkt auf einen passiven Knoten wechselt. NODE3 ist eingebaut und verkabelt, gehört
    aber noch nicht zum Cluster. Auch Exchange ist dort noch nicht installiert. Nach 10:30 Uhr fällt ein
    Knoten aus, nach 12:30 Uhr ein weiterer. Vor jedem Ausfall muss der Cluster voll redundant sein und einen
    passiven Knoten für beide virtuellen Server haben.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung, Exchange-Setup und die Eingabeaufforderung.
information:
  - label: EVS1
    value: 300 Benutzer, drei Speichergruppen, auf NODE1
  - label: EVS2
    value: 250 Benutzer, zwei Speichergruppen, auf NODE2
  - label: Antiaffinitätsklasse (mit cluster.exe festlegen, Vorschlag)
    value: Microsoft Exchange Virtual Server (für Gruppen, die auf getrennten Knoten laufen müssen)
objectives:
  room:
    title: Kapazität für ein Failover schaffen
    hints:
      - >-
        In der oberen Leiste wird „Gefährdet“ angezeigt, obwohl beide Knoten laufen. Könnte ein Knoten allein
        alle Speichergruppen bereitstellen?
      - >-
        Die beiden virtuellen Server haben zusammen fünf Speichergruppen und überschreiten damit die Grenze
        für einen Knoten. Ein dritter, passiver Knoten mit Exchange kann jeweils einen der virtuellen Server
        übernehmen.
      - - >-
          Wählen Sie in der Clusterverwaltung „Datei“ > „Verbindung öffnen“ > „Dem Cluster Knoten hinzufügen“
          und geben Sie NODE3 an.
        - Sobald NODE3 dem Cluster beigetreten ist, führen Sie dort Exchange-Setup aus.
        - >-
          Öffnen Sie auf einem beliebigen Knoten die Eingabeaufforderung und führen Sie den folgenden Befehl
          aus: `cluster group EVS1 /prop AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - >-
          Wiederholen Sie den Befehl für EVS2, damit der Cluster die beiden Gruppen auf getrennten Knoten
          ausführt.
  first:
    title: Ausfall von NODE1 überstehen
    hints:
      - >-
        In einem Cluster mit drei Knoten kann pro Knoten nur ein virtueller Exchange-Server laufen. Verhindert
        eine Einstellung, dass EVS1 zuerst auf NODE2 wechselt?
      - >-
        Weisen Sie beiden Gruppen vor dem Ausfall von NODE1 dieselbe Antiaffinitätsklasse zu. Andernfalls
        versucht es der Cluster möglicherweise zuerst auf NODE2, was den Ausfall verlängert.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls EVS1 auf NODE2 nicht startet, verschiebt der Cluster die Gruppe nach einigen Versuchen
          automatisch auf NODE3.
  idle-again:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Auf den beiden verbleibenden Knoten läuft jeweils ein virtueller Server. Der Cluster hat damit keine
        Reserve mehr.
      - >-
        An NODE1 sind beide Stromkabel abgezogen. Sobald NODE1 wieder läuft, kann er als passiver Knoten
        dienen.
      - - >-
          Verbinden Sie an NODE1 das Netzteil PSU1 mit PDU-A (OUT1) und PSU2 mit UPS-A (OUT1). Drücken Sie
          dann den Netzschalter.
        - Belassen Sie EVS1 auf NODE3.
  new-passive:
    title: Failover aller virtuellen Server auf den neuen passiven Knoten sicherstellen
    hints:
      - Jetzt ist ein anderer Knoten passiv. Welcher Knoten würde die einzelnen virtuellen Server übernehmen?
      - >-
        Die Liste der bevorzugten Besitzer nennt feste Knoten und muss nach jedem Failover angepasst werden.
        Antiaffinität wählt immer den freien Knoten, lässt sich aber nur an der Eingabeaufforderung festlegen.
      - - >-
          Führen Sie auf einem beliebigen Knoten an der Eingabeaufforderung folgenden Befehl aus: `cluster
          group EVS1 /prop AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Wiederholen Sie den Befehl für die übrigen virtuellen Server.
  second:
    title: Knotenausfall überstehen (Besitzer von EVS2)
    hints:
      - Inzwischen ist ein anderer Knoten passiv. Das Failover läuft dennoch genauso ab wie zuvor.
      - Prüfen Sie, ob der passive Knoten die Gruppe EVS2 übernimmt.
      - - Falls kein passiver Knoten bereitsteht, reparieren Sie NODE1.
        - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
lessons:
  - >-
    In einem Aktiv/Aktiv-Cluster muss jeder Knoten die gesamte Last allein bewältigen können. Prüfen Sie
    zuerst die Gesamtzahl der Speichergruppen.
  - >-
    Bei drei Knoten und zwei virtuellen Servern kann jeder Knoten der passive sein. Weisen Sie beiden Gruppen
    dieselbe Antiaffinitätsklasse zu, damit sie direkt auf den freien Knoten wechseln.
  - >-
    Wird auf einem Knoten die Höchstzahl der Speichergruppen überschritten, kann ein virtueller Server online
    sein, obwohl ein Teil seiner Postfächer nicht verfügbar ist. Prüfen Sie neben dem Gruppenstatus auch die
    Postfachspeicher und das Ereignisprotokoll.
