import { allFacts } from '../../src/courseware/facts/fact-catalog.ts';
import { code, type GeneratedPage, joinBlocks, table, wrapLine } from './markdown.ts';

const versions = [2, 3] as const;

const rules = Object.entries(allFacts).flatMap(([id, { protocol, statement }]) =>
  protocol === undefined ? [] : { id, statement, ...protocol },
);

function renderSummary(): string {
  const products = { 2: 'Windows Server 2003', 3: 'Current clusters' };
  const rows = versions.map((version) => {
    const own = rules.filter(({ sections }) => sections[version] !== undefined);
    const departures = own.filter(({ departure }) => departure?.versions.includes(version)).length;
    return [version, products[version], own.length, own.length - departures, departures].map(String);
  });
  return table(['Version', 'Product', 'Rules', 'Followed', 'Departures'], rows);
}

function renderDepartures(): string {
  const rows = rules.flatMap(({ id, statement, departure }) =>
    departure === undefined ? [] : [[id, departure.versions.join(', '), statement, departure.text]],
  );
  return table(['Fact', 'Versions', 'Specification', 'Simulator'], rows);
}

function renderMethods(): string {
  const rows = rules
    .toSorted((a, b) => a.method.localeCompare(b.method, 'en'))
    .map(({ id, method, sections, statement }) => [
      code(method),
      ...versions.map((version) => sections[version] ?? ''),
      id,
      statement,
    ]);
  return table(['Method', 'Section, version 2', 'Section, version 3', 'Fact', 'Rule'], rows);
}

const scope =
  "The rules cover what you can observe through `cluster.exe` or PowerShell. Handles, notifications, access levels, the cluster registry, Cluster Shared Volumes, group sets and locked mode are not simulated. A level's setup steps, runs that began in version 1.0.0 or earlier, and classes that store a level from those releases are [exempt](../../adr/0038-operations-follow-the-protocol.md) from the refusals that those releases did not make.";

export const protocolPage: GeneratedPage = {
  title: 'Cluster management protocol',
  source: 'src/courseware/facts/subjects/management-protocol.json',
  introduction:
    "Cluster operations follow [MS-CMRP], Microsoft's specification of the Failover Cluster Management API Protocol. Each rule is a [fact](../../developers/facts.md), and has a test scenario for each version. A language model derived the rules from the specification. They were not tested on a real cluster.",
  renderBody: () =>
    joinBlocks(
      renderSummary(),
      wrapLine(scope),
      '## Known departures',
      renderDepartures(),
      '## Methods',
      renderMethods(),
    ),
};
