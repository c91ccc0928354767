title: E-Mail-Ausfall in einer Etage
summary: >-
  Im zweiten Stock lässt sich kein Postfach öffnen. Der erste Stock ist nicht betroffen, und alle Server
  laufen. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Am Freitag um 8:20 Uhr ruft die Buchhaltung aus dem zweiten Stock an: „Seit ungefähr acht
    kann hier niemand mehr sein Postfach öffnen, aber unten funktioniert alles. Können Sie nicht einfach
    alles aus- und wieder einschalten? Zu Hause hilft das immer.“ EVS1 enthält die 260 Postfächer des ersten
    Stocks, EVS2 die 240 Postfächer des zweiten. Normalerweise läuft auf jedem Knoten einer der beiden
    virtuellen Server.
  - >-
    Aufgabe: Stellen Sie den Postfachzugriff im zweiten Stock wieder her und sorgen Sie danach für
    vollständige Redundanz.
  - >-
    Vorgaben: Der Postfachzugriff im ersten Stock muss erhalten bleiben. Auch dort zählt jede Unterbrechung
    als Ausfallzeit.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: EVS1, value: "Erster Stock, 10.1.0.31, Datenträger S, auf NODE1" }
  - { label: EVS2, value: "Zweiter Stock, 10.1.0.32, Datenträger T und U (U ist fast leer), auf NODE2" }
  - { label: Freie IP-Adresse, value: "10.1.0.42, Maske 255.255.0.0" }
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Prüfen Sie in der Clusterverwaltung, ob EVS2 online ist. Wenn die Gruppe online ist, prüfen Sie im
        Exchange-System-Manager, ob die Postfachspeicher bereitgestellt sind.
      - >-
        Wenn eine EVS2-Ressource ausgefallen ist, finden Sie die Ursache im Systemprotokoll. Wurde die
        Ressource manuell offline geschaltet, wird kein Fehler protokolliert. Den Zeitpunkt des Eingriffs
        finden Sie jedoch in der Datei cluster.log auf NODE2. Wenn alle Ressourcen online sind, suchen Sie
        nach einem nicht bereitgestellten Postfachspeicher. Die Ursache finden Sie dann im
        Anwendungsprotokoll.
      - - "{twists}"
        - >-
          Wenn das Protokolllaufwerk voll ist, hilft es nicht, die Gruppe zu verschieben. Öffnen Sie im
          Exchange-System-Manager die Eigenschaften der Speichergruppe und geben Sie Pfade auf Laufwerk U an.
        - Schalten Sie bei einem IP-Adresskonflikt die Gruppe offline und ändern Sie die Adresse.
        - Schalten Sie alle Ressourcen online und stellen Sie alle Exchange-Datenbanken bereit.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Die obere Leiste zeigt, wo Redundanz fehlt. Könnte jeder Knoten beide virtuellen Server ausführen?
      - >-
        Prüfen Sie die Verkabelung, den Status der Netzwerke und die möglichen Besitzer aller Ressourcen von
        EVS1 und EVS2.
      - - "{twists}"
        - Beheben Sie das verbleibende Problem im laufenden Betrieb.
twists:
  disk-owners: >-
    NODE2 war der einzige mögliche Besitzer von Disk T. Für EVS2 war daher kein Failover möglich.
  name-owners: NODE1 war der einzige mögliche Besitzer der Ressource EVS1 Network Name.
  heartbeat-cable: >-
    Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  node1-path: HBA2 von NODE1 war nicht mit Anschluss B0 von ARRAY1 verbunden.
  array-feed: >-
    ARRAY1 wurde nur über einen Stromkreis versorgt, weil PSU2 nicht an UPS-A angeschlossen war.
  log-drive: >-
    Das Laufwerk mit den Transaktionsprotokollen von EVS2 war voll. Exchange hob die Bereitstellung der
    Datenbanken auf, aber alle Clusterressourcen blieben online.
  dismounted: >-
    Ein Administrator hatte die Bereitstellung des Postfachspeichers von EVS2 aufgehoben und vergessen, ihn
    wieder bereitzustellen.
  offline: >-
    Ein Administrator hatte den Informationsspeicher von EVS2 offline geschaltet und vergessen, ihn wieder
    online zu schalten.
  not-restarted: >-
    Der Informationsspeicher von EVS2 stürzte ab. Die Ressource blieb außer Betrieb, weil ein Kollege den
    automatischen Neustart deaktiviert hatte.
  address: >-
    Ein anderer Computer verwendete die Adresse 10.1.0.32. Die Ressource EVS2 IP Address ließ sich daher auf
    keinem Knoten online schalten.
tempting:
  moves-the-group: >-
    Wenn Sie EVS2 auf den anderen Knoten und zurück verschieben, bleibt die Ursache bestehen. Datenträger,
    IP-Adressen und Einstellungen werden mit der Gruppe verschoben.
lessons:
  - >-
    Der Cluster überwacht Ressourcen, aber keine Postfächer. Der Postfachzugriff kann daher auch dann
    gestört sein, wenn alle Ressourcen online sind.
  - >-
    Eine Gruppe verwendet auf jedem Knoten dieselben Datenträger. Speicherplatzmangel und Datenfehler lassen
    sich daher nicht durch Verschieben der Gruppe beheben.
  - >-
    Ermitteln Sie zuerst den Umfang eines Ausfalls. Durch den Vergleich betroffener und nicht betroffener
    Benutzer lässt sich die Ursache oft schneller eingrenzen als mit Protokollen.
