import type { World } from '#domain';
import { getGenerationRules } from '#domain/selectors';
import { t } from '#i18n';
import type { Clues, NextStep, ObjectiveView, Symptom } from '#session';
import { describeSymptom } from '../../../game/help/symptom-text.ts';
import { describePlace, type Tools } from '../../coach/find-place.ts';
import { describeWait } from '../../coach/wait-text.ts';

/** Says where a symptom can be investigated. It does not depend on the cause. */
function describeEvidence(world: World, symptom: Symptom): string {
  const generation = getGenerationRules(world).shell === 'powershell' ? 'powershell' : 'consoles';
  if (symptom.kind === 'outage') return t(`hints:look.outage.${generation}`, symptom);
  if (symptom.kind !== 'risk') return t('hints:look.changes');
  const { risk } = symptom;
  if (risk.kind === 'node') return t(`hints:look.node.${generation}`, risk);
  if (risk.kind === 'group') return t(`hints:look.outage.${generation}`, { service: risk.name });
  if (risk.kind !== 'redundancy') return t(`hints:look.${risk.kind}`, risk);
  const { area } = risk;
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
export const describeIdleApproach = (world: World, step: NextStep | null): string =>
  step?.kind === 'wait' ? describeWait(world, step.until).why : t('hints:look.nothing');
