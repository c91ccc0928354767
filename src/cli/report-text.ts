import {
  describeCommand,
  describeDomainEvent,
  describeMissingPart,
  describeRemainingProblems,
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
  downtimeKindMessageKey,
  getFaultEndMessageParams,
} from '#content';
import { translateEnglish } from '#courseware/translate';
import {
  type DowntimeAccount,
  getMedalLimits,
  type ScoreReport,
  type UnsafeAct,
  type Weakness,
  type World,
} from '#domain';
import {
  eventsSinceRunStart,
  isFixUnconfirmed,
  listFixGaps,
  listFixWeaknesses,
  listMailLosses,
  listUnfixedCauses,
  listVisibleMissingParts,
} from '#domain/selectors';
import { toPlainText } from '#kernel';
import { getCauseText, type LevelText } from '#levels';
import {
  type CounterfactualList,
  fillRunPlaceholders,
  findLogEntry,
  findManualRecoveries,
  getChallengeRules,
  getLevelActivity,
  type LevelActivity,
  listMailLossCauses,
  type Mistake,
  type NeedlessChange,
  type Session,
} from '#session';

/** Translates a message that can mark commands, which a report prints as ordinary text. */
export const translatePlain: typeof translateEnglish = (key, params) =>
  toPlainText(translateEnglish(key, params));

/** Formats elapsed simulated time as `1:02:03`. */
export function formatElapsedTime(ms: number): string {
  const total = Math.floor(ms / 1_000);
  const pad = (value: number) => String(value).padStart(2, '0');
  return `${Math.floor(total / 3_600)}:${pad(Math.floor(total / 60) % 60)}:${pad(total % 60)}`;
}

/** Rounds to whole user-minutes, or to one decimal place below ten. */
export function formatUserMinutes(userMs: number): string {
  const minutes = userMs / 60_000;
  return minutes < 10 ? minutes.toFixed(1) : String(Math.round(minutes));
}

function formatDiagnosisLines({ diagnosis }: ScoreReport): readonly string[] {
  return (diagnosis?.incidents ?? [{ diagnosis }]).flatMap(({ diagnosis: one }) => {
    if (one == null) return [];
    const cause = translateEnglish(`incident:cause.${one.cause}`, {});
    return `Diagnosis       ${one.grade}: ${cause} (${one.component})`;
  });
}

/** Names the answers that kept a completed run from gold. */
function formatLimitLines(report: ScoreReport): readonly string[] {
  if (report.outcome !== 'won' || report.assessment === undefined) return [];
  const limits = Object.entries(getMedalLimits(report))
    .filter(([, medal]) => medal !== 'gold')
    .map(([question, medal]) => `${question} (at most ${medal})`);
  return limits.length === 0 ? [] : [`Limited by      ${limits.join(', ')}`];
}

const formatWeakness = (weakness: Weakness): string =>
  `${describeWeakness(weakness, translateEnglish)}. ${describeWeaknessFix(weakness, translatePlain)}`;

function formatAssessmentLines({ assessment }: ScoreReport, session?: Session): readonly string[] {
  if (assessment === undefined) return [];
  const { usersDown, downtime, unsafeActs, undoneObjectives, weaknesses = [], failedTests = [] } = assessment;
  const formatAccount = ({ userMs, parUserMs }: DowntimeAccount) =>
    `${formatUserMinutes(userMs)} user-minutes (par: ${formatUserMinutes(parUserMs)})`;
  const formatAct = (act: UnsafeAct) => {
    const command = session && findLogEntry(session, act.seq)?.command;
    const advice = describeSafePractice({ ...act, command }, translatePlain);
    return `${describeUnsafeAct(act, translateEnglish)} ${advice}`;
  };
  return [
    ...(downtime === null
      ? []
      : [
          `Incident        ${formatAccount(downtime.incident)}`,
          `Self-inflicted  ${formatAccount(downtime.own)}`,
          ...(downtime.overdue ?? []).map(
            ({ at, userMs }) =>
              `Overdue         ${formatElapsedTime(at)}  This incident exceeded its own par by ${formatUserMinutes(userMs)} user-minutes.`,
          ),
        ]),
    ...(usersDown === 0 ? [] : [`Users down      ${usersDown} at the end`]),
    ...unsafeActs.map((act) => `Unsafe action   ${formatElapsedTime(act.at)}  ${formatAct(act)}`),
    ...undoneObjectives.map((id) => `Undone          The objective "${id}" no longer held at closing.`),
    ...(assessment.lateObjectives ?? []).map(
      (id) => `Late            The objective "${id}" missed its deadline.`,
    ),
    ...failedTests.map(
      ({ at, lateObjective }) =>
        `Failed test     ${formatElapsedTime(at)}  ${lateObjective === undefined ? 'Service would not have returned without help.' : `The objective "${lateObjective}" was still open.`}`,
    ),
    ...weaknesses.map((one) => `Weakness left   ${formatWeakness(one)} (command ${one.seq})`),
  ];
}

