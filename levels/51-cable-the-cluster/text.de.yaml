title: Den Cluster verkabeln
summary: >-
  Verkabeln Sie Strom, Netzwerk und Speicher von zwei Servern redundant und ziehen Sie dann ein Netzkabel.
briefing:
  - >-
    Situation: Aus zwei neuen Servern, NODE1 und NODE2, soll ein E-Mail-Cluster werden. Die Server sind im
    Rack montiert, aber noch nicht verkabelt.
  - >-
    Konzept: Ein Single Point of Failure ist eine Komponente, deren Ausfall den gesamten Dienst stilllegt. Um
    das zu vermeiden, verbinden Sie jeden Server doppelt. Das gilt für den Strom, die Verbindung zum anderen Server und
    gemeinsame Datenträger. Die beiden Kabel müssen zu verschiedenen Zielen führen. Zwei Netzkabel an
    derselben Steckdosenleiste fallen gemeinsam aus.
  - >-
    Aufgabe: Jeder Knoten benötigt zwei Stromkreise, ein öffentliches und ein privates Netzwerk sowie einen
    Pfad zu jedem Speichercontroller. Wenn beide Knoten verkabelt sind, weisen Sie nach, dass NODE1 mit einem
    abgezogenen Netzkabel weiterläuft. Übergeben Sie NODE1 eingeschaltet und vollständig verkabelt.
  - >-
    Hinweise: Verkabeln Sie NODE1 mit dem Coach. Verkabeln Sie NODE2 danach selbst, oder bitten Sie eine
    Kollegin und prüfen Sie das Ergebnis.
information:
  - label: Strom (Vorschlag)
    value: PSU1 an PDU-A, PSU2 an UPS-A
  - label: Öffentliches Netzwerk (Vorschlag)
    value: NIC1 an LAN-SW1
  - label: Privates Netzwerk (Vorschlag)
    value: NIC2 an NIC2 des anderen Knotens
  - label: Speicher (Vorschlag)
    value: HBA1 an Controller A, HBA2 an Controller B von ARRAY1
objectives:
  first-node:
    title: NODE1 verkabeln
    steps:
      power: Beide Stromkreise anschließen
      networks: Beide Netzwerke anschließen
      storage: Beide Speichercontroller anschließen
    hints:
      - NODE1 hat je zwei Anschlüsse für Strom, Netzwerk und Speicher. Alle sechs benötigen ein Kabel.
      - >-
        Die beiden Kabel eines Paars dürfen weder Stromkreis noch Switch noch Speichercontroller gemeinsam
        haben.
      - - Verbinden Sie PSU1 mit PDU-A und PSU2 mit UPS-A.
        - Verbinden Sie NIC1 mit LAN-SW1 und NIC2 über ein Crossover-Kabel mit NIC2 von NODE2.
        - Verbinden Sie HBA1 mit Anschluss A0 und HBA2 mit Anschluss B0 von ARRAY1.
  second-node:
    title: NODE2 wie NODE1 verkabeln
    why: >-
      NODE2 kann NODE1 nur ersetzen, wenn er dieselben Verbindungen hat: beide Stromkreise, beide Netzwerke
      und beide Speichercontroller.
    steps:
      power: Beide Stromkreise anschließen
      networks: Beide Netzwerke anschließen
      storage: Beide Speichercontroller anschließen
    hints:
      - Verfolgen Sie jedes Kabel von NODE1 und stellen Sie für NODE2 dieselbe Verbindung her.
      - Das private Netzwerk ist bereits angeschlossen. NODE2 benötigt also noch fünf Kabel.
      - - Verbinden Sie PSU1 mit PDU-A und PSU2 mit UPS-A.
        - Verbinden Sie NIC1 mit LAN-SW1.
        - Verbinden Sie HBA1 mit Anschluss A1 und HBA2 mit Anschluss B1 von ARRAY1.
    colleague:
      offer: Eine Kollegin kann NODE2 für Sie verkabeln.
      check: >-
        Verfolgen Sie jedes Kabel von NODE2 bis zum anderen Ende und vergleichen Sie es mit demselben Kabel
        von NODE1.
      mistakes:
        one-feed:
          clue: NODE2 würde ausgehen, wenn ein einziges Gerät in diesem Rack ausfällt.
          summary: >-
            Ihre Kollegin hat beide Netzkabel von NODE2 an PDU-A angeschlossen. Zwei Kabel am selben
            Stromkreis fallen gemeinsam aus.
          fix:
            - Ziehen Sie das Kabel an PSU2 von NODE2 ab.
            - Verbinden Sie PSU2 mit einer freien Steckdose von UPS-A.
        wrong-device:
          clue: Jeder Anschluss von NODE2 hat ein Kabel, aber die Benutzer könnten den Server nicht erreichen.
          summary: >-
            Ihre Kollegin hat NIC1 von NODE2 mit dem Domänencontroller verbunden. Die Benutzer erreichen einen
            Server nur über den Switch.
          fix:
            - Ziehen Sie das Kabel an NIC1 von NODE2 ab.
            - Verbinden Sie NIC1 mit einem freien Anschluss von LAN-SW1.
        one-path:
          clue: NODE2 würde die gemeinsamen Datenträger verlieren, wenn ein Speichercontroller ausfällt.
          summary: >-
            Ihre Kollegin hat HBA2 von NODE2 nicht angeschlossen. Ein Server mit nur einem Speicherpfad
            arbeitet normal, bis dieser Pfad ausfällt.
          fix:
            - Verbinden Sie HBA2 von NODE2 mit dem freien Anschluss von Controller B an ARRAY1.
  start:
    title: NODE1 starten
    why: Nur an einem laufenden Server zeigt sich, ob er den Ausfall eines Stromkreises übersteht.
    hints:
      - Der Netzschalter befindet sich an der Vorderseite des Servers.
      - Windows startet nur, während die Simulation läuft.
      - - Wählen Sie unter dem Rack „Vorderseite“ und drücken Sie den Netzschalter von NODE1.
        - Warten Sie, bis Windows gestartet ist.
  test:
    title: Ein Netzkabel von NODE1 abziehen
    why: >-
      Dieser Test simuliert den Ausfall eines Stromkreises. Ist die Verkabelung redundant, läuft NODE1 am
      anderen Stromkreis weiter.
    hints:
      - Jedes Netzteil kann den Server allein versorgen.
      - Ziehen Sie nur ein Kabel. Einen laufenden Server ganz vom Strom zu trennen, ist riskant.
      - Wählen Sie in der Verkabelungsliste bei PSU1 von NODE1 „Abziehen“.
  restore:
    title: Netzkabel wieder anschließen
    why: >-
      NODE1 ist weitergelaufen, der Test ist also bestanden. Bis Sie das Kabel wieder anschließen, ist der
      verbliebene Stromkreis ein Single Point of Failure.
    hints:
      - NODE1 hängt jetzt von einem einzigen Stromkreis ab.
      - Verwenden Sie den Stromkreis, an dem das andere Netzteil nicht angeschlossen ist.
      - Verbinden Sie PSU1 von NODE1 mit einer freien Steckdose von PDU-A.
lessons:
  - >-
    Ein zweites Kabel schafft nur dann volle Redundanz, wenn es zu einem anderen Stromkreis, Netzwerk oder
    Speichercontroller führt.
  - >-
    Testen Sie die Redundanz, bevor Benutzer auf den Server angewiesen sind, und stellen Sie sie nach jedem
    Test wieder her.
