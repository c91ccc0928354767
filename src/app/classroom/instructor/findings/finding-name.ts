import type { ReportedFinding } from '#classroom';
import {
  describeCause,
  describeCommand,
  describeConstraint,
  describeFact,
  describeFinding,
  describeStep,
  describeTaskPart,
  type FindingContext,
} from '#content';
import { formatNumber, i18n, selectTranslation, t, translate } from '#i18n';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { formatElapsedTime } from '../dashboard/elapsed-time.ts';

const nameObjective = ({ titles = {} }: ReportedFinding, id: string): string =>
  selectTranslation(titles, i18n.language) ?? id;

const nameCause = ({ causeKind, component }: ReportedFinding, id: string): string =>
  causeKind === undefined ? id : describeCause(causeKind, component, translate);

const getContext = (finding: ReportedFinding): FindingContext => ({
  translate,
  formatTime: formatElapsedTime,
  formatUserMinutes: (userMs) => formatNumber(userMs / USER_MS_PER_MINUTE, 0),
  nameObjective: (id) => nameObjective(finding, id),
  nameCause: (id) => nameCause(finding, id),
});

function nameFact(finding: Extract<ReportedFinding, { kind: 'fact' }>): string {
  const { fact, status, action, id } = finding;
  if (fact.kind === 'cause')
    return t('courses:review.name.unfixedCause', { subject: nameCause(finding, fact.cause) });
  if (fact.kind === 'objective')
    return t('courses:review.name.undoneObjective', { subject: nameObjective(finding, id) });
  if (action && id.startsWith('outage.'))
    return t('courses:review.name.outage', { subject: describeCommand(action, translate) });
  // A mistake has the same name whether or not the trainee corrected it.
  const [sentence = ''] = describeFact(fact, status === 'mistake', getContext(finding)).split(
    /(?<=\.) (?=\p{Lu})/u,
  );
  return sentence.replace(/\.$/, '');
}

/** Names a finding without addressing the trainee, and without the figures of one run. */
export function nameFinding(finding: ReportedFinding): string {
  const action = finding.action === null ? '' : describeCommand(finding.action, translate);
  switch (finding.kind) {
    case 'unsafeAct': {
      const { rule, constraint } = finding.act;
      const subject = constraint === undefined ? action : describeConstraint(constraint, translate);
      return t(`courses:review.unsafe.${rule}`, { subject });
    }
    case 'fact':
      return nameFact(finding);
    case 'objective':
      return t('courses:review.name.objective', { subject: nameObjective(finding, finding.objective) });
    case 'step': {
      const { state, task } = finding;
      const lack = state === 'open' && describeTaskPart(task, 'lack', translate).replace(/\.$/, '');
      const key =
        state === 'otherValues' ? state : state === 'late' || state === 'missed' ? 'lateStep' : 'openStep';
      return lack || t(`courses:review.name.${key}`, { subject: describeStep(task, translate) });
    }
    case 'outage':
      return t(`courses:review.name.${finding.how === 'overrun' ? 'overrun' : 'outage'}`, {
        subject: action,
      });
    case 'yearLapse':
    case 'yearOutage':
      return explainFinding(finding).fact;
    default:
      return t(`courses:review.name.${finding.kind}`, { subject: action });
  }
}

/** Returns the sentences of the trainee's own debrief. */
export const explainFinding = (finding: ReportedFinding, formatTime = formatElapsedTime) =>
  describeFinding(finding, { ...getContext(finding), formatTime });
