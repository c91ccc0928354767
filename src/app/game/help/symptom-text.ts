import { describeMissingPart, describeProblem, formatPortLabel } from '#content';
import type { PortId, World } from '#domain';
import { findCableAtPort, listScoredServices } from '#domain/selectors';
import { t, translate } from '#i18n';
import type { ExplainedRisk, Symptom } from '#session';

/** Says what one more failure would do, and why if the level shows its causes. */
export function describeRisk(world: World, risk: ExplainedRisk): string {
  if (risk.kind !== 'redundancy') return t(`room:risks.long.${risk.kind}`, { name: risk.name });
  if (risk.cause !== undefined) return describeProblem({ kind: 'weakness', ...risk.cause }, translate);
  const services = listScoredServices(world).map(({ name }) => name);
  return t(`hints:risk.${risk.area}`, { services: services.join(', ') || t('hints:anyGroup') });
}

function describeMisplacedCable(world: World, port: PortId, wanted: PortId): string {
  const { from = port, to = port } = findCableAtPort(world, port) ?? {};
  const format = (id: PortId) => formatPortLabel(id, translate);
  return t('hints:misplaced', {
    port: format(port),
    actual: format(from === port ? to : from),
    wanted: format(wanted),
  });
}

export function describeSymptom(world: World, symptom: Symptom): string {
  if (symptom.kind === 'problem') return describeProblem(symptom.problem, translate);
  if (symptom.kind === 'missing') return describeMissingPart(symptom.part, translate);
  if (symptom.kind === 'risk') return describeRisk(world, symptom.risk);
  if (symptom.kind === 'misplaced') return describeMisplacedCable(world, symptom.port, symptom.wanted);
  if ('resource' in symptom) return t(`hints:${symptom.kind}`, symptom);
  if (symptom.kind === 'battery') return t('hints:battery', symptom);
  if (symptom.kind !== 'outage') return t(`hints:${symptom.kind}`);
  const { service, users, isNeglected } = symptom;
  const impact = t(users === 0 ? 'hints:outage.delayed' : 'hints:outage.users', { service, count: users });
  return isNeglected ? `${impact} ${t('hints:outage.neglected')}` : impact;
}
