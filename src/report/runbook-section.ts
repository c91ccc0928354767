import {
  describeCommand,
  describeCommandPlace,
  describeDomainEvent,
  describeWeakness,
  describeWeaknessFix,
  getFaultEndMessageParams,
} from '#content';
import type { CommandType, DomainEvent } from '#domain';
import { CUMULATIVE_UPDATE_ID } from '#domain/selectors';
import type { CommandLines, Interruption, Runbook, RunbookEntry, RunbookStep } from '#session';
import { type Html, html } from './html.ts';
import type { Wording } from './wording.ts';

const USER_MINUTE = 60_000;

/** The steps whose result is a state that no event reports. */
const expectedStates: Partial<Record<CommandType, string>> = {
  pauseNode: 'isPaused',
  resumeNode: 'isUp',
  resumeClusterNode: 'isUp',
};

function describeInterruption(
  one: Interruption,
  { translate, formatDuration, formatNumber }: Wording,
): string {
  const { service: servers, users: count, durationMs, isOngoing } = one;
  const who = translate(`failure-test:result.${count === 0 ? 'mailDelayed' : 'users'}`, {
    servers,
    count,
    users: formatNumber(count),
  });
  return translate(`report:runbook.${isOngoing ? 'ongoing' : 'interruption'}`, {
    who,
    duration: formatDuration(durationMs),
    minutes: formatNumber(one.userMs / USER_MINUTE),
  });
}

const renderLines = ({ shell, node, lines }: CommandLines, { translate }: Wording): Html =>
  html`<p>${translate(`report:runbook.${shell}`, { node })}</p><pre>${lines.map((line) => html`<code>${line}</code>\n`)}</pre>`;

function renderPlace({ command, place, server }: RunbookStep, { translate }: Wording): Html {
  const key = place === 'console' && server === '' ? 'anyServer' : place;
  const path = describeCommandPlace(command, translate);
  return html`<p>${translate(`report:runbook.place.${key}`, { path, server })}</p>`;
}

function renderEntry(entry: RunbookEntry, { events, startsAt }: Runbook, wording: Wording): Html {
  const { translate, formatDuration } = wording;
  const say = (key: string, values = {}) => translate(`report:runbook.${key}`, values);
  const describe = (event: DomainEvent) =>
    describeDomainEvent(event, translate, getFaultEndMessageParams(event, events, translate));
  const fact = (key: string, values: readonly string[], lines: CommandLines | null = null) =>
    values.length > 0 &&
    html`<dt>${say(key)}</dt><dd>${values.map((value) => html`<div>${value}</div>`)}${lines && renderLines(lines, wording)}</dd>`;
  const interruptions = entry.interruptions.map((one) => describeInterruption(one, wording));
  if (entry.kind === 'existing')
    return html`<li class="event"><h3>${say('existing')}</h3><dl>${fact('affected', interruptions)}</dl></li>`;
  const results = entry.results.map(describe);
  const time = html`<small>${say('time', { time: formatDuration(entry.at - startsAt) })}</small>`;
  const affected = fact('interrupted', interruptions.length > 0 ? interruptions : [say('nobody')]);
  if (entry.kind === 'event')
    return html`<li class="event"><h3>${say('event', { event: describe(entry.event) })}</h3>${time}<dl>${fact('outcome', results)}${affected}</dl></li>`;
  const checks = [
    ...(results.length > 0 ? results : [say(expectedStates[entry.command.type] ?? 'noError', entry.command)]),
    ...entry.pausedNodes.map((node) => say('isPaused', { node })),
    ...entry.updatedNodes.map((node) => say('hasUpdate', { node, update: CUMULATIVE_UPDATE_ID })),
  ];
  return html`<li><h3>${say('step', { number: entry.number, step: describeCommand(entry.command, translate) })}</h3>${time}${entry.lines ? renderLines(entry.lines, wording) : renderPlace(entry, wording)}
<dl>${fact('check', checks, entry.checkLines)}${affected}</dl></li>`;
}

export function renderRunbook(runbook: Runbook, wording: Wording): Html {
  const { translate, formatNumber } = wording;
  const say = (key: string, values = {}) => translate(`report:runbook.${key}`, values);
  const { entries, lostUserMs, weaknesses, placeholders } = runbook;
  const notes = [
    say('lead'),
    placeholders.length > 0 &&
      say('placeholders', { names: placeholders.join(', '), count: placeholders.length }),
    runbook.isPartial && say('partial'),
    runbook.wasInProgress && say('inProgress'),
  ];
  const left = weaknesses.map(
    (one) => html`<li>${describeWeakness(one, translate)}. ${describeWeaknessFix(one, translate)}</li>`,
  );
  return html`<p>${notes.filter(Boolean).join(' ')}</p>
<p><strong>${say('total', { minutes: formatNumber(lostUserMs / USER_MINUTE) })}</strong></p>
<ol class="runbook">${entries.map((entry) => renderEntry(entry, runbook, wording))}</ol>
${left.length > 0 && html`<h3>${say('left')}</h3><ul>${left}</ul>`}`;
}
