import { describe, expect, it } from 'vitest';
import { type FaultKind, faultKinds, faultSpecs, listInjectableFaults, type World } from '#domain';
import {
  buildClusterLog,
  isAvailableIn,
  listValidationReports,
  listWindowsEvents,
  rows,
  severityByFinding,
  type ValidationFinding,
} from '#domain/selectors';
import { invariant } from '#kernel';
import { buildLabFromDefinition, createStepRunner, type LabDefinition } from '#scenarios';
import { assertDefined } from '../../../src/domain/core/checks.ts';

type Generation = '2003' | 'current';

/** How to provoke a fault. Without any field, it must leave evidence within half an hour in the default lab. */
interface Trial {
  /** Additions to the lab. */
  readonly given?: object;
  /** Selects the target by part of its name. By default, the first one is used. */
  readonly hit?: string;
  readonly fields?: object;
  /** The steps that give a latent fault its first effect. */
  readonly steps?: readonly object[];
  /** Why real servers log nothing, and the steps that show where the evidence is instead. */
  readonly exemption?: { readonly reason: string; readonly instead: readonly object[] };
}

const labs = {
  '2003': { nodes: ['A', 'B'], evs: [{ name: 'SRV', owner: 'A', users: 100 }] },
  current: {
    nodes: ['A', 'B'],
    quorum: { kind: 'dynamic', witness: 'share' },
    fileServers: [{ name: 'SRV', owner: 'A', users: 100 }],
  },
};

const move = [{ move: { group: 'SRV', to: 'B' } }];
const restartCluster = [{ shutdown: 'B' }, { wait: '5m' }, { reboot: 'A' }];
const raid = { raid: [{ disk: 1, level: 1, drives: 2 }] };
const browsers = { clients: { owa: 1 }, nlb: { hosts: ['H1', 'H2'], plug: 'vlan' } };
const complaint = (kind: string) => ({ expect: { complaint: kind } });

const gatewayTests = {
  '2003': 'ping 10.1.0.1 > nul || echo False',
  current: 'Test-NetConnection 10.1.0.1 -InformationLevel Quiet -WarningAction Ignore',
};

const trials: { readonly [Kind in FaultKind]?: Trial | ((generation: Generation) => Trial) } = {
  // A server records its loss of power only when it starts again.
  utility: { steps: [{ heal: { kind: 'utility' } }, { wait: '1m' }, { powerOn: 'A' }] },
  site: { given: { sites: { London: ['A'], Leeds: ['B', 'DC', 'ARRAY'] } } },
  part: { given: raid },
  predictive: { given: raid },
  hangs: (generation) => (generation === 'current' ? { hit: 'SRV' } : { hit: 'IS (SRV)' }),
  duplicateName: { hit: 'SRV', steps: move },
  staticWins: { hit: 'SRV', steps: move },
  dirty: { hit: 'SRV', steps: move },
  signature: { hit: 'SRV', steps: move },
  letterTaken: { hit: 'SRV', steps: move },
  dns: { steps: move },
  dnsServer: { steps: move },
  oldServer: { steps: move },
  replay: { steps: move },
  firewall: { steps: [{ reboot: 'B' }] },
  passwordChanged: { steps: [{ reboot: 'B' }] },
  quorumLogCorrupt: { steps: restartCluster },
  quorumLogMissing: { steps: restartCluster },
  badPage: { given: { backups: 'nightly' }, steps: [{ wait: '1d' }] },
  tapeDrive: { given: { backups: 'nightly' }, steps: [{ wait: '1d' }] },
  mailLoop: { given: { evs: [{ name: 'SRV', logDrive: '1GB' }] } },
  backEndSsl: { given: browsers },
  witnessKey: { given: { quorum: { kind: 'dynamic', witness: 'cloud' } } },
  gateway: (generation) => ({
    exemption: {
      reason: 'Windows does not monitor its gateway, and the nodes still reach each other (W-17).',
      instead: [{ run: { on: 'A', line: gatewayTests[generation], prints: 'False' } }],
    },
  }),
  staleRecord: {
    hit: 'SRV',
    exemption: {
      reason: 'Only clients look up the record (I-21).',
      instead: [complaint('serverNotFound')],
    },
  },
  newOwaName: {
    given: browsers,
    exemption: {
      reason: 'IIS rejects an unknown host header without an event (I-45).',
      instead: [complaint('noWebSite')],
    },
  },
  multicastArp: { given: { ...browsers, usersFrom: { outside: 1 } } },
  switchFlooding: {
    given: browsers,
    exemption: {
      reason: 'Adapters discard flooded frames without an event (J-2).',
      instead: [complaint('slow')],
    },
  },
  mtaAlert: {
    exemption: {
      reason: 'Nothing has failed. Only the monitoring system raises the alert (F2-64).',
      instead: [{ expect: { resource: 'MTA (SRV)', state: 'Online' } }],
    },
  },
};

