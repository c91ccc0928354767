import type { World } from '../../core/world.ts';
import type { MissingPart } from '../objectives/missing-part.ts';
import { listPlanDeviations } from '../objectives/plan-deviations.ts';
import type { WeaknessSpec } from './weakness.ts';
import type { Weakness } from './weakness-id.ts';

/** The parameters that can name the object of a deviation, most specific first. */
const subjectKeys = ['from', 'setting', 'device', 'node', 'group', 'name', 'evs', 'account'];

const getSubject = (world: World, { params }: MissingPart): string =>
  String(
    subjectKeys.map((key) => params[key]).find(Boolean) ?? world.cluster?.name ?? world.directory.domain,
  );

/** A cable can break the plan at both of its ends, but is one deviation. */
const isSameCable = ({ params: one }: MissingPart, { params: other }: MissingPart): boolean =>
  one.from !== undefined && (one.from === other.from || one.from === other.to);

/** Lists the differences between the world and the level's written plan. */
export const listPlanWeaknesses = (world: World): readonly Weakness[] =>
  listPlanDeviations(world, world.goal.handover.plan)
    .filter((part, index, all) => !all.slice(0, index).some((earlier) => isSameCable(part, earlier)))
    .map((deviation) => ({ weakness: 'planDeviation', subject: getSubject(world, deviation), deviation }));

/** The system is not what its documentation says, so the next administrator would act on wrong information. */
export const planDeviationWeakness: WeaknessSpec = {
  standing: (world) => listPlanWeaknesses(world).map(({ subject }) => subject),
};
