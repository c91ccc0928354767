import { beforeAll, describe, expect, it } from 'vitest';
import { describeDomainEvent, formatWindowsEventMessage } from '#content';
import { createTranslator } from '#courseware/translate';
import { listInvariantViolations } from '#domain';
import { findGroupByName, groupState, listWindowsEvents } from '#domain/selectors';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { minutes } from '#kernel';
import { completeDescription, type DescribedCluster, parseClusterDescription } from '#levels';
import { createWording, renderReport } from '#report';
import {
  createClusterLevel,
  createRunbook,
  createSession,
  forkForFailureTest,
  listFailures,
  runTrial,
  TRIAL_LIMIT_MS,
} from '#session';
import { createAddressPlan } from '../../src/app/game/generated-address-plan.ts';
import { planHelp } from '../../src/session/help/plan-help.ts';
import { createRandomDescription, DEFAULT_NAMES } from '../support/random-description.ts';
import { typeLines } from '../support/typed-lines.ts';

const queries = {
  '2003': [
    'cluster res',
    'cluster group',
    'cluster netint',
    'cluster /prop',
    'ipconfig /all',
    'systeminfo',
    'set',
    'arp -a',
    'netstat -a',
    'dcdiag',
    'netdiag',
    'dsquery computer',
    'sc qc clussvc',
    'type C:\\WINDOWS\\Cluster\\cluster.log',
  ],
  current: [
    'Get-Cluster | Format-List *',
    'Get-ClusterResource | Get-ClusterParameter',
    'Get-ClusterNetworkInterface',
    'Get-ClusterQuorum',
    'ipconfig /all',
    'Get-ClusterLog | Get-Content',
  ],
};

/** Whether a passive node can take everything that the first service's node hosts, and keeps the quorum. */
function hasStandby({ nodes, services, quorum }: DescribedCluster): boolean {
  const hosts = services.map(({ preferredOwners: [host] }) => host);
  const affected = services.filter((_, index) => hosts[index] === hosts[0]);
  const canTakeAll = (name: string) =>
    affected.every(({ possibleOwners }) => possibleOwners.length === 0 || possibleOwners.includes(name));
  const keepsQuorum = nodes.length > 2 || !['majority', 'none'].includes(quorum);
  return keepsQuorum && nodes.some(({ name }) => !hosts.includes(name) && canTakeAll(name));
}

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('a random cluster description', () => {
  it.each(Array.from({ length: 200 }, (_, seed) => seed))(
    '%i comes online, fails over and uses its own names',
    (seed) => {
      const description = createRandomDescription(seed);
      expect(parseClusterDescription(description)).toEqual({ ok: true, value: description });
      const cluster = completeDescription(description);
      const session = createSession({ level: createClusterLevel(description, 'sandbox.own-1'), seed: 1 });
      const start = session.frame().world;
      expect([listInvariantViolations(start), start.ledger.open]).toEqual([[], {}]);
      for (const { name, preferredOwners } of cluster.services) {
        const group = findGroupByName(start, name) ?? expect.fail(name);
        expect([groupState(start, group), group.owner]).toEqual(['Online', `node:${preferredOwners[0]}`]);
      }

      const [node = ''] = cluster.services[0]?.preferredOwners ?? [];
      const fork = forkForFailureTest(start);
      const trials = listFailures(fork)
        .filter(({ part }) => part.kind === 'device' && [node, 'LAN-SW1', 'PDU-A'].includes(part.name))
        .map((failure) => runTrial(fork, failure, TRIAL_LIMIT_MS));
      const loss = trials.find(({ fault }) => fault === 'power') ?? expect.fail();
      expect(loss.recovered || !hasStandby(cluster)).toBe(true);

      session.submit({ type: 'injectFault', fault: loss.fault, target: loss.target }, 'instructor');
      session.advanceTo(minutes(60));
      const runbook = createRunbook(session);
      expect(runbook.lostUserMs).toBe(session.report().lostUserMs);
      const { world } = session.frame();
      const language = seed % 4 < 2 ? 'de' : 'en';
      const translate = createTranslator(language);
      const typed = typeLines(start, { shell: 'cmd', node, lines: queries[cluster.generation] }).transcript;
      expect(typed).toContain(cluster.cluster.name);
      const texts = [
        typed,
        renderReport(
          { title: '', cluster: { world: fork, trials }, runbook },
          createWording(language, translate),
        ),
        JSON.stringify([
          createAddressPlan(session.level, i18n.getFixedT('en', 'sandbox')),
          seed % 5 === 0 && planHelp(session).steps,
        ]),
        ...world.events.map((event) => describeDomainEvent(event, translate)),
        ...cluster.nodes.flatMap(({ name }) =>
          listWindowsEvents(world, name).map((event) => formatWindowsEventMessage(event, translate)),
        ),
      ];
      expect(
        texts.join('\n').match(new RegExp(`.{0,60}(${DEFAULT_NAMES.source}).{0,30}`, 'i'))?.[0],
      ).toBeUndefined();
    },
  );
});
