import { describeCommand } from '#content';
import { t, translate } from '#i18n';
import type { TimedCommand } from '#session';
import type { CauseFinding } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';
import type { TimelineNote } from './timeline-model.ts';
import type { CounterfactualSearchState } from './use-replays.ts';

/**
 * Lists the findings that the timeline points out, with the most important first: root causes, mistakes, fixes,
 * tests of the repair and changes that had no effect. `findings` is null while the causes are withheld.
 */
export function listTimelineNotes(
  findings: readonly CauseFinding[] | null,
  search: CounterfactualSearchState,
): readonly TimelineNote[] {
  const causes = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, occurredAt } = finding.cause;
    const text = t('debrief:timeline.note.cause', { cause: formatCauseName(finding) });
    return role === 'root' ? [{ at: occurredAt ?? 0, lane: 'fault', tone: 'harm', text }] : [];
  });
  const fixes = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, isRequired, fixedAt } = finding.cause;
    if (fixedAt === null || finding.isUnfixed || (role !== 'root' && !isRequired)) return [];
    const text = t('debrief:timeline.note.fixed', { cause: formatCauseName(finding) });
    return [{ at: fixedAt, lane: 'fault', tone: 'good', text }];
  });
  const tests = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, occurredAt } = finding.cause;
    const text = t('debrief:timeline.note.test', { cause: formatCauseName(finding) });
    return role === 'test' && occurredAt !== null
      ? [{ at: occurredAt, lane: 'fault', tone: 'harm', text }]
      : [];
  });
  const aboutAction = (kind: 'mistake' | 'needless', { at, command }: TimedCommand): TimelineNote => ({
    at,
    lane: 'action',
    tone: kind === 'mistake' ? 'harm' : 'work',
    text: t(`debrief:timeline.note.${kind}`, { action: describeCommand(command, translate) }),
  });
  const { mistakes = [], needlessChanges = [] } = search.kind === 'found' ? search : {};
  return [
    ...causes,
    ...mistakes.map((one) => aboutAction('mistake', one)),
    ...fixes,
    ...tests,
    ...needlessChanges.map((one) => aboutAction('needless', one)),
  ];
}
