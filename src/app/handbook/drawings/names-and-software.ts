import { arrow, box, disk, note, type ShapeLabel, type Shapes, server, wire } from './shapes.ts';

function staleRecord(): Shapes {
  const dns = box(66, 34, [{ name: 'DNS' }, { name: '10.1.0.50' }, 'updateRefused'], 'bad', 128);
  const users = box(66, 132, ['users'], 'plain', 128);
  const evs = box(238, 34, [{ name: 'EVS1' }, { name: '10.1.0.60' }, 'online'], 'good', 116);
  const unused = box(238, 132, [{ name: '10.1.0.50' }, 'noResponse'], 'idle', 116);
  return [
    dns,
    users,
    evs,
    unused,
    arrow(evs, dns),
    arrow(dns, users),
    arrow(users, unused),
    note(118, 90, 'oldAddress'),
  ];
}

function metabase(): Shapes {
  const systemManager = box(70, 26, ['systemManager', 'permanent'], 'good', 132);
  const iisManager = box(230, 26, ['iisManager', 'temporary'], 'bad', 132);
  const directory = box(70, 96, [{ name: 'Active Directory' }], 'plain', 132);
  const local = box(150, 172, ['metabase'], 'plain', 132);
  return [
    systemManager,
    iisManager,
    directory,
    local,
    arrow(systemManager, directory),
    arrow(directory, local),
    arrow(iisManager, local),
    note(58, 136, 'overwrites'),
  ];
}

function filterDriver(): Shapes {
  const service = box(70, 18, ['clusterService'], 'plain', 132);
  const driver = box(70, 84, ['filterDriver', 'stillLoaded'], 'bad', 132);
  const scanner = box(236, 84, ['scannerService', 'stops'], 'idle', 120);
  const fileSystem = box(70, 150, [{ name: 'NTFS' }], 'plain', 132);
  const quorum = disk(236, 150, 'quorum');
  return [
    service,
    driver,
    scanner,
    fileSystem,
    quorum,
    arrow(service, driver),
    arrow(driver, fileSystem),
    arrow(fileSystem, quorum),
    wire(driver, scanner, 'idle'),
  ];
}

function switchPorts(y: number, label: ShapeLabel, isFlooded: boolean): Shapes {
  const source = box(isFlooded ? 150 : 99, y, [label], 'plain', 160);
  const hosts = [server(48, y + 70, 'H1', 'good', 'answers'), server(150, y + 70, 'H2', 'good', 'discards')];
  const other = server(252, y + 70, 'FS1', isFlooded ? 'bad' : 'plain', isFlooded ? 'flooded' : 'unaffected');
  const receivers = isFlooded ? [...hosts, other] : hosts;
  return [source, ...hosts, other, ...receivers.map((receiver) => arrow(source, receiver))];
}

const flooding = (): Shapes => [
  ...switchPorts(18, 'sharedSwitch', true),
  ...switchPorts(154, 'dedicatedVlan', false),
];

/** Diagrams of a stale record (I-23), the metabase (I-46), a filter driver (K-2) and flooding (J-2, J-3). */
export const nameAndSoftwareDrawings = { staleRecord, metabase, filterDriver, flooding } satisfies Record<
  string,
  () => Shapes
>;
