title: Das E-Mail-Rack ist ohne Strom
summary: >-
  Jedes Gerät hängt an zwei Stromkreisen, und doch ist das ganze Rack ausgefallen. Die Ursache wechselt von
  Durchlauf zu Durchlauf.
briefing:
  - >-
    Situation: Es ist Freitag, 10:20 Uhr, und 400 Benutzer haben keine E-Mail. Ihre Vorgesetzte empfängt Sie
    an der Tür zum Serverraum: „Laut Haustechnik ist nur ein Stromkreis ausgefallen. Wir haben doch alles
    doppelt bezahlt! Schalten Sie einfach alles wieder ein.“
  - >-
    Aufgabe: Stellen Sie zuerst E-Mail und dann die Redundanz wieder her, mit der Stromverkabelung, die unter
    „Namen und Adressen“ vorgegeben ist. Im E-Mail-System darf keine defekte Komponente zurückbleiben. Danach
    schaltet die Haustechnik zum Test einen Stromkreis ab.
  - >-
    Hinweis: Einen Stromkreis kann nur ein Techniker reparieren, was 20 Minuten dauert. Das Testlabor wird
    heute nicht benötigt. Prüfen Sie die LEDs an Vorder- und Rückseite, sobald der Strom wieder da ist.
information:
  - label: E-Mail-System
    value: NODE1, NODE2, DC1, ARRAY1, LAN-SW1
  - label: PDU-A, PDU-B
    value: Je 2.000 W, an FEED-A und FEED-B
  - label: PDU-C
    value: 3.600 W, an FEED-C
  - label: Leistungsaufnahme
    value: Speichersystem 500 W, Knoten oder Testserver 400 W, DC1 200 W, Switch 50 W
  - label: Testlabor
    value: TEST1, TEST2, ARRAY2. Es darf ausgeschaltet bleiben.
objectives:
  mail:
    title: E-Mail wiederherstellen
    hints:
      - >-
        Verfolgen Sie den Strom von jeder Einspeisung bis zu den Geräten und lesen Sie die Displays ab. Klären
        Sie für beide Seiten des Racks, warum sie spannungslos sind.
      - >-
        Ein Schutzschalter löst erneut aus, solange der Grund fortbesteht. Addieren Sie die Leistung, die eine
        PDU liefern müsste, bevor Sie ihn zurücksetzen. DC1 und ARRAY1 starten automatisch, wenn der Strom
        zurückkehrt. Die Knoten müssen Sie einschalten.
      - - "{fixes:root}"
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Beide Knoten müssen aktiv sein, und jeder benötigt zwei Stromkreise unter Spannung und zwei
        Speicherpfade.
      - >-
        Die Stromversorgung ist nur redundant, wenn jede PDU die gesamte Last allein tragen kann. Für einen
        ausgefallenen Stromkreis rufen Sie über den Pager einen Techniker.
      - - "{fixes}"
  survive:
    title: E-Mail während des Stromkreistests verfügbar halten
    hints:
      - >-
        Sie müssen nichts weiter tun. Die Haustechnik schaltet einen Stromkreis für drei Minuten ab.
      - >-
        Beobachten Sie das Display der anderen PDU. Ihre Last verdoppelt sich während des Tests.
      - Spulen Sie vor, bis beide Stromkreise wieder Spannung führen.
twists:
  second-cords: >-
    Drei Laborgeräte waren mit ihrem zweiten Netzkabel an PDU-B angeschlossen. Nach dem Ausfall von FEED-A
    musste PDU-B 2.200 W liefern, und ihr Schutzschalter löste aus.
  chained-pdu: >-
    PDU-C war an PDU-B statt an FEED-C angeschlossen. Nach dem Ausfall von FEED-A musste PDU-B 2.450 W
    liefern, und ihr Schutzschalter löste aus.
  one-sided: >-
    TEST1 und ARRAY2 waren mit beiden Netzkabeln an PDU-A angeschlossen. Nach dem Ausfall von FEED-B musste
    PDU-A 2.450 W liefern, und ihr Schutzschalter löste aus.
  new-array: >-
    ARRAY2 war an PDU-A und PDU-B angeschlossen. Nach dem Ausfall von FEED-B musste PDU-A 2.050 W liefern, und
    ihr Schutzschalter löste aus.
  controller: >-
    Controller B von ARRAY1 war ausgefallen, sodass jeder Knoten nur noch einen Speicherpfad hatte.
  battery: Der Cache-Akku von ARRAY1 war ausgefallen, sodass der Schreibcache abgeschaltet war.
  noise-heartbeat: Die private Netzwerkverbindung von NODE2 fiel für wenige Sekunden aus.
  noise-router: Der Router antwortete 15 Sekunden lang nicht.
  noise-dns: Der DNS-Server lehnte für wenige Sekunden Registrierungen ab.
