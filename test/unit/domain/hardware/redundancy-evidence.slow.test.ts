import { describe, expect, it } from 'vitest';
import { type FaultOnTarget, faultSpecs, listInjectableFaults, type World } from '#domain';
import {
  buildClusterLog,
  listCurrentRiskReasons,
  listDomainControllers,
  listWindowsEvents,
  rows,
} from '#domain/selectors';
import { invariant, minutes, ms } from '#kernel';
import { buildLabFromDefinition, createStepRunner, type LabDefinition } from '#scenarios';
import { worldToScriptTarget } from '#session';
import { findPart } from '../../../../src/domain/repair/slots.ts';
import { partKinds } from '../../../../src/domain/repair/world.ts';
import { nicReachesDomainController } from '../../../../src/domain/windows/network.ts';

const evs = [{ name: 'EVS1', owner: 'A', users: 100 }];
const current = (witness: string) => ({
  given: {
    nodes: ['A', 'B'],
    quorum: { kind: 'dynamic', witness },
    fileServers: [{ name: 'FS1', owner: 'A', users: 100 }],
  },
});

/** Together, these labs have every kind of part and every kind of redundancy. */
const labs = {
  'power, RAID and two fabrics': {
    given: {
      nodes: ['A', 'B'],
      evs,
      domainControllers: 2,
      raid: [{ disk: 1, level: 1, drives: 2 }],
      hotSpares: ['72GB'],
      power: {
        FEED1: { model: 'building-feed', outlets: ['UPS1'] },
        FEED2: { model: 'building-feed', outlets: ['PDU2'] },
        UPS1: { model: 'ups-large', outlets: ['A', 'B', 'ARRAY'] },
        PDU2: { model: 'pdu-12', outlets: ['A', 'B', 'ARRAY'] },
      },
    },
  },
  'a mirrored array, a team and a majority node set': {
    given: {
      nodes: ['A', 'B'],
      evs,
      mirror: true,
      quorum: { kind: 'mns', witness: true },
      domainControllers: 2,
      networks: { public: {}, spare: {}, private: {} },
    },
    steps: [
      { team: { node: 'A', networks: ['public', 'spare'] } },
      { array: { do: 'mirror' } },
      { wait: '12h' },
    ],
  },
  'a SCSI bus and load balancing': {
    given: { nodes: ['A', 'B'], evs, storage: 'scsi', nlb: { hosts: ['H1', 'H2'] } },
  },
  'a share witness': current('share'),
  'a disk witness': current('disk'),
  'a cloud witness': current('cloud'),
};

function buildWorld(lab: object): World {
  const definition = { steps: [], deeds: {}, checks: [], ...lab } as unknown as LabDefinition;
  const built = buildLabFromDefinition(definition);
  invariant(built.ok, JSON.stringify(built));
  const run = createStepRunner(built.value);
  for (const step of definition.steps) expect(run(step)).toBeNull();
  return built.value.stage.world();
}

/** Long enough for the slowest health check. */
const NOTICE_MS = minutes(6);

/** Lists the nodes' new Windows events, and the warnings and errors in their cluster logs. */
const listEvidence = (world: World, since: number) =>
  rows(world, 'node')
    .flatMap(({ name }) => [
      ...listWindowsEvents(world, name).filter(({ type }) => type !== 'routine'),
      ...buildClusterLog(world, name).lines.filter(({ level }) => level !== 'INFO'),
    ])
    .filter(({ at }) => at >= since);

const listReachableControllers = (world: World) =>
  listDomainControllers(world).filter((one) =>
    rows(world, 'nic').some((nic) => nicReachesDomainController(world, nic, one)),
  );

/** Whether the fault breaks equipment. Without an outage, something redundant has then taken over. */
const breaksEquipment = ({ fault }: FaultOnTarget): boolean =>
  ['parts', 'connectedPorts', 'cableEnds', 'infrastructure', 'storageArrays'].includes(
    faultSpecs[fault].targets,
  );

describe('a loss of redundancy leaves evidence in a log (HW-42)', () => {
  const testedParts = new Set<string | undefined>();

  it.each(Object.entries(labs))('in a lab with %s', (_name, lab) => {
    const before = buildWorld(lab);
    const risks = listCurrentRiskReasons(before);
    const controllers = listReachableControllers(before).length;
    const losses = listInjectableFaults(before).flatMap((one) => {
      const stage = worldToScriptTarget(before);
      stage.advanceTo(ms(before.now + 1));
      expect(stage.submit({ type: 'injectFault', ...one })).toMatchObject({ ok: true });
      stage.advanceTo(ms(before.now + NOTICE_MS));
      const world = stage.world();
      if (one.target.kind === 'part') testedParts.add(findPart(world, one.target.part)?.kind);
      const isAtRisk = listCurrentRiskReasons(world).some((risk) => !risks.includes(risk));
      // No node logs the loss of a domain controller that it can do without.
      const isBroken = breaksEquipment(one) && listReachableControllers(world).length === controllers;
      const isLoss = (isAtRisk || isBroken) && Object.keys(world.ledger.open).length === 0;
      const name = `${one.fault} ${Object.values(one.target).slice(1).join(' ')}`;
      return isLoss ? { name, evidence: listEvidence(world, before.now + 1) } : [];
    });
    expect(losses.length).toBeGreaterThan(10);
    expect(losses.filter(({ evidence }) => evidence.length === 0).map(({ name }) => name)).toEqual([]);
  });

  it('has failed every kind of part', () => {
    expect(partKinds.filter((kind) => !testedParts.has(kind))).toEqual([]);
  });
});
