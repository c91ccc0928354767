import { formatPortLabel } from '#content';
import type { World } from '#domain';
import { findRemedy, sortTrials, TRIAL_LIMIT_MS, type Trial } from '#session';
import { type Html, html, table } from './html.ts';
import { countTrials, describeResult, formatPart } from './trial-text.ts';
import type { Wording } from './wording.ts';

/** Lists the failures that interrupt users, the worst first, and then names the others. */
export function renderFailures(world: World, trials: readonly Trial[], wording: Wording): Html {
  const { translate } = wording;
  const say = (key: string, values = {}) => translate(`report:failures.${key}`, values);
  const nameOf = ({ part }: Trial) => formatPart(world, part, wording);
  const rows = sortTrials(trials)
    .filter(({ outages }) => outages.length > 0)
    .map((trial) => {
      const { text, detail } = describeResult(world, trial, wording);
      const covers = trial.covers?.map((name) => formatPortLabel(name, translate)).join(', ');
      const remedy = trial.recovered ? null : findRemedy(world, trial, trials);
      return [
        html`${nameOf(trial)}${covers && html`<small>${translate('failure-test:part.covers', { parts: covers })}</small>`}`,
        html`<strong>${text}</strong><small>${detail}</small>`,
        remedy && say(`remedy.${remedy.kind}`, { names: remedy.names.join(', ') }),
      ];
    });
  const harmless = trials.filter(({ outages }) => outages.length === 0).map(nameOf);
  return html`<p>${say('lead', { minutes: TRIAL_LIMIT_MS / 60_000 })} <strong>${translate('failure-test:summary', countTrials(trials))}.</strong></p>
${rows.length > 0 && table([translate('failure-test:column.failure', {}), translate('failure-test:column.result', {}), say('remedyColumn')], rows, 'failures')}
${harmless.length > 0 && html`<h3>${say('harmless')}</h3><ul class="columns">${harmless.map((name) => html`<li>${name}</li>`)}</ul>`}`;
}
