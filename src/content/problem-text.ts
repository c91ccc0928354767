import type { FaultKind } from '#domain';
import type { Translate } from '#i18n';
import type { Problem } from '#session';
import type { TranslationKeyOf } from './message-key.ts';
import { describeMissingPart } from './missing-part-text.ts';
import { formatPortLabel } from './port-label.ts';
import { localizeEnumValue } from './values.ts';

/** The kinds of fault that have a sentence of their own. */
const describedFaults: Readonly<Record<Extract<FaultKind, TranslationKeyOf<'hints', 'fault'>>, true>> = {
  power: true,
  cable: true,
  nic: true,
  switch: true,
  hang: true,
  systemDisk: true,
  disk: true,
  part: true,
  predictive: true,
  firewall: true,
  webHang: true,
};

function describeFault(
  { faultKind, target, hit }: Extract<Problem, { kind: 'fault' }>,
  translate: Translate,
) {
  const values = {
    subject: formatPortLabel(hit, translate),
    fault: localizeEnumValue('faultKind', faultKind, translate),
  };
  if (faultKind in describedFaults) return translate(`hints:fault.${faultKind}`, values);
  return translate(target.kind === 'cluster' ? 'hints:clusterFault' : 'hints:otherFault', values);
}

/** Says what is wrong now and what follows from it, as in "NODE2 is paused, so no group can fail over to it." */
export function describeProblem(problem: Problem, translate: Translate): string {
  if (problem.kind === 'fault') return describeFault(problem, translate);
  const subject = formatPortLabel(problem.subject, translate);
  if (problem.kind === 'conflict') {
    const [actual = '', wanted = ''] = [problem.actual, problem.wanted].map((one) =>
      formatPortLabel(one, translate),
    );
    return translate(`hints:conflict.${problem.conflict}`, { subject, actual, wanted });
  }
  if (problem.kind === 'damage') return translate(`hints:damage.${problem.damage}`, { subject });
  return problem.deviation === undefined
    ? translate(`hints:weakness.${problem.weakness}`, { subject })
    : describeMissingPart(problem.deviation, translate);
}

/** Names a problem whether or not it is still present, as in "Power loss (NODE1)". */
export function nameProblem(problem: Problem, translate: Translate): string {
  if (problem.kind !== 'fault') return describeProblem(problem, translate);
  const kind = localizeEnumValue('faultKind', problem.faultKind, translate);
  return problem.hit === '' ? kind : `${kind} (${formatPortLabel(problem.hit, translate)})`;
}
