import type { World } from '#domain';
import {
  getGenerationRules,
  isWrappingUp,
  listClusterNodes,
  listDeliveries,
  listWork,
  nodeState,
} from '#domain/selectors';
import { t } from '#i18n';
import type { LevelText } from '#levels';
import { type Clues, type NextStep, type ObjectiveView, type Symptom, serves } from '#session';
import type { Game } from '../../../game/game.ts';
import { listOpenObjectives } from '../../../game/help/hint-requests.ts';
import { describeSymptom } from '../../../game/help/symptom-text.ts';
import { describePlace, type Tools } from '../../coach/find-place.ts';
import { describeWait } from '../../coach/wait-text.ts';

/** Says what is being done about a failed part, or returns null if nothing is. */
function describePartWork(world: World): string | null {
  if (listWork(world).some(({ kind }) => kind === 'rebuild')) return t('hints:look.rebuild');
  return listDeliveries(world).length > 0 ? t('hints:look.delivery') : null;
}

/** A year has no third hint, so its second one also says who can repair a fault, and what follows the repair. */
function describeOutageEvidence(
  world: World,
  { service }: { readonly service: string },
  generation: 'powershell' | 'consoles',
): string {
  const isClusterDown = listClusterNodes(world).every(({ id }) => nodeState(world, id) === 'Down');
  const evidence = isClusterDown ? t('hints:look.noNode') : t(`hints:look.outage.${generation}`, { service });
  if (world.year === undefined) return evidence;
  const hasVisit = listWork(world).some(({ kind }) => kind === 'visit');
  return hasVisit
    ? t('hints:look.visit', { service })
    : `${evidence} ${t('hints:look.yearOutage', { service })}`;
}

/** Says where a symptom can be investigated. It does not depend on the cause. */
function describeEvidence(world: World, symptom: Symptom): string {
  const generation = getGenerationRules(world).shell === 'powershell' ? 'powershell' : 'consoles';
  if (symptom.kind === 'outage') return describeOutageEvidence(world, symptom, generation);
  if (symptom.kind === 'battery') return t('hints:look.battery', symptom);
  if (symptom.kind === 'change' || symptom.kind === 'proposal' || symptom.kind === 'report')
    return t(`hints:look.${symptom.kind}`);
  if (symptom.kind === 'colleagueWork' || symptom.kind === 'rollback') return t(`hints:look.${symptom.kind}`);
  if (symptom.kind !== 'risk') return t('hints:look.changes');
  const { risk } = symptom;
  if (risk.kind === 'node') return t(`hints:look.node.${generation}`, risk);
  if (risk.kind === 'group') return t(`hints:look.outage.${generation}`, { service: risk.name });
  if (risk.kind === 'part')
    return describePartWork(world) ?? `${t('hints:look.part', risk)} ${t('hints:look.spare')}`;
  if (risk.kind !== 'redundancy') return t(`hints:look.${risk.kind}`, risk);
  const { area } = risk;
  if (area === 'raid')
    return describePartWork(world) ?? `${t('hints:look.area.raid')} ${t('hints:look.spare')}`;
  if (area === 'node' || area === 'quorum' || area === 'network')
    return t(`hints:look.area.${area}.${generation}`);
  const isDevice = area === 'switch' || area === 'domainController' || area === 'storage' || area === 'site';
  return t(`hints:look.area.${isDevice ? 'hardware' : area}`);
}

/** Returns the symptoms of the first hint, or an empty string if there are none. */
export const describeClue = (world: World, { symptoms }: Clues): string =>
  symptoms.map((symptom) => describeSymptom(world, symptom)).join(' ');

/** Returns the second hint, or null if there is no place to look at. */
export function describeApproach(world: World, { symptoms, command }: Clues, tools: Tools): string | null {
  if (command !== null) return describePlace(world, command, tools);
  const symptom = symptoms.find(({ kind }) => kind !== 'missing');
  return symptom === undefined ? null : describeEvidence(world, symptom);
}

/** Returns the first hint if nothing shows a symptom. `step` is null if the hint must not depend on it. */
export function describeIdleClue(view: ObjectiveView | null, step: NextStep | null): string {
  const hasWork =
    step === null ? view?.progress.isAwaited === false : step.kind === 'act' && step.purpose.kind !== 'close';
  return t(hasWork ? 'hints:unmet' : 'hints:quiet');
}

/** Returns the second hint if there is no place to look at. */
export function describeIdleApproach(game: Game, step: NextStep | null): string {
  const { world } = game.session.frame();
  if (step?.kind === 'wait') return describeWait(game, step.until).why;
  return isWrappingUp(world) ? describePlace(world, { type: 'closeIncident' }) : t('hints:look.nothing');
}

/** Says that the next step is for something other than the objective that was asked about, and for what (H7). */
export function describeDetour(
  game: Game,
  view: ObjectiveView | null,
  step: NextStep | null,
  text: LevelText | null,
): string {
  if (view === null || step?.kind !== 'act' || serves(step.purpose, view.id)) return '';
  const other = listOpenObjectives(game).find(({ id }) => serves(step.purpose, id));
  return other
    ? t('hints:otherFirst', { objective: text?.objectives[other.id]?.title ?? other.id })
    : t('hints:stepFirst');
}
