import { describeReason } from '#content';
import { translateEnglish } from '#courseware/translate';
import { type Design, getChallengeState, readDesign, type World } from '#domain';
import { countScoredUsers } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import {
  buildDesign,
  DESIGN_SEED,
  type Failure,
  forkForFailureTest,
  getInitialWorld,
  getLevelActivity,
  getRepairMs,
  listFailures,
  listRatedFailures,
  runTrial,
  sortTrials,
  TRIAL_LIMIT_MS,
  type Trial,
} from '#session';
import { openClusterOrReport } from './cluster-file.ts';
import { exitCodes, type JsonOption, type Output, reportUsageError } from './output.ts';
import { openSaveOrReport } from './read-save.ts';
import { formatElapsedTime } from './report-text.ts';

export interface StressOptions extends JsonOption {
  readonly from?: string;
  readonly cluster?: string;
  /** The length of each trial in milliseconds. In a challenge, it defaults to the part's repair time. */
  readonly limit?: number;
}

/** Runs `sim stress`, which runs the failure test on the state in a save or on a described cluster. */
export async function runStressCommand(options: StressOptions, output: Output): Promise<number> {
  const { from, cluster = '', json, limit } = options;
  if (limit === 0)
    return reportUsageError(output, { message: 'The limit is zero.', remedy: 'Use a duration such as 1h.' });
  if (from === undefined && cluster === '')
    return reportUsageError(output, {
      message: 'Specify a save file or a cluster description.',
      remedy: 'Run "stress --from SAVE" or "stress --cluster FILE".',
    });
  const session =
    from === undefined ? openClusterOrReport(cluster, output) : await openSaveOrReport(from, output);
  if (session === null) return exitCodes.badInput;
  const { level } = session;
  const { world } = session.frame();
  const design =
    getLevelActivity(level).score === 'design'
      ? (getChallengeState(world).submitted ?? readDesign(world))
      : null;
  const fork = design === null ? forkForFailureTest(world) : buildFork(level, design, output);
  if (fork === null) return exitCodes.badInput;
  const getLength = ({ part }: Failure) =>
    limit ?? (design === null ? TRIAL_LIMIT_MS : getRepairMs(level, design, part));
  const failures = design === null ? listFailures(fork) : listRatedFailures(fork);
  const trials = failures.map((failure) => runTrial(fork, failure, getLength(failure)));
  if (json) {
    output.line(JSON.stringify({ trials: trials.map(toJsonRow) }));
    return exitCodes.ok;
  }
  const width = Math.max(0, ...trials.map((trial) => nameOf(trial).length));
  for (const trial of sortTrials(trials)) output.line(`${nameOf(trial).padEnd(width)}  ${describe(trial)}`);
  const recovered = trials.filter((trial) => trial.recovered).length;
  output.line(`\n${recovered} of ${trials.length} failures need no repair to restore service.`);
  if (countScoredUsers(fork) === 0) output.line('The cluster serves no users yet.');
  if (Object.keys(fork.ledger.open).length > 0)
    output.line('Service was already impaired before the test. Each result includes that downtime.');
  return exitCodes.ok;
}

/** Builds a challenge's design, or reports why it cannot be built. */
function buildFork(level: CompiledLevel, design: Design, output: Output): World | null {
  const built = buildDesign(level, design);
  if (built.ok) return forkForFailureTest(getInitialWorld(built.value, DESIGN_SEED));
  const reasons = built.error.map((problem) => describeReason(problem, translateEnglish));
  reportUsageError(output, {
    message: `The design cannot be built. ${reasons.join(' ')}`,
    remedy: 'Correct the design in the game, and then export the run again.',
  });
  return null;
}

function toJsonRow({ fault, target, lostUserMinutes, recovered }: Trial) {
  return { fault, target, lostUserMinutes, recovered };
}

function nameOf({ part }: Failure): string {
  if (part.kind === 'cable') return `Cable ${part.from} to ${part.to}`;
  if (part.kind === 'site') return `Site ${part.name}`;
  return part.kind === 'disk' ? `Disk ${part.letter}` : part.name;
}

function describe({ outages, recovered, lostUserMinutes }: Trial): string {
  if (outages.length === 0) return 'No interruption';
  const who = outages.map(
    ({ evs, users, durationMs }) =>
      `${evs}: ${users === 0 ? 'mail delayed' : `${users} users`} for ${formatElapsedTime(durationMs)}`,
  );
  const result = recovered ? 'Recovers' : 'Needs a repair';
  return `${result.padEnd(15)}  ${lostUserMinutes.toFixed(1).padStart(9)} user-minutes  ${who.join(', ')}`;
}