/** Builds the lab, injects the fault unless this is the control run, and runs the steps. */
function runTrial(generation: Generation, kind: FaultKind | null, trial: Trial) {
  const given = { ...labs[generation], ...trial.given };
  const built = buildLabFromDefinition({
    given,
    steps: [],
    deeds: {},
    checks: [],
  } as unknown as LabDefinition);
  invariant(built.ok, JSON.stringify(built));
  const { stage } = built.value;
  const runner = createStepRunner(built.value);
  const run = (steps: readonly object[]) => {
    for (const step of steps) expect(runner(step as never), JSON.stringify(step)).toBeNull();
  };
  run([{ wait: '1s' }]);
  const since = stage.world().now;
  if (kind !== null) {
    const offers = listInjectableFaults(stage.world(), ({ fault }) => fault === kind);
    const offer = offers.find(({ target }) => JSON.stringify(target).includes(trial.hit ?? ''));
    invariant(offer !== undefined, `The lab has no target for ${kind}. Add a trial with a suitable lab.`);
    const target = { ...offer.target, ...trial.fields };
    expect(stage.submit({ type: 'injectFault', fault: kind, target })).toMatchObject({ ok: true });
  }
  return { run, since, stage };
}

/** Lists the kinds of Windows events, and of warnings and errors in cluster.log, that each computer has logged. */
const listEntries = (world: World, since: number): readonly string[] =>
  rows(world, 'node').flatMap(({ name }) =>
    [
      ...listWindowsEvents(world, name).map(({ at, source, eventId, level }) => [at, source, eventId, level]),
      ...buildClusterLog(world, name).lines.flatMap(({ at, type, level }) =>
        level === 'INFO' ? [] : [[at, type]],
      ),
    ].flatMap(([at, ...entry]) => (Number(at) >= since ? `${name}: ${entry.join(' ')}` : [])),
  );

const listKinds = (generation: Generation) =>
  faultKinds.filter((kind) => isAvailableIn({ generation }, faultSpecs[kind]));

function getTrial(generation: Generation, kind: FaultKind): Trial {
  const trial = trials[kind] ?? {};
  return typeof trial === 'function' ? trial(generation) : trial;
}

describe.each(['2003', 'current'] as const)('the logs of generation %s', (generation) => {
  it.each(listKinds(generation))('show the %s fault, unless real servers log nothing', (kind) => {
    const trial = getTrial(generation, kind);
    const play = (fault: FaultKind | null, extraSteps: readonly object[] = []) => {
      const { run, since, stage } = runTrial(generation, fault, trial);
      const steps = (trial.steps ?? []).filter(
        (step) => fault !== null || !('heal' in step || 'powerOn' in step),
      );
      run([{ wait: '1m' }, ...steps, { wait: '30m' }, ...extraSteps]);
      return listEntries(stage.world(), since);
    };
    // The steps log entries of their own, which are not evidence of the fault.
    const control = new Set(play(null));
    const evidence = play(kind, trial.exemption?.instead).filter((entry) => !control.has(entry));
    if (trial.exemption === undefined) expect(evidence).not.toEqual([]);
    else expect(evidence, `The exemption is out of date: ${trial.exemption.reason}`).toEqual([]);
  });
});

