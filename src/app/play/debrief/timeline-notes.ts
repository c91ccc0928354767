import { describeCommand } from '#content';
import type { World } from '#domain';
import { t, translate } from '#i18n';
import { type Session, type TimedCommand, withoutAnswers } from '#session';
import { type CounterfactualSearchState, getAnalysis } from '../../game/history/use-replays.ts';
import type { CauseFinding } from './case-analysis.ts';
import { formatCauseName } from './case-cards.tsx';
import type { TimelineNote } from './timeline-model.ts';

const actionTones = { mistake: 'harm', outage: 'risk', needless: 'work' } as const;

/** Lists the commands that interrupted users who were being served. */
export function listInterruptions(
  { ledger }: World,
  log: ReturnType<Session['log']>,
): readonly TimedCommand[] {
  const keyOf = ({ actor, seq }: { readonly actor: string; readonly seq: number }) => `${actor} ${seq}`;
  const keys = new Set(
    [...ledger.entries, ...Object.values(ledger.open)].flatMap(({ kind, cause }) =>
      kind === 'ownAction' && cause.kind === 'command' ? keyOf(cause) : [],
    ),
  );
  return log.filter((entry) => keys.has(keyOf(entry)));
}

/**
 * Lists the findings that the timeline points out, with the most important first: the costliest injected fault,
 * root causes, mistakes, other actions that interrupted users, fixes, tests of the repair and changes that had no
 * effect. `findings` is null while the causes are withheld.
 */
export function listTimelineNotes(
  findings: readonly CauseFinding[] | null,
  search: CounterfactualSearchState,
  interruptions: readonly TimedCommand[],
  injected?: Pick<TimelineNote, 'at' | 'text'>,
): readonly TimelineNote[] {
  const causes = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, occurredAt } = finding.cause;
    const text = t('debrief:timeline.note.cause', { cause: formatCauseName(finding.cause) });
    return role === 'root' ? [{ at: occurredAt ?? 0, lane: 'fault', tone: 'harm', text }] : [];
  });
  const fixes = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, isRequired, fixedAt } = finding.cause;
    if (fixedAt === null || finding.isUnfixed || (role !== 'root' && !isRequired)) return [];
    const text = t('debrief:timeline.note.fixed', { cause: formatCauseName(finding.cause) });
    return [{ at: fixedAt, lane: 'fault', tone: 'good', text }];
  });
  const tests = (findings ?? []).flatMap((finding): TimelineNote[] => {
    const { role, occurredAt } = finding.cause;
    const text = t('debrief:timeline.note.test', { cause: formatCauseName(finding.cause) });
    return role === 'test' && occurredAt !== null
      ? [{ at: occurredAt, lane: 'fault', tone: 'harm', text }]
      : [];
  });
  const aboutAction = (kind: keyof typeof actionTones, { at, command }: TimedCommand): TimelineNote => ({
    at,
    lane: 'action',
    tone: actionTones[kind],
    text: t(`debrief:timeline.note.${kind}`, { action: describeCommand(command, translate) }),
  });
  const { findings: all = [], needlessChanges = [] } = getAnalysis(search);
  const mistakes = (findings === null ? withoutAnswers(all, true) : all)
    .filter((one) => one.kind !== 'outage' || one.how !== 'sideEffect')
    .flatMap(({ at, action: command }) => (command ? { at: at ?? 0, command } : []));
  const injections = (injected === undefined ? [] : [injected]).map(
    ({ at, text }): TimelineNote => ({
      at,
      lane: 'fault',
      tone: 'harm',
      text: t('debrief:timeline.note.injected', { fault: text }),
    }),
  );
  return [
    ...injections,
    ...causes,
    ...mistakes.map((one) => aboutAction('mistake', one)),
    ...interruptions
      .filter(({ at }) => !mistakes.some((one) => one.at === at))
      .map((one) => aboutAction('outage', one)),
    ...fixes,
    ...tests,
    ...needlessChanges.map((one) => aboutAction('needless', one)),
  ];
}
