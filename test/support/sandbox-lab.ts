import {
  compileForEditorPlayMode,
  compileParsedLevel,
  compileWithoutSimulation,
  createLevelFileReader,
  editYaml,
  findSilverAndBronzeRuns,
  type ParsedLevel,
  parseLevelFiles,
  recordRepair,
} from '#authoring';
import { type Command, type FaultKind, faultSpecs, type World } from '#domain';
import { areObjectivesMet, listFixWeaknesses, listUnfixedCauses, rows } from '#domain/selectors';
import { ms, type Result } from '#kernel';
import type { LevelWithFaultyRuns } from '#levels';
import {
  createSession,
  getInitialWorld,
  listActiveFaults,
  previewRepair,
  type Session,
  sessionToScriptTarget,
  simulateUntil,
} from '#session';
import { injectFaults, submitFaultRepair } from '../../src/app/sandbox/faults/fault-commands.ts';
import { type FaultOffer, listFaultOffers } from '../../src/app/sandbox/faults/fault-offers.ts';
import { listSelectableTargets } from '../../src/app/sandbox/faults/fault-targets.ts';
import { analyzeRun, type RunAnalysis } from '../../src/app/sandbox/lab/analyze-run.ts';
import { createLabFiles } from '../../src/app/sandbox/lab/lab-files.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';

type Files = Readonly<Record<string, string>>;

const HOUR_MS = 3_600_000;
const hints = ['1', '2', '3'];
const recordingText = {
  title: 'Repair',
  summary: 'Repair',
  briefing: ['Repair'],
  plan: [],
  objectives: { made: { title: 'Repair', hints } },
  lessons: [],
};

export const worldOf = (session: Session): World => session.frame().world;
export const wait = (session: Session, durationMs: number): void =>
  session.advanceTo(ms(worldOf(session).now + durationMs));

/** Returns the first offer of each fault kind in the sandbox's fault panel. */
export function listOffersByKind(world: World): ReadonlyMap<FaultKind, FaultOffer> {
  const selections = [null, ...listSelectableTargets(world).map(({ selection }) => selection)];
  const offers = selections.flatMap((selection) => listFaultOffers(world, selection));
  return new Map(offers.toReversed().map((offer) => [offer[0].fault, offer]));
}

export const createFiles = (analysis: RunAnalysis): Files =>
  createLabFiles(analysis, '30-sandbox-lab', 'en', { title: 'Design', plan: [] });

export const parseFiles = (files: Files): ParsedLevel =>
  parseLevelFiles(
    createLevelFileReader(
      new Map(Object.entries(files).map(([name, text]) => [name, new TextEncoder().encode(text)])),
      '',
    ),
  );

export function unwrap<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

/** Opens the lab as "Record repair" does. */
export const openRecording = (files: Files, seed = 1): Session =>
  createSession({ level: unwrap(compileForEditorPlayMode('solve', parseFiles(files), recordingText)), seed });

/** Repairs the active faults with a technician or as the sandbox would, and restarts whatever stays down. */
export function playRepair(session: Session): void {
  const target = sessionToScriptTarget(session);
  const waitForObjectives = (limitMs: number) =>
    simulateUntil(target, worldOf(session).now + limitMs, () => areObjectivesMet(worldOf(session)));
  const submitIfAllowed = (command: Command) =>
    session.query(command).ok && session.submit(command, 'trainee:1');
  wait(session, 60_000);
  for (const active of listActiveFaults(worldOf(session))) {
    const { visitMs } = faultSpecs[active.fault];
    if (visitMs === undefined) submitFaultRepair(session, active);
    else session.submit({ type: 'callTechnician', fault: active.fault, target: active.target }, 'trainee:1');
    waitForObjectives(visitMs ?? 0);
  }
  if (waitForObjectives(HOUR_MS / 6)) return;
  for (const { name } of rows(worldOf(session), 'node'))
    submitIfAllowed({ type: 'startClusterService', node: name });
  if (waitForObjectives(HOUR_MS / 12)) return;
  for (const { name } of rows(worldOf(session), 'group'))
    submitIfAllowed({ type: 'onlineGroup', group: name });
  waitForObjectives(HOUR_MS);
}

/** Submits a command as soon as it is allowed. Returns whether it was accepted. */
export function submitWhenAllowed(session: Session, command: Command, patienceMs = HOUR_MS / 2): boolean {
  const isAllowed = () => session.query(command).ok;
  simulateUntil(sessionToScriptTarget(session), worldOf(session).now + patienceMs, isAllowed);
  return isAllowed() && session.submit(command, 'trainee:1').ok;
}

/** Fixes the weaknesses behind the causes of a lab with the repairs that Help knows. */
export function repairWeaknesses(session: Session): void {
  const start = getInitialWorld(session.level, session.seed);
  for (const cause of listUnfixedCauses(start))
    for (const { weakness, subject } of listFixWeaknesses(worldOf(session), cause)) {
      const steps = [...previewRepair(worldOf(session), { kind: 'weakness', weakness, subject }, start)];
      for (const { command } of steps) submitWhenAllowed(session, command, HOUR_MS / 6);
    }
}

/** Compiles finished files, with the faulty runs that "Validate" generates. */
export function compileWithFaultyRuns(files: Files): LevelWithFaultyRuns {
  const faultyRuns = findSilverAndBronzeRuns(unwrap(compileParsedLevel(parseFiles(files))));
  const blunders = editYaml('', ['blunders'], faultyRuns);
  return unwrap(compileParsedLevel(parseFiles({ ...files, 'blunders.yaml': blunders })));
}

/** Adds a ticket and the recorded repair, and returns the finished files. */
export function finishLab(files: Files, recording: Session): Files {
  const repair = recordRepair(recording);
  if (repair === null) throw new Error('The recording does not meet all objectives');
  const edit = (file: string, key: string, value: unknown) => ({
    [file]: editYaml(files[file] ?? '', [key], value),
  });
  return {
    ...files,
    ...edit('level.yaml', 'deadline', repair.deadline),
    ...edit('solution.yaml', 'steps', repair.steps),
    ...edit('text.en.yaml', 'briefing', ['Users cannot open Outlook.']),
  };
}

/** Saves the active/passive sandbox as a lab in which the DNS server is down, and starts that lab. */
export function startDnsLab(): Session {
  const run = createTemplateSession('active-passive');
  injectFaults(run, [{ fault: 'dnsServer', target: { kind: 'cluster' } }]);
  const files = createFiles(analyzeRun(run));
  const recording = openRecording(files);
  playRepair(recording);
  const level = unwrap(compileParsedLevel(parseFiles(finishLab(files, recording))));
  return createSession({ level, seed: 1 });
}

/** Checks the generated files against the level format, with stand-ins for the ticket and the repair. */
export function compileWithPlaceholders(files: Files): LevelWithFaultyRuns {
  const { sources, ...parsed } = parseFiles(files);
  const text = { en: { ...(sources.text['en'] as object), briefing: ['Ticket'] } };
  const solution = { steps: [{ do: { type: 'closeIncident' } }] };
  return unwrap(compileWithoutSimulation({ ...parsed, sources: { ...sources, text, solution } }));
}
