import { formatPortLabel } from '#content';
import type { World } from '#domain';
import { listDomainControllers, rows } from '#domain/selectors';
import type { Runbook, Trial } from '#session';
import { readAddressPlan } from './address-rows.ts';
import { renderAddressTable } from './address-table.ts';
import { toCabling } from './cabling.ts';
import { drawCabling } from './cabling-diagram.ts';
import { renderSummary } from './cluster-summary.ts';
import { renderFailures } from './failure-section.ts';
import { type Html, html, table } from './html.ts';
import { landscapeStyle, MAX_PORTRAIT_COMPUTERS, reportStyle } from './report-style.ts';
import { renderRunbook } from './runbook-section.ts';
import type { Wording } from './wording.ts';

export interface ReportContents {
  readonly title: string;
  /** The cluster to document, and its failure test. A lab's report has only a runbook. */
  readonly cluster?: { readonly world: World; readonly trials: readonly Trial[] };
  readonly runbook?: Runbook | undefined;
}

function renderCluster(world: World, wording: Wording): Html {
  const { translate } = wording;
  const say = (key: string) => translate(`report:cluster.${key}`, {});
  const cables = rows(world, 'cable').map(({ cableKind, from, to }) => [
    translate(`failure-test:part.cable.${cableKind}`, {}),
    ...[from, to].map((port) => formatPortLabel(port, translate)),
  ]);
  const sites = Object.entries(world.sites ?? {}).map(
    ([site, racks]) =>
      html`<p>${translate('report:cluster.site', { site, racks: racks.join(', '), count: racks.length })}</p>`,
  );
  return html`${renderSummary(world, wording)}
<figure>${drawCabling(toCabling({ devices: rows(world, 'device'), cables: rows(world, 'cable') }), translate)}</figure>${sites}
<h3>${translate('handout:addresses.title', {})}</h3>${renderAddressTable(readAddressPlan(world), translate)}
<h3>${say('cabling')}</h3>${table(['cable', 'from', 'to'].map(say), cables)}`;
}

/** Returns an HTML document that needs no other file and contains no script. */
export function renderReport({ title, cluster, runbook }: ReportContents, wording: Wording): string {
  const say = (key: string, values = {}) => wording.translate(`report:${key}`, values);
  const section = (key: string, body: Html) =>
    html`<section><h2>${say(`${key}.title`)}</h2>${body}</section>`;
  const computers = cluster
    ? rows(cluster.world, 'node').length + listDomainControllers(cluster.world).length
    : 0;
  const heading = say(cluster ? 'title' : 'runbookTitle', { title });
  return html`<!doctype html>
<html lang="${wording.language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${heading}</title>${reportStyle}${computers > MAX_PORTRAIT_COMPUTERS && landscapeStyle}</head>
<body><main><h1>${heading}</h1><p class="notice">${say('notice')}</p>
${cluster && section('cluster', renderCluster(cluster.world, wording))}
${cluster && section('failures', renderFailures(cluster.world, cluster.trials, wording))}
${runbook !== undefined && runbook.entries.length > 0 && section('runbook', renderRunbook(runbook, wording))}
</main></body></html>
`.markup;
}
