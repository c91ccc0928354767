import { describeMissingPart, formatPortLabel, localizeEnumValue } from '#content';
import type { FaultKind, PortId, World } from '#domain';
import { findCableAtPort, listScoredServices } from '#domain/selectors';
import { type Resources, t, translate } from '#i18n';
import type { OpenRisk, Problem, Symptom } from '#session';

type DescribedFault = Extract<FaultKind, keyof Resources['hints']['fault']>;

function describeFault({ faultKind, target, hit }: Extract<Problem, { readonly kind: 'fault' }>): string {
  const values = {
    subject: formatPortLabel(hit, translate),
    fault: localizeEnumValue('faultKind', faultKind, translate),
  };
  if (faultKind in t('hints:fault', { returnObjects: true }))
    return t(`hints:fault.${faultKind as DescribedFault}`, values);
  return t(target.kind === 'cluster' ? 'hints:clusterFault' : 'hints:otherFault', values);
}

/** Says what is wrong now and what follows from it, as in "NODE2 is paused, so no group can fail over to it." */
export function describeProblem(problem: Problem): string {
  if (problem.kind === 'fault') return describeFault(problem);
  const subject = formatPortLabel(problem.subject, translate);
  if (problem.kind === 'damage') return t(`hints:damage.${problem.damage}`, { subject });
  return problem.deviation === undefined
    ? t(`hints:weakness.${problem.weakness}`, { subject })
    : describeMissingPart(problem.deviation, translate);
}

function describeRisk(world: World, risk: OpenRisk): string {
  if (risk.kind !== 'redundancy') return t(`room:risks.long.${risk.kind}`, risk);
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
  if (symptom.kind === 'problem') return describeProblem(symptom.problem);
  if (symptom.kind === 'missing') return describeMissingPart(symptom.part, translate);
  if (symptom.kind === 'risk') return describeRisk(world, symptom.risk);
  if (symptom.kind === 'misplaced') return describeMisplacedCable(world, symptom.port, symptom.wanted);
  if (symptom.kind !== 'outage') return t(`hints:${symptom.kind}`);
  const { service, users, isNeglected } = symptom;
  const impact = t(users === 0 ? 'hints:outage.delayed' : 'hints:outage.users', { service, count: users });
  return isNeglected ? `${impact} ${t('hints:outage.neglected')}` : impact;
}
