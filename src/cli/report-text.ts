import { describeEvent, faultEndParams, lossKey } from '#content';
import { type DomainEvent, runEvents, type ScoreReport } from '#domain';
import { english } from '#i18n/english';
import type { SparedList } from '#session';

/** Formats elapsed simulated time as `1:02:03`. */
export function clockText(ms: number): string {
  const total = Math.floor(ms / 1_000);
  const two = (value: number) => String(value).padStart(2, '0');
  return `${Math.floor(total / 3_600)}:${two(Math.floor(total / 60) % 60)}:${two(total % 60)}`;
}

/** Rounds to whole user-minutes, or to one decimal place below ten. */
function userMinutes(userMs: number): string {
  const minutes = userMs / 60_000;
  return minutes < 10 ? minutes.toFixed(1) : String(Math.round(minutes));
}

export function reportLines(report: ScoreReport): readonly string[] {
  const percent = (Math.floor(report.availability * 1_000_000) / 10_000).toFixed(4);
  const lines = [
    `Outcome         ${report.outcome} (medal: ${report.medal})`,
    `Ended           ${clockText(report.endedAtMs)} (seed ${report.seed})`,
    `Downtime        ${userMinutes(report.lostUserMs)} user-minutes`,
    `Par             ${report.floorUserMs === null ? 'unknown' : `${userMinutes(report.floorUserMs)} user-minutes`}`,
    `Availability    ${percent}% (SLA tier: ${report.slaBand})`,
    `Time at risk    ${clockText(report.timeAtRiskMs)}`,
    ...(report.takenBack === undefined ? [] : [`Actions undone  ${report.takenBack}`]),
    'Objectives',
  ];
  for (const { id, metAtMs } of report.objectives) {
    lines.push(`  ${metAtMs === null ? 'not met' : clockText(metAtMs)}  ${id}`);
  }
  if (report.causes.length > 0) lines.push('Downtime by cause (user-minutes)');
  for (const { kind, cause, userMs, fromMs, toMs } of report.causes) {
    const from =
      cause.kind === 'fault' ? cause.fault : cause.kind === 'command' ? `command ${cause.seq}` : cause.kind;
    const span = `${clockText(fromMs)}–${clockText(toMs)}`;
    lines.push(`  ${span}  ${userMinutes(userMs).padStart(6)}  ${english(lossKey(kind), {})} (${from})`);
  }
  return lines;
}

/**
 * Formats the downtime that would remain if each weakness had been fixed. Empty if no fix would have helped.
 */
export function sparedLines(spared: SparedList): readonly string[] {
  const lines = spared.map((one) => {
    const parts = one.weakness === 'all' ? one.parts : [one];
    const what = parts
      .map(({ weakness, subject }) => english(`debrief:spared.weakness.${weakness}`, { subject }))
      .join('; ');
    const minutes = userMinutes(one.without * 60_000).padStart(6);
    return `  ${clockText(Math.max(0, one.since))}  ${minutes}  ${one.weakness === 'all' ? 'Combined: ' : ''}${what}`;
  });
  return lines.length === 0 ? [] : ['Downtime if each weakness had been fixed (user-minutes)', ...lines];
}

/** Formats the run's events, except debug events. */
export function timelineLines(events: readonly DomainEvent[]): readonly string[] {
  return runEvents(events)
    .filter((event) => event.severity !== 'debug')
    .map((event) => {
      const text = describeEvent(event, english, faultEndParams(event, events, english));
      return `  ${clockText(event.at)}  ${text}`;
    });
}
