import { listIntroducedWeaknesses, type World } from '#domain';
import {
  areObjectivesMet,
  countUsersDown,
  findSharedPowerSource,
  hasLostMail,
  isMiswired,
  isUnbuiltPart,
  isUndone,
  listPlanDeviations,
  listUnfixedCauses,
  lostUserMs,
  rows,
} from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import { isProblemPresent, type Problem, toWeaknessProblem } from '../repairs/problems.ts';
import type { Fact } from './finding-types.ts';

/** Lists how the world differs from the plans of the level and of all its objectives, whether or not they are open. */
const listDeviations = (world: World): readonly Problem[] =>
  [world.goal.handover, ...world.goal.objectives]
    .flatMap(({ plan }) => listPlanDeviations(world, plan))
    .map((deviation) => toWeaknessProblem({ weakness: 'planDeviation', subject: '', deviation }));

function listWiringFacts(world: World, name?: string): readonly Fact[] {
  const devices = rows(world, 'device').filter((one) => one.name === (name ?? one.name));
  return devices.flatMap((device): readonly Fact[] => {
    const { id, name: subject } = device;
    const source = findSharedPowerSource(world, device);
    const purposes = (['network', 'storage'] as const).filter((cables) => isMiswired(world, id, cables));
    return [
      ...(source === undefined ? [] : [{ kind: 'wiring', cables: 'power', subject, source } as const]),
      ...purposes.map((cables) => ({ kind: 'wiring', cables, subject }) as const),
    ];
  });
}

/** Identifies a fact. Two cords on one source, or a server that is off, are the weakness that they amount to. */
export function getFactKey(fact: Fact): string {
  if (fact.kind === 'wiring')
    return `${{ power: 'singleFeed', storage: 'singlePath', network: 'network' }[fact.cables]} ${fact.subject}`;
  if (fact.kind === 'damage' && fact.damage === 'deviceOff') return `nodeOff ${fact.subject}`;
  if (fact.kind !== 'weakness') return serializeCanonical(fact);
  return fact.deviation ? serializeCanonical(fact.deviation) : `${fact.weakness} ${fact.subject}`;
}

/** Tells two cords on the same power source from a missing second cord, and likewise for storage paths (F5). */
export const refineFact = (world: World, fact: Fact): Fact =>
  (fact.kind === 'weakness' && listWiringFacts(world, fact.subject).find(isSameAs(fact))) || fact;

export const isSameAs = (fact: Fact) => (other: Fact) => getFactKey(other) === getFactKey(fact);

export function isTrue(world: World, fact: Fact): boolean {
  switch (fact.kind) {
    case 'wiring':
      return listWiringFacts(world, fact.subject).some(isSameAs(fact));
    case 'cause':
      return listUnfixedCauses(world).some(({ id }) => id === fact.cause);
    case 'objective':
      if (fact.objective === null) return !areObjectivesMet(world);
      return world.goal.objectives.some(
        (one) => one.id === fact.objective && (one.metAt === null || isUndone(one)),
      );
    case 'downtime':
      return world.goal.outcome !== 'won' || lostUserMs(world) >= fact.userMs;
    case 'usersDown':
      return countUsersDown(world) > 0;
    case 'mailMissing':
      return hasLostMail(world);
    default:
      return (
        isProblemPresent(world, fact) || ('deviation' in fact && listDeviations(world).some(isSameAs(fact)))
      );
  }
}

/** Lists what is built or set wrongly, as opposed to not built yet, the most specific first. */
export const listWrongFacts = (world: World): readonly Fact[] => [
  ...listWiringFacts(world),
  ...listIntroducedWeaknesses(world).flatMap((one) => (one.deviation ? [] : toWeaknessProblem(one))),
  ...listDeviations(world).filter(
    (one) => 'deviation' in one && one.deviation && !isUnbuiltPart(one.deviation),
  ),
];