/** Formats the changes that fixed nothing. Empty if there were none. */
export function formatNeedlessChangeLines(changes: readonly NeedlessChange[]): readonly string[] {
  const lines = changes.map(({ together = [], ...first }) => {
    const what = [first, ...together].map(({ command }) => describeCommand(command, translateEnglish));
    return `  ${formatElapsedTime(first.at)}  ${what.join('; ')}`;
  });
  return lines.length === 0 ? [] : ['Changes that did not affect the result', ...lines];
}

/** Formats the causes of a case that occurred and were not fixed. */
export function formatUnfixedCauseLines(world: World, levelText: LevelText | undefined): readonly string[] {
  const lines = listUnfixedCauses(world).flatMap((cause) => {
    const { id, kind, isRequired } = cause;
    const summary =
      (levelText && getCauseText(levelText, id).summary) ?? translateEnglish(`incident:cause.${kind}`, {});
    const gaps = describeRemainingProblems(
      listFixGaps(world, cause),
      listFixWeaknesses(world, cause),
      translateEnglish,
    ).map((problem) => `    ${translateEnglish('debrief:causes.remaining', {})} ${problem}`);
    const text = fillRunPlaceholders(toPlainText(summary), world);
    const label = gaps.length === 0 ? '' : `${translateEnglish('debrief:causes.original', {})} `;
    return [
      `  ${id}${isRequired ? ' (required for gold)' : ' (not required)'}: ${label}${text}`,
      ...(isFixUnconfirmed(world, cause)
        ? [`    ${translateEnglish('debrief:causes.unconfirmed', {})}.`]
        : []),
      ...gaps,
    ];
  });
  return lines.length === 0 ? [] : ['Unfixed causes', ...lines];
}

/** Formats the result of a design challenge, which has two scores instead of downtime and par. */
function formatChallengeLines(session: Session): readonly string[] {
  const { outcome, medal, design } = session.report();
  const { budget, targetMinutes } = getChallengeRules(session.level);
  const dollars = (amount: number) => `$${amount.toLocaleString('en-US')}`;
  const result = `Outcome         ${outcome} (medal: ${medal})`;
  if (design === undefined) return [result, 'Design          not submitted'];
  const { cost, downtimeMinutes, weaknesses = [] } = design;
  return [
    result,
    `Cost            ${dollars(cost)} (budget: ${dollars(budget)})`,
    downtimeMinutes === null
      ? 'Downtime        unknown, because the design cannot be built. To see why, add --save FILE, and then run "sim stress --from FILE".'
      : `Downtime        ${downtimeMinutes} minutes expected per user and year (target: ${targetMinutes})`,
    ...weaknesses.map((one) => `Weakness        ${formatWeakness(one)}`),
  ];
}

/** Formats the data that is missing, and the actions that lost it. */
function formatLossLines(session: Session): readonly string[] {
  if (!session.report().dataLoss) return [];
  const extents = {
    everything: 'all earlier content',
    period: 'the content of a period',
    items: 'individual items',
  };
  return [
    'Lost mail',
    ...listMailLosses(session.frame().world).map(
      ({ server, store, extent }) => `  ${store} on ${server} lacks ${extents[extent]}.`,
    ),
    ...listMailLossCauses(session).map(
      ({ at, kind }) =>
        `  ${formatElapsedTime(at)}  ${translatePlain(`debrief:mistakes.lossCause.${kind}`, {})}`,
    ),
  ];
}

/** Formats what the unmet and undone objectives lack. */
function formatMissingLines(session: Session): readonly string[] {
  const { world } = session.frame();
  const undone = session.report().assessment?.undoneObjectives ?? [];
  const lines = world.goal.objectives
    .filter(({ id, metAt }) => metAt === null || undone.includes(id))
    .filter(({ after }) =>
      world.goal.objectives.every(({ id, metAt }) => metAt !== null || !after.includes(id)),
    )
    .flatMap((one) =>
      listVisibleMissingParts(world, one).map(
        (part) => `  ${one.id}: ${describeMissingPart(part, translateEnglish)}`,
      ),
    );
  return lines.length === 0 ? [] : ['Missing', ...lines];
}

const formatRunLines = (session: Session): readonly string[] => [
  ...formatReportLines(session.report(), session),
  ...formatMissingLines(session),
  ...formatLossLines(session),
];

const resultFormatters = {
  downtime: formatRunLines,
  design: formatChallengeLines,
  year: formatRunLines,
} satisfies Record<LevelActivity['score'], (session: Session) => readonly string[]>;

export const formatResultLines = (session: Session): readonly string[] =>
  resultFormatters[getLevelActivity(session.level).score](session);

