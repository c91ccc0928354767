import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readArguments, runInCheckout, withCommit } from './check-out.ts';

/** The saves that a release produces for one run of a level. */
interface SaveFixtures {
  readonly id: string;
  /** A save from halfway through the reference solution. */
  readonly middle: unknown;
  /** The remaining solution steps, in command file format. Empty if only waiting remains. */
  readonly rest: { readonly steps: readonly unknown[] };
  readonly end: unknown;
}

/** Plays each level's reference solution and prints saves from the middle and the end of the run. */
const PRINT_SAVES = `
import { listBuiltInLevelIds, loadLevel } from './src/courseware/load-level.ts';
import { createSession, getOutcome, restoreSessionFromLog, runScript } from '#session';

const span = (ms) => Math.ceil(ms / 1000) + 's';
const step = ({ name, waitMs, patienceMs, untilObjective, untilFault, command }) => ({
  ...(name === '' ? {} : { name }),
  ...(waitMs === 0 ? {} : { wait: span(waitMs) }),
  ...(patienceMs === 0 ? {} : { patience: span(patienceMs) }),
  ...(untilObjective === null ? {} : { untilObjective }),
  ...(untilFault === undefined ? {} : { untilFault }),
  do: command,
});
const fixtures = listBuiltInLevelIds().map((id, index) => {
  const { blunders, ...playable } = loadLevel(id).value;
  const session = createSession({ level: playable, seed: index + 1 });
  const { level } = session;
  runScript(session, level.reference, level.setup.deadlineMs + 1);
  const log = session.log();
  const half = Math.floor(log.length / 2);
  let middle = session.fork(log[half]?.at ?? 1000);
  // All commands of the second half can have the same time, as in a design challenge.
  if (getOutcome(middle) !== 'running')
    middle = restoreSessionFromLog(level, session.seed, log.slice(0, half), log[half - 1]?.at ?? 0);
  const rest = { steps: level.reference.slice(middle.log().length).map(step) };
  return { id, middle: middle.save(), rest, end: session.save() };
});
console.log(JSON.stringify(fixtures));
`;

/** Plays a year with the scripted operator, and prints saves from its last quarter and its end. */
const PRINT_YEAR = `
import { QUARTER_MS } from '#domain';
import { playYear, scriptedOperator } from '#session';
import { startYear } from './test/support/years.ts';

const session = startYear(4);
const running = playYear(session, scriptedOperator, 3.5 * QUARTER_MS).save();
console.log(JSON.stringify({ running, finished: playYear(session, scriptedOperator).save() }));
`;

const [commit, folder] = readArguments('make-saves');
const { runs, years } = await withCommit(commit, (checkout) => ({
  runs: JSON.parse(runInCheckout(checkout, PRINT_SAVES)) as readonly SaveFixtures[],
  years: JSON.parse(runInCheckout(checkout, PRINT_YEAR)) as Record<'running' | 'finished', unknown>,
}));
mkdirSync(folder, { recursive: true });
for (const { id, middle, rest, end } of runs) {
  writeFileSync(join(folder, `${id}.middle.json.gz`), gzipSync(JSON.stringify(middle)));
  if (rest.steps.length > 0) writeFileSync(join(folder, `${id}.rest.json`), `${JSON.stringify(rest)}\n`);
  writeFileSync(join(folder, `${id}.end.json.gz`), gzipSync(JSON.stringify(end)));
}
for (const [stage, save] of Object.entries(years))
  writeFileSync(join(folder, `year-${stage}.json.gz`), gzipSync(JSON.stringify(save)));
