import type { Medal } from '#domain';
import { listScoredServices, listTechnicianCallOptions } from '#domain/selectors';
import {
  type CompiledLevel,
  compileSteps,
  LevelErrorCollector,
  type LevelWithFaultyRuns,
  msToDuration,
  type ScriptStepInput,
} from '#levels';
import { createSession, getInitialWorld, reportAsItStands, runScript, type Session } from '#session';
import type { LevelEdit } from './hardware-edits.ts';
import { recordSolutionSteps } from './recording.ts';

/** An entry in `blunders.yaml`: a faulty run and its expected result. */
interface FaultyRunEntry {
  readonly id: string;
  readonly leaveOut?: readonly string[];
  readonly insert: readonly { readonly after: string; readonly steps: readonly ScriptStepInput[] }[];
  readonly expect: { readonly outcome: 'won' | 'lost'; readonly medal?: Medal };
}

/**
 * Converts a played session into a `blunders.yaml` entry that replaces the entire solution with the recorded
 * steps. Steps can only be omitted by name, so `solutionEdits` assigns a name to each unnamed solution step.
 */
export function recordFaultyRun(
  session: Session,
  id: string,
  solution: readonly ScriptStepInput[],
): { readonly mistake: FaultyRunEntry; readonly solutionEdits: readonly LevelEdit[] } {
  const { outcome, medal } = reportAsItStands(session);
  const steps = recordSolutionSteps(session).map(({ name: _, ...step }) => step);
  const names = solution.map(({ name }) => name ?? 'solution');
  return {
    mistake: {
      id,
      leaveOut: [...new Set(names)],
      insert: steps.length === 0 ? [] : [{ after: 'start', steps }],
      expect: outcome === 'won' ? { outcome, medal } : { outcome: 'lost' },
    },
    solutionEdits: solution.flatMap(({ name }, index) =>
      name === undefined ? [{ path: ['steps', index, 'name'], value: 'solution' }] : [],
    ),
  };
}

/** How often and how long to unplug a cable, mildest first. The cluster does not detect brief outages. */
const DISCONNECT_PATTERNS = [
  { times: 1, seconds: 3 },
  { times: 3, seconds: 3 },
  { times: 10, seconds: 3 },
  { times: 1, seconds: 30 },
  { times: 1, seconds: 240 },
  { times: 1, seconds: 960 },
] as const;
const SEEDS = [1, 2, 3] as const;

/**
 * Searches for faulty runs that still complete the level, one with silver and one with bronze. Each
 * temporarily unplugs a server's network cable or a LAN switch's power cord. Returns none if no users have
 * mailbox access when the level starts. In a case, a needless technician call and a late response are also tried.
 * Where the cabling is fully redundant, a service is taken offline instead.
 */
export function findSilverAndBronzeRuns(level: LevelWithFaultyRuns): readonly FaultyRunEntry[] {
  const found = new Map<Medal, FaultyRunEntry>();
  for (const { cableKind, from, to } of listClientAccessCables(level)) {
    for (const { times, seconds } of DISCONNECT_PATTERNS) {
      // Start the disconnections exactly one minute apart so that all have the same timing relative to
      // cluster polling.
      const steps = Array.from({ length: times }).flatMap((_, index): readonly ScriptStepInput[] => [
        { wait: index === 0 ? '60s' : `${60 - seconds}s`, do: { type: 'disconnectCable', port: from } },
        { wait: `${seconds}s`, do: { type: 'connectCable', cableKind, from, to } },
      ]);
      const medal = getMedalWithSteps(level, steps);
      if (medal === 'bronze' && found.has(medal)) break;
      if ((medal !== 'silver' && medal !== 'bronze') || found.has(medal)) continue;
      const id = `pulls-${from.replace(/[^a-z0-9]+/gi, '-').toLowerCase()}-${times === 1 ? 'once' : 'often'}`;
      found.set(medal, { id, insert: [{ after: 'start', steps }], expect: { outcome: 'won', medal } });
      if (found.size === 2) return [...found.values()];
    }
  }
  for (const [medal, run] of [...listCaseMistakes(level), ...listOutageMistakes(level)])
    if (
      !found.has(medal) &&
      run.insert.every(({ after, steps }) => getMedalWithSteps(level, steps, after) === medal)
    )
      found.set(medal, run);
  return [...found.values()];
}