/** With `session`, the advice on an unsafe act fits the command that was used. */
export function formatReportLines(report: ScoreReport, session?: Session): readonly string[] {
  const percent = (Math.floor(report.availability * 1_000_000) / 10_000).toFixed(4);
  const lines = [
    `Outcome         ${report.outcome} (medal: ${report.medal})`,
    `Ended           ${formatElapsedTime(report.endedAtMs)} (seed ${report.seed})`,
    `Downtime        ${formatUserMinutes(report.lostUserMs)} user-minutes`,
    `Par             ${report.floorUserMs === null ? 'unknown' : `${formatUserMinutes(report.floorUserMs)} user-minutes`}`,
    `Availability    ${percent}% (SLA tier: ${report.slaBand})`,
    `Time at risk    ${formatElapsedTime(report.timeAtRiskMs)}`,
    ...(report.takenBack === undefined ? [] : [`Actions undone  ${report.takenBack}`]),
    ...(report.realTime === undefined ? [] : ['Mode            real time']),
    ...(report.onYourOwn === undefined
      ? []
      : [`Mode            on your own (aids: ${report.onYourOwn.join(', ') || 'none'})`]),
    ...formatLimitLines(report),
    ...formatDiagnosisLines(report),
    ...formatAssessmentLines(report, session),
    'Objectives',
  ];
  for (const { id, metAtMs, isBlocked } of report.objectives) {
    const note = isBlocked === true ? ' (requires an earlier objective)' : '';
    lines.push(`  ${metAtMs === null ? 'not met' : formatElapsedTime(metAtMs)}  ${id}${note}`);
  }
  if (report.causes.length > 0) lines.push('Downtime by cause (user-minutes)');
  const manual = session && findManualRecoveries(session, report.causes);
  for (const row of report.causes) {
    const { kind, cause, userMs, incidentUserMs, fromMs, toMs } = row;
    const name = translateEnglish(
      manual?.has(row) ? 'debrief:ledger.manual' : downtimeKindMessageKey(kind),
      {},
    );
    const from =
      cause.kind === 'fault' ? cause.fault : cause.kind === 'command' ? `command ${cause.seq}` : cause.kind;
    const shared =
      incidentUserMs === undefined
        ? ''
        : `, of which ${formatUserMinutes(incidentUserMs)} belong to the incident`;
    const span = `${formatElapsedTime(fromMs)}–${formatElapsedTime(toMs)}`;
    lines.push(`  ${span}  ${formatUserMinutes(userMs).padStart(6)}  ${name} (${from})${shared}`);
  }
  return lines;
}

/** Formats the downtime that would remain without each mistake. Empty if there were no mistakes. */
export function formatMistakeLines(mistakes: readonly Mistake[]): readonly string[] {
  const lines = mistakes.map(({ together = [], ...first }) => {
    const what = [first, ...together].map(({ command }) => describeCommand(command, translateEnglish));
    const minutes = first.without < first.lostUserMinutes ? formatUserMinutes(first.without * 60_000) : '-';
    return `  ${formatElapsedTime(first.at)}  ${minutes.padStart(6)}  ${what.join('; ')}`;
  });
  return lines.length === 0
    ? []
    : ['Downtime without each mistake (user-minutes, or - if no saving was measured)', ...lines];
}

/**
 * Formats the downtime that would remain if each weakness had been fixed. Empty if no fix would have helped.
 */
export function formatCounterfactualLines(counterfactuals: CounterfactualList): readonly string[] {
  const lines = counterfactuals.map((one) => {
    const parts = one.weakness === 'all' ? one.parts : [one];
    const what = parts.map((part) => describeWeakness(part, translateEnglish)).join('; ');
    const minutes = formatUserMinutes(one.without * 60_000).padStart(6);
    return `  ${formatElapsedTime(Math.max(0, one.since))}  ${minutes}  ${one.weakness === 'all' ? 'Combined: ' : ''}${what}`;
  });
  return lines.length === 0 ? [] : ['Downtime if each weakness had been fixed (user-minutes)', ...lines];
}

/** Formats the run's events, except debug events. */
export function formatTimelineLines(world: World, levelText: LevelText | undefined): readonly string[] {
  const { events } = world;
  const objectiveTitle = (id: string) => fillRunPlaceholders(levelText?.objectives[id]?.title ?? id, world);
  return eventsSinceRunStart(events)
    .filter((event) => event.severity !== 'debug')
    .map((event) => {
      const text = describeDomainEvent(
        event,
        translateEnglish,
        event.type === 'objective.met'
          ? { objective: objectiveTitle(event.data.objective) }
          : getFaultEndMessageParams(event, events, translateEnglish),
      );
      return `  ${formatElapsedTime(event.at)}  ${text}`;
    });
}
