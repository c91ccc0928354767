import type { ReportedFinding } from '#classroom';
import {
  describeCommand,
  describeConstraint,
  describeFinding,
  describeMissingPart,
  describeProblem,
  describeWeakness,
} from '#content';
import type { Command } from '#domain';
import { formatNumber, i18n, selectTranslation, t, translate } from '#i18n';
import { formatComponentName } from '../../../play/room/incident/component-name.ts';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';

const nameObjective = ({ titles = {} }: ReportedFinding, id: string): string =>
  selectTranslation(titles, i18n.language) ?? id;

function nameCause({ causeKind, component }: ReportedFinding, id: string): string {
  const kind = causeKind === undefined ? id : t(`incident:cause.${causeKind}`);
  return component === undefined ? kind : `${kind} (${formatComponentName(component)})`;
}

const describe = (finding: ReportedFinding) =>
  describeFinding(finding, {
    translate,
    formatTime: formatElapsedTime,
    formatUserMinutes: (userMs) => formatNumber(userMs / USER_MS_PER_MINUTE, 0),
    nameObjective: (id) => nameObjective(finding, id),
    nameCause: (id) => nameCause(finding, id),
  });

/** Names a finding without addressing the trainee, and without the figures of one run. */
export function nameFinding(finding: ReportedFinding): string {
  const action = finding.action === null ? '' : describeCommand(finding.action, translate);
  if (finding.sharedSource) return t('debrief:finding.sharedSource', finding.sharedSource);
  switch (finding.kind) {
    case 'unsafeAct': {
      const { rule, constraint } = finding.act;
      const subject = constraint === undefined ? action : describeConstraint(constraint, translate);
      return t(`courses:review.unsafe.${rule}`, { subject });
    }
    case 'weakness':
    case 'exposure': {
      const { deviation } = finding.weakness;
      return deviation
        ? describeMissingPart(deviation, translate)
        : describeWeakness(finding.weakness, translate);
    }
    case 'openProblem': {
      // A weakness has the same name whether or not the trainee repaired it after its outage.
      const { problem, isInitial } = finding;
      return isInitial && problem.kind === 'weakness'
        ? describeWeakness(problem, translate)
        : describeProblem(problem, translate);
    }
    case 'missingPart':
      return describeMissingPart(finding.part, translate);
    case 'unfixedCause':
      return t('courses:review.name.unfixedCause', { subject: nameCause(finding, finding.cause) });
    case 'undoneObjective':
      return t('courses:review.name.undoneObjective', { subject: nameObjective(finding, finding.objective) });
    case 'omittedStep':
    case 'slowRecovery':
      return t('courses:review.name.omittedStep', { subject: describeCommand(finding.step, translate) });
    case 'lateStep':
      return t('courses:review.name.lateStep', { subject: describeCommand(finding.step, translate) });
    case 'ownOutage':
      return t(`courses:review.name.${finding.isOverrun ? 'overrun' : 'costlyAction'}`, { subject: action });
    case 'yearLapse':
    case 'yearOutage':
      return describe(finding).fact;
    default:
      return t(`courses:review.name.${finding.kind}`, { subject: action });
  }
}

/** Returns the step that the run lacked, unless the trainee took it later or the finding is about a shared source. */
function findMissingStep(finding: ReportedFinding): Command | null {
  const wasTaken = finding.kind === 'lateStep' || finding.kind === 'repairOrder';
  return 'step' in finding && !finding.sharedSource && !wasTaken ? finding.step : null;
}

const quote = (key: 'action' | 'step', command: Command | null): string =>
  command === null ? '' : t(`courses:review.${key}`, { subject: describeCommand(command, translate) });

/** Names the step that the run lacked. Returns an empty string if there is none, or if the finding's name has it. */
export const describeMissingStep = (finding: ReportedFinding): string =>
  finding.kind === 'omittedStep' || finding.kind === 'slowRecovery'
    ? ''
    : quote('step', findMissingStep(finding));

/** Returns the sentences of the trainee's own debrief, without those that repeat the finding's name. */
export function explainFinding(finding: ReportedFinding) {
  const { fact, advice } = describe(finding);
  const name = nameFinding(finding);
  const newAdvice = name.includes(advice) ? '' : advice;
  return {
    action: quote('action', finding.action),
    fact: finding.kind === 'unfixedCause' || fact === name ? '' : fact,
    advice: findMissingStep(finding) === null ? newAdvice : describeMissingStep(finding),
  };
}