/** Lists the mistakes that cost a medal in a case even if its users are down from the start. */
function listCaseMistakes(level: CompiledLevel): readonly (readonly [Medal, FaultyRunEntry])[] {
  const [call] = listTechnicianCallOptions(getInitialWorld(level, 1));
  const last = level.reference.at(-1)?.name;
  if (level.setup.causes === undefined || call === undefined || !last) return [];
  const run = (id: string, medal: Medal, after: string, step: ScriptStepInput) =>
    [medal, { id, insert: [{ after, steps: [step] }], expect: { outcome: 'won', medal } }] as const;
  const update = { type: 'postStatusUpdate', to: 'manager', status: 'investigating' };
  return [
    run('needless-call', 'silver', last, {
      wait: '1m',
      patience: '1h',
      do: { type: 'callTechnician', ...call },
    }),
    run('late-response', 'bronze', 'start', {
      wait: msToDuration(Math.floor(level.setup.deadlineMs / 2)),
      do: update,
    }),
  ];
}

/** Lists a run that takes a service offline for half an hour. */
function listOutageMistakes(level: CompiledLevel): readonly (readonly [Medal, FaultyRunEntry])[] {
  const world = getInitialWorld(level, 1);
  const service = listScoredServices(world).find(({ users }) => users > 0);
  const group = service && world.entities.group[service.group]?.name;
  if (group === undefined) return [];
  const steps = [
    { wait: '1m', do: { type: 'offlineGroup', group } },
    { wait: '30m', do: { type: 'onlineGroup', group } },
  ];
  const expect = { outcome: 'won', medal: 'bronze' } as const;
  return [['bronze', { id: 'takes-service-offline', insert: [{ after: 'start', steps }], expect }]];
}

/** Returns the server-to-switch network cables, followed by the switches' power cords. */
function listClientAccessCables({ setup }: CompiledLevel): CompiledLevel['setup']['cables'] {
  const kindOf = new Map(setup.devices.map(({ name, deviceKind }) => [name, deviceKind]));
  const kindAt = (port: string) => kindOf.get(port.split('/')[0] ?? '');
  const bothDirections = setup.cables.flatMap(({ cableKind, from, to }) => [
    { cableKind, from, to },
    { cableKind, from: to, to: from },
  ]);
  return [
    ...bothDirections.filter(({ from, to }) => kindAt(from) === 'server' && kindAt(to) === 'lanSwitch'),
    ...bothDirections.filter(({ cableKind, from }) => kindAt(from) === 'lanSwitch' && cableKind === 'power'),
  ];
}

/**
 * Returns the medal that the solution earns with `steps` at its start or after its last step, or null if the run
 * fails or the medal varies by seed.
 */
function getMedalWithSteps(
  level: LevelWithFaultyRuns,
  steps: readonly ScriptStepInput[],
  after = 'start',
): Medal | null {
  const errors = new LevelErrorCollector(() => ({ file: '', line: 1, column: 1 }));
  const added = compileSteps([...steps], [], errors);
  const medals = SEEDS.map((seed) => {
    const session = createSession({ level, seed });
    const { reference } = session.level;
    runScript(
      session,
      after === 'start' ? [...added, ...reference] : [...reference, ...added],
      level.setup.deadlineMs + 1,
    );
    const { outcome, medal } = session.report();
    return outcome === 'won' ? medal : null;
  });
  return medals.every((medal) => medal === medals[0]) ? (medals[0] ?? null) : null;
}