causes:
  second-cords:
    fix:
      - >-
        Stecken Sie die zweiten Netzkabel von TEST1, TEST2 und ARRAY2 von PDU-B an PDU-C um.
      - >-
        Setzen Sie den Schutzschalter von PDU-B zurück und schalten Sie NODE1 und NODE2 ein.
    takeaway: >-
      Ein zweites Netzkabel ist keine Reserve. Zwei Netzteile teilen sich die Last, daher belegt jedes Kabel
      einen Teil der Kapazität seiner PDU.
    question: >-
      Wie viel Watt müsste jede PDU liefern, wenn sie alle angeschlossenen Geräte allein versorgt?
  chained-pdu:
    fix:
      - Stecken Sie das Netzkabel von PDU-C von PDU-B an FEED-C um.
      - >-
        Setzen Sie den Schutzschalter von PDU-B zurück und schalten Sie NODE1 und NODE2 ein.
    takeaway: >-
      Eine PDU an einer anderen schafft mehr Steckdosen, aber keine Kapazität. Die erste PDU trägt die Last
      beider.
    question: >-
      Wie viel Watt müsste jede PDU liefern, wenn sie alle angeschlossenen Geräte allein versorgt?
  new-array:
    fix:
      - Stecken Sie beide Netzkabel von ARRAY2 an PDU-C um.
      - >-
        Setzen Sie den Schutzschalter von PDU-A zurück und schalten Sie NODE1 und NODE2 ein.
    takeaway: >-
      Im Normalbetrieb zeigte jede PDU nur 51 Prozent an. Über 50 Prozent sind zwei Stromkreise aber nicht
      mehr redundant.
    question: >-
      Wie viel Watt müsste jede PDU liefern, wenn sie alle angeschlossenen Geräte allein versorgt?
  one-sided:
    fix:
      - Stecken Sie alle Netzkabel von TEST1 und ARRAY2 von PDU-A an PDU-C um.
      - >-
        Setzen Sie den Schutzschalter von PDU-A zurück und schalten Sie NODE1 und NODE2 ein.
    takeaway: >-
      Eine freie Steckdose bedeutet keine freie Kapazität. Jede PDU braucht genug Reserve, um die Last der
      anderen zu übernehmen.
    question: >-
      Wie viel Watt müsste jede PDU liefern, wenn sie alle angeschlossenen Geräte allein versorgt?
  one-sided-feed:
    summary: FEED-B fiel aus, und seine Last ging auf die andere PDU über.
    fix:
      - >-
        Rufen Sie einen Techniker, der FEED-B repariert, und stellen Sie sicher, dass PDU-B dort angeschlossen
        ist.
    question: Hängt jede PDU am vorgesehenen Stromkreis, und führt dieser Spannung?
  second-cords-feed:
    summary: FEED-A fiel aus, und seine Last ging auf die andere PDU über.
    fix:
      - >-
        Rufen Sie einen Techniker, der FEED-A repariert, und stellen Sie sicher, dass PDU-A dort angeschlossen
        ist.
    question: Hängt jede PDU am vorgesehenen Stromkreis, und führt dieser Spannung?
  chained-pdu-feed:
    summary: FEED-A fiel aus, und seine Last ging auf die andere PDU über.
    fix:
      - >-
        Rufen Sie einen Techniker, der FEED-A repariert, und stellen Sie sicher, dass PDU-A dort angeschlossen
        ist.
    question: Hängt jede PDU am vorgesehenen Stromkreis, und führt dieser Spannung?
  new-array-feed:
    summary: FEED-B fiel aus, und seine Last ging auf die andere PDU über.
    fix:
      - >-
        Rufen Sie einen Techniker, der FEED-B repariert, und stellen Sie sicher, dass PDU-B dort angeschlossen
        ist.
    question: Hängt jede PDU am vorgesehenen Stromkreis, und führt dieser Spannung?
  feed-test:
    summary: >-
      Die Haustechnik schaltete {hit:feed-test|einen Stromkreis} zum Test für drei Minuten ab.
  controller:
    fix:
      - Tauschen Sie Controller B von ARRAY1 aus, dessen LED gelb leuchtet.
    takeaway: >-
      Multipathing verbirgt einen ausgefallenen Controller. Prüfen Sie das ganze Speichersystem und nicht nur
      das gemeldete Bauteil.
    question: Welche anderen LEDs im Rack sind nicht grün?
  battery:
    fix:
      - Tauschen Sie den Cache-Akku von ARRAY1 aus. Das Laden müssen Sie nicht abwarten.
    takeaway: >-
      Ohne geladenen Cache-Akku schreibt ein Speichersystem langsam. Ein neuer Akku lädt etwa zwei Stunden.
    question: Welche anderen LEDs im Rack sind nicht grün?
tickets:
  feed-test:
    from: Haustechnik
    says: Wir haben für den Test den anderen Stromkreis abgeschaltet. Läuft euer Rack noch?
tempting:
  resets-first: >-
    Das Zurücksetzen beseitigt die Überlast nicht. Eine Minute nach dem Einschalten der Knoten löst der
    Schutzschalter erneut aus und unterbricht ihren Start.
  waits-for-the-feed: >-
    Ein Stromkreis genügt für das E-Mail-System. Wenn Sie vor der Wiederherstellung auf den Techniker warten,
    warten auch die Benutzer.
lessons:
  - >-
    Zwei Stromkreise sind nur redundant, wenn jeder die gesamte Last tragen kann. Lasten Sie jede PDU
    höchstens zu 40 Prozent aus, damit sie beim Ausfall des anderen Stromkreises 80 Prozent nicht
    überschreitet.
  - >-
    Ein ausgelöster Schutzschalter ist ein Symptom. Finden und beseitigen Sie die Überlast, bevor Sie ihn
    zurücksetzen.
