import { describe, expect, it } from 'vitest';
import { type FaultKind, type FaultTarget, faultSpecs } from '#domain';
import { compileWithFile, readLevelFile } from '../../levels/support.ts';

/** A valid target of each kind for level 01. */
const targets: Readonly<Record<FaultTarget['kind'], string>> = {
  node: '{ kind: node, node: NODE1 }',
  ownerOfEvs: '{ kind: ownerOfEvs }',
  ownerOfGroup: '{ kind: ownerOfGroup, group: Cluster Group }',
  port: '{ kind: port, port: NODE1/nic1 }',
  device: '{ kind: device, device: LAN-SW1 }',
  part: '{ kind: part, part: NODE1/psu1 }',
  site: '{ kind: site, site: Leeds }',
  disk: '{ kind: disk, letter: Q }',
  resource: '{ kind: resource, resource: EVS1 Network Name, seenBy: isAlive }',
  network: '{ kind: network, network: Private, between: [[NODE1], [NODE2]] }',
  evs: '{ kind: evs, evs: EVS1, takes: 5m }',
  cluster: '{ kind: cluster }',
};

function compiled(kind: FaultKind, target: string) {
  const text = readLevelFile('level').replace(
    /kind: power\n {4}target: .*\n/,
    `kind: ${kind}\n    target: ${target}\n`,
  );
  expect(text).toContain(`target: ${target}\n`);
  const { level, errors } = compileWithFile('level', `${text}sites: { Leeds: [A] }\n`);
  return {
    fault: level?.setup.faults[0],
    errors: errors.map(({ path, code }) => `${path} ${code}`),
  };
}

const faultTargetPairs = Object.entries(faultSpecs).flatMap(([kind, spec]) =>
  spec.hits.map((target) => [kind as FaultKind, target] as const),
);

describe('a level can schedule', () => {
  it.each(faultTargetPairs)('%s on %s', (kind, target) => {
    const { fault, errors } = compiled(kind, targets[target]);
    expect(errors).toEqual([]);
    expect(fault).toMatchObject({ faultKind: kind, target: { kind: target } });
  });

  it('a log replay with a specified duration', () => {
    expect(compiled('replay', targets.evs).fault?.target).toEqual({
      kind: 'evs',
      evs: 'EVS1',
      takesMs: 300_000,
    });
  });

  it('a volume check with a specified duration', () => {
    const { fault } = compiled('dirty', '{ kind: resource, resource: "Disk Q:", takes: 15m }');
    expect(fault?.target).toEqual({ kind: 'resource', resource: 'Disk Q:', takesMs: 900_000 });
  });

  it('a drive letter conflict on a node whose name is written in lowercase', () => {
    const { fault } = compiled('letterTaken', '{ kind: resource, resource: "Disk Q:", node: node2 }');
    expect(fault?.target).toEqual({ kind: 'resource', resource: 'Disk Q:', node: 'NODE2' });
  });

  it('a firewall that blocks specific traffic between specific nodes', () => {
    const { fault } = compiled('firewall', '{ kind: cluster, between: [[node1], [NODE2]], blocks: [ping] }');
    expect(fault?.target).toEqual({ kind: 'cluster', between: [['NODE1'], ['NODE2']], blocks: ['ping'] });
  });
});

describe('the sites key', () => {
  const compileWith = (value: string) =>
    compileWithFile('level', `${readLevelFile('level')}sites: ${value}\n`);

  it('is passed to the engine', () => {
    expect(compileWith('{ London: [A, B] }').level?.setup.sites).toEqual({ London: ['A', 'B'] });
  });

  it.each(['{ London: [A], Leeds: [A] }', '{ London: [A], LONDON: [B] }'])('rejects %s', (value) => {
    expect(compileWith(value).errors.map(({ code }) => code)).toEqual(['name.duplicate']);
  });

  it('must define the site that a fault names', () => {
    expect(compiled('site', '{ kind: site, site: Bristol }').errors).toEqual([
      'faults[0].target.site name.unknown',
    ]);
  });
});

describe('the webAccess key', () => {
  const compileWith = (value: string) =>
    compileWithFile('level', `${readLevelFile('level')}webAccess: ${value}\n`);

  it('is passed to the engine', () => {
    const webAccess = { owaName: 'mail.corp.example', usersFrom: { subnet: 1, outside: 2 }, nlbPlug: 'hub' };
    expect(compileWith(JSON.stringify(webAccess)).level?.setup.webAccess).toEqual(webAccess);
  });

  it('rejects a URL as the host name', () => {
    const { errors } = compileWith('{ owaName: "https://mail.corp.example" }');
    expect(errors.map(({ path }) => path)).toEqual(['webAccess.owaName']);
  });
});

describe('the level compiler rejects', () => {
  it('a firewall in front of an unknown node', () => {
    expect(compiled('firewall', '{ kind: cluster, between: [[NODE1], [NODE9]] }').errors).toEqual([
      'faults[0].target.between[1][0] name.unknownMeant',
    ]);
  });

  it('a drive letter conflict on an unknown node', () => {
    expect(compiled('letterTaken', '{ kind: resource, resource: "Disk Q:", node: NODE9 }').errors).toEqual([
      'faults[0].target.node name.unknownMeant',
    ]);
  });

  it('a target that the fault kind does not support', () => {
    expect(compiled('replay', targets.node).errors).toEqual(['faults[0].target fault.target']);
  });

  it('a network partition that does not specify its sides', () => {
    expect(compiled('cut', '{ kind: network, network: Private }').errors).toEqual([
      'faults[0].target key.missing',
    ]);
  });
});