type Detection = Trial & { readonly finds: ValidationFinding['code'] | 'nodeDown' };

/** What the real Test-Cluster reports for each fault, or the reason why it passes. */
const detections: { readonly [Kind in FaultKind]?: string | readonly Detection[] } = {
  power: [{ finds: 'nodeDown' }],
  hang: [{ finds: 'nodeDown' }],
  site: [{ finds: 'nodeDown' }],
  utility: [{ finds: 'nodeDown' }],
  cable: [{ hit: 'A/nic2', finds: 'noLink' }],
  nic: [{ hit: 'B/nic1', finds: 'networkBroken' }],
  switch: [
    { hit: 'SW-private', finds: 'singleNetwork' },
    { hit: 'ARRAY', finds: 'noStoragePath' },
  ],
  disk: [{ finds: 'noStoragePath' }],
  cut: [{ hit: 'private', finds: 'networkBroken' }],
  firewall: [
    { finds: 'portBlocked' },
    { fields: { blocks: ['heartbeat'] }, finds: 'portBlocked' },
    { fields: { blocks: ['names'] }, finds: 'smbBlocked' },
  ],
  gateway: [{ given: { quorum: { kind: 'dynamic', witness: 'cloud' } }, finds: 'witnessUnavailable' }],
  controllerRestart: [{ finds: 'noDomainController' }],
  witness: [{ finds: 'witnessUnavailable' }],
  witnessKey: [{ finds: 'witnessUnavailable' }],
  duplicateAddress: [{ steps: [{ wait: '10m' }], finds: 'resourceNotOnline' }],
  duplicateName: [{ steps: [...move, { wait: '10m' }], finds: 'resourceNotOnline' }],
  serviceCrash: [{ finds: 'nodeNotUp' }],
  serviceHang: [{ steps: [{ wait: '1m' }], finds: 'nodeNotUp' }],
  sick: 'The cluster restarts the resource, which is then online.',
  crash: 'The cluster restarts the resource, which is then online.',
  monitorCrash: 'The cluster restarts the resources, which are then online.',
  hangs: 'The resource is reported as online until the cluster restarts it.',
  dns: 'No test registers a name in DNS.',
  cacheBattery: 'No test looks inside the array.',
  predictive: 'No test looks inside the array.',
  part: 'No test looks inside a device, and the storage tests skip the paths to a disk that is in use (WS-58).',
};

/** Returns the warnings and errors of a validation, or `nodeDown` if a stopped node prevents it. */
function validate(kind: FaultKind | null, trial: Trial): readonly string[] {
  const { run, stage } = runTrial('current', kind, trial);
  run([{ wait: '30s' }, ...(trial.steps ?? [])]);
  return (['Cluster Configuration', 'Network', 'Storage', 'System Configuration'] as const).flatMap(
    (category) => {
      const result = stage.submit({ type: 'validateCluster', nodes: ['A'], include: [category] });
      if (!result.ok) return result.reason === 'node.notRunning' ? 'nodeDown' : result.reason;
      run([{ wait: '21s' }]);
      return assertDefined(listValidationReports(stage.world()).at(-1))
        .results.flatMap(({ findings }) => findings.map(({ code }) => code))
        .filter((code) => severityByFinding[code] !== 'information');
    },
  );
}

describe('validation of a current cluster (WS-58)', () => {
  it('passes without a fault', () => expect(validate(null, {})).toEqual([]));

  it.each(listKinds('current'))('treats the %s fault as Test-Cluster does', (kind) => {
    const expected = detections[kind];
    invariant(expected !== undefined, `Say what Test-Cluster reports for ${kind}.`);
    const trial = getTrial('current', kind);
    if (typeof expected === 'string')
      expect(validate(kind, { ...trial, steps: [{ wait: '10m' }] }), expected).toEqual([]);
    else
      for (const one of expected)
        expect(validate(kind, { ...trial, steps: [], ...one })).toContain(one.finds);
  });
});
