title: Entwurf für eine Fluggesellschaft
summary: >-
  Eine Fluggesellschaft mit 6.000 Benutzern hat kein Wartungsfenster. Ihr Cluster muss einen Ausfall
  überstehen, während ein Knoten gewartet wird.
briefing:
  - >-
    Kunde: Meridian Air hat weltweit 6.000 Outlook-Benutzer. Eine Richtlinie erlaubt höchstens 2.000
    Postfächer pro virtuellem Exchange-Server. Jedes Update muss auf einem Knoten außer Betrieb zertifiziert
    werden, sodass ein Drittel des Jahres ein Knoten fehlt. Die Knoten wechseln sich dabei ab. Auch in dieser
    Zeit muss die E-Mail einen Ausfall überstehen.
  - >-
    Standort: Im Rechenzentrum gibt es zwei Racks, einen Domänencontroller und eine Stromeinspeisung. Der
    Strom fällt etwa viermal im Jahr für jeweils eine halbe Stunde aus. Die einzige angebotene PDU ist für
    2.400 W ausgelegt.
  - >-
    Aufgabe: Entwerfen Sie ein System, das im Budget bleibt und die Zielvorgabe für die Ausfallzeit erfüllt.
    Kaufen und verkabeln Sie die Teile, füllen Sie das Entwurfsblatt aus, und wählen Sie dann „Erstellen und
    testen“. Sie können beliebig oft testen, bevor Sie einen Entwurf einreichen.
objectives:
  design:
    title: Einen Entwurf einreichen, der die Anforderungen erfüllt
    hints:
      - >-
        Der Ausfalltest läuft im Normalbetrieb und während der Wartung jedes Knotens. Vergleichen Sie die
        Ergebnisse für denselben Ausfall.
      - >-
        Jeder Knoten kann nur einen virtuellen Server hosten. Wie viele Knoten bleiben, wenn einer
        heruntergefahren ist und ein weiterer ausfällt? Zählen Sie auch die Anschlüsse des Speichersystems.
      - - >-
          Kaufen Sie fünf Server mit Steckplätzen, und bauen Sie in jeden zwei Netzwerkkarten und einen HBA
          ein. Verkabeln Sie einen Knoten, und kopieren Sie die Verkabelung auf die übrigen.
        - >-
          Verbinden Sie jeden Knoten mit zwei miteinander verbundenen Uplink-Switches, einem Hub für die
          Taktsignale und einem Fibre-Channel-Switch mit 16 Anschlüssen, der zum Speichersystem führt.
          Schließen Sie an jeden Uplink-Switch einen eigenen Domänencontroller an.
        - >-
          Versorgen Sie jedes Gerät, das zwei Netzteile hat, über zwei große USVs, weil eine allein die
          gesamte Last keine halbe Stunde trägt. Schließen Sie an jede USV einen Uplink-Switch und seinen
          Domänencontroller an.
        - >-
          Wählen Sie auf dem Entwurfsblatt einen Hauptknotensatz aus. Fügen Sie drei virtuelle Server hinzu,
          jeweils mit beiden passiven Knoten als Standbyknoten.
designs:
  solution: Zwei LAN-Switches und ein Hauptknotensatz
  two-fabrics: Zwei Fabrics und ein Quorumdatenträger
lessons:
  - >-
    Eine Wartung belegt den passiven Knoten eines N+1-Clusters. Um in dieser Zeit einen Ausfall zu überstehen,
    brauchen Sie N+2.
  - >-
    Ein Knoten in Wartung hat keine Stimme. Ein Hauptknotensatz mit vier Knoten wird dann beim nächsten
    Ausfall beendet, während einer mit fünf Knoten weiterläuft.
  - >-
    Jede Seite einer redundanten Stromversorgung muss die gesamte Last tragen können. Andernfalls löst der
    Ausfall einer Seite den Schutzschalter der anderen aus.
