import { describeMissingPart, describeProblem, formatPortLabel } from '#content';
import type { World } from '#domain';
import { listScoredServices } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { ExplainedRisk, Symptom } from '#session';

/** Says what one more failure would do, and why if the level shows its causes. */
export function describeRisk(world: World, risk: ExplainedRisk): string {
  if (risk.kind === 'part' && risk.unpoweredSupply !== undefined)
    return t('room:risks.long.unpoweredSupply', { part: formatPortLabel(risk.unpoweredSupply, translate) });
  if (risk.kind !== 'redundancy') return t(`room:risks.long.${risk.kind}`, { name: risk.name });
  if (risk.cause !== undefined) return describeProblem({ kind: 'weakness', ...risk.cause }, translate);
  const services = listScoredServices(world).map(({ name }) => name);
  return t(`hints:risk.${risk.area}`, { services: services.join(', ') || t('hints:anyGroup') });
}

export function describeSymptom(world: World, symptom: Symptom): string {
  if (symptom.kind === 'problem') return describeProblem(symptom.problem, translate);
  if (symptom.kind === 'missing') return describeMissingPart(symptom.part, translate);
  if (symptom.kind === 'risk') return describeRisk(world, symptom.risk);
  if (symptom.kind === 'battery') return t('hints:battery', symptom);
  if (symptom.kind !== 'outage') return t(`hints:${symptom.kind}`);
  const { service, users, isNeglected } = symptom;
  const impact = t(users === 0 ? 'hints:outage.delayed' : 'hints:outage.users', { service, count: users });
  return isNeglected ? `${impact} ${t('hints:outage.neglected')}` : impact;
}
