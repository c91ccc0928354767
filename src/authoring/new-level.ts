/** Returns the files for a blank level with an uplinked switch, a domain controller, one server and power. */
export function createBlankLevelFiles(id: string, language = 'en'): Readonly<Record<string, string>> {
  const text = ['title: ""', 'summary: ""', 'briefing: []', 'objectives: {}', 'lessons: []', ''].join('\n');
  return {
    'level.yaml': `id: ${id}${LEVEL_TEMPLATE}`,
    'solution.yaml': '# Reference solution: the steps that complete the level.\nsteps: []\n',
    'blunders.yaml': '# Faulty runs: common mistakes and their expected results.\nblunders: []\n',
    [`text.${language}.yaml`]: text,
  };
}

const LEVEL_TEMPLATE = `
course: { minutes: 15, difficulty: 1, skills: [cluster] }
weekday: monday
starts: "09:00"
deadline: 4h
horizon: 720h
mailUsers: 100
certification: [70-284.run-clusters]
tools: [cluster-administrator, event-viewer, command-prompt]

devices:
  - { name: LAN-SW1, model: lan-switch-16, rack: A, unit: 14, on: true, uplink: true }
  - { name: NODE1, model: server-2u, rack: A, unit: 11, on: true }
  - { name: DC1, model: server-1u, rack: A, unit: 8, on: true }
  - { name: PDU-A, model: power-strip-8, rack: A, unit: 4, on: true }
  - { name: UPS-A, model: ups-2u, rack: A, unit: 1, on: true }

cables:
  - { kind: power, from: PDU-A/out1, to: LAN-SW1/psu1 }
  - { kind: power, from: UPS-A/out1, to: DC1/psu1 }
  - { kind: lan, from: DC1/nic1, to: LAN-SW1/1 }

computers:
  - { name: NODE1, device: NODE1, edition: enterprise, exchangePrerequisites: true }

directory:
  domain: corp.example
  netbiosName: CORP
  controller: DC1
  controllerAddress: 10.1.0.10
  gateway: 10.1.0.1
  exchangePrepared: true
  administrativeGroups: [First Administrative Group]
  routingGroups: [First Routing Group]

objectives: []
`;
