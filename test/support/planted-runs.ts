// Builds seeded runs in which two or three independent mistakes are planted in the reference solution.
import { listBuiltInLevelIds } from '#courseware';
import { type Command, listWeaknesses, type WeaknessId, weaknessIds } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { createSession, getLevelActivity, runScript, type Session } from '#session';
import { type Insertion, needlessOutages, unsafeActs } from '../../src/authoring/laws/insertions.ts';
import { listPlanChanges } from '../../src/authoring/laws/plan-changes.ts';
import { listQuietMoments, type PausedRun } from '../../src/authoring/laws/quiet-moments.ts';
import { planWeaknessChange } from '../../src/authoring/laws/weakness-changes.ts';
import type { WeaknessChange } from '../../src/authoring/laws/weakness-targets.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { createSeededRandomInt } from './seeded-random.ts';

export interface PlantedMistake {
  readonly name: string;
  readonly kind: 'unsafe' | 'outage' | 'left' | 'corrected';
  /** The commands that make the mistake, and those that correct it. */
  readonly commands: readonly Command[];
}

interface Plant extends Omit<PlantedMistake, 'commands'> {
  readonly insert: Insertion;
}

/** Settings that are wrong even for a moment, unlike a paused node or an unplugged cable. */
const NEVER_RIGHT: readonly WeaknessId[] = [
  'circularLogging',
  'failbackAtOnce',
  'failoverOff',
  'groupUnaffected',
  'hangDetectionOff',
  'heartbeatRouted',
  'heartbeatsOff',
  'heartbeatThreshold',
  'noDnsServer',
  'ownerExcluded',
  'quorumLogSmall',
  'restartOff',
  'restartsUnlimited',
  'timeoutUnsuitable',
  'voteRemoved',
  'witnessMissing',
  'wrongStartType',
];

const describeWeaknesses = ({ world }: PausedRun) => listWeaknesses(world).map((one) => JSON.stringify(one));

/** A change counts only if it adds a weakness and interrupts nobody, so that it is independent of the others. */
const change =
  (plan: (run: PausedRun) => WeaknessChange, isCorrected: boolean): Insertion =>
  (run) => {
    const [introduce, repair = []] = plan(run);
    const [before, lost] = [describeWeaknesses(run), run.world.ledger.entries.length];
    const isAdded =
      run.act(seconds(40), ...introduce) && describeWeaknesses(run).some((one) => !before.includes(one));
    if (!isAdded || lost < run.world.ledger.entries.length) return false;
    return !isCorrected || (repair.length > 0 && run.act(seconds(40), ...repair));
  };

function listPlants({ world }: PausedRun): readonly (readonly Plant[])[] {
  const toPlant =
    (kind: Plant['kind']) =>
    ([name, insert]: [string, Insertion]) => ({ name, kind, insert });
  const changes = (kinds: readonly WeaknessId[], kind: 'left' | 'corrected') => [
    ...kinds.flatMap((name): Plant[] =>
      name === 'planDeviation'
        ? []
        : [
            {
              name,
              kind,
              insert: change((run) => planWeaknessChange(run.world, name), kind === 'corrected'),
            },
          ],
    ),
    ...[...listPlanChanges(world).keys()].map(
      (name): Plant => ({
        name,
        kind,
        insert: change((run) => listPlanChanges(run.world).get(name) ?? [[]], kind === 'corrected'),
      }),
    ),
  ];
  const left = changes(weaknessIds, 'left');
  return [
    Object.entries(unsafeActs).map(toPlant('unsafe')),
    Object.entries(needlessOutages).map(toPlant('outage')),
    changes(NEVER_RIGHT, 'corrected'),
    left,
    left,
  ];
}

const levels = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter((level) => getLevelActivity(level).score === 'downtime');

/** Returns the run with this number. It tries other levels until one allows its mistakes. */
export function plantMistakes(number: number): {
  readonly run: Session;
  readonly mistakes: readonly PlantedMistake[];
} {
  const random = createSeededRandomInt((number ** 3 * 7919) % 2 ** 31);
  const pick = <T>(items: readonly T[]) => items[random(items.length)] as T;
  for (const wanted = 2 + random(2); ;) {
    const reference = createSession({ level: pick(levels), seed: 1 + random(1000) });
    const endMs = reference.level.setup.deadlineMs + WRAP_UP_MS + 1;
    runScript(reference, reference.level.reference, endMs);
    let paused: PausedRun | undefined = pick(listQuietMoments(reference));
    const mistakes: PlantedMistake[] = [];
    for (let attempt = 0; paused && mistakes.length < wanted && attempt < 30; attempt += 1) {
      const { insert, ...plant }: Plant = pick(pick(listPlants(paused)));
      const copy: PausedRun = paused.copy();
      if (mistakes.some(({ name }) => name === plant.name) || !insert(copy) || !copy.wait(minutes(0.5)))
        continue;
      if (copy.world.goal.outcome !== 'running' || Object.keys(copy.world.ledger.open).length > 0) continue;
      mistakes.push({
        ...plant,
        commands: copy.session
          .log()
          .slice(paused.session.log().length)
          .map(({ command }) => command),
      });
      paused = copy;
    }
    if (!paused || mistakes.length < wanted) continue;
    const run = paused.finish();
    runScript(run, [], endMs);
    return { run, mistakes };
  }
}
