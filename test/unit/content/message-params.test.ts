import { beforeAll, describe, expect, it } from 'vitest';
import {
  createPagerCard,
  describeCommand,
  describeDomainEvent,
  describeLevelError,
  getFaultEndMessageParams,
  localizeEventParams,
} from '#content';
import { type DomainEvent, reasonCodes } from '#domain';
import { initI18n, loadTranslations, translate } from '#i18n';
import { createSession } from '#session';
import {
  formatCounterfactualLines,
  formatReportLines,
  formatTimelineLines,
} from '../../../src/cli/report-text.ts';
import { getFirstLevel } from '../../levels/support.ts';

const event = (type: string, data: object) => ({ type, data }) as DomainEvent;
const failure = (reason: string) =>
  localizeEventParams(event('job.failed', { jobKind: 'addNode', node: 'A', reason }), translate).reason;

describe.each([
  ['en', 'Manual', 'drive S'],
  ['de', 'Manuell', 'Laufwerk S'],
] as const)('message parameters (%s)', (language, manual, drive) => {
  beforeAll(async () => {
    await initI18n(language);
    await loadTranslations();
  });

  it('translates the startup type', () => {
    const command = {
      type: 'setServiceStartType',
      node: 'A',
      service: 'POP3Svc',
      startType: 'manual',
    } as const;
    expect(describeCommand(command, translate)).toContain(manual);
  });

  it.each([
    ['disk', drive],
    ['power', 'S'],
  ])('shows the target of a %s fault as "%s"', (faultKind, hit) => {
    const data = { fault: 'fault:first', hit: 'S' };
    const events = ['fault.struck', 'technician.called', 'technician.mended', 'technician.foundNothing'].map(
      (type) => event(type, { ...data, faultKind }),
    );
    for (const each of events) expect(localizeEventParams(each, translate).hit).toBe(hit);
    expect(localizeEventParams(event('fault.healed', { ...data, fault: faultKind }), translate).hit).toBe(
      hit,
    );
    for (const type of ['fault.healed', 'fault.passed'])
      expect(getFaultEndMessageParams(event(type, data), events, translate)).toEqual({ hit });
  });

  it('describes every job failure without placeholders or codes', () => {
    for (const code of [...reasonCodes, 'diskNotFound', 'diskHeldByCluster', 'unknownCode']) {
      expect(failure(code), code).not.toMatch(/\{\{|jobReason/);
      expect(failure(code)).not.toContain(code);
    }
  });

  it('prefers a specific job failure message to the general one', () => {
    for (const code of ['cancelled', 'diskNotFound', 'backup.mediaMissing', 'exchange.storeUnavailable'])
      expect(failure(code), code).not.toBe(failure('unknownCode'));
  });

  it.each(['users.connected', 'users.lost', 'users.restored', 'mail.destroyed', 'goexchange.announced'])(
    'words %s correctly for a count of one',
    (type) => {
      const single = event(type, { evs: 'MAIL', users: 1, mailboxes: 1, minutes: 1 });
      const card = createPagerCard(single, translate);
      const text = [describeDomainEvent(single, translate), card?.title, card?.body].join('\n');
      expect(text).toContain('1');
      expect(text).not.toMatch(/\{\{|1 (users|mailboxes|minutes|Benutzer|Postfächer|Minuten)/);
    },
  );

  it('distinguishes an occupied position from a position above the rack', () => {
    const error = (other: string) =>
      describeLevelError({ code: 'device.place', params: { name: 'NODE1', place: 'A20', other } }, translate);
    expect(error('NODE2').message).toContain('NODE2');
    expect(error('NODE2').message).not.toMatch(/rack/i);
    expect(error('').message).toMatch(/^NODE1 .*rack/i);
    expect(error('').message).not.toMatch(/ {2}|\{\{/);
    expect(error('').remedy).toContain('shelf.units');
  });

  it('reports an empty list in words', () => {
    const params = { bound: '≥', limit: 1, found: 0, cause: 'emptyList' };
    expect(describeLevelError({ code: 'value.range', params }, translate).message).toMatch(
      /is empty|ist leer/,
    );
  });

  it('names a regroup stage', () => {
    expect(describeDomainEvent(event('regroup.stage', { stage: 'cleanup1' }), translate)).toMatch(
      /(Cleanup|Bereinigung) 1/,
    );
  });
});

describe('the command-line report', () => {
  it('shows the title of a completed objective', () => {
    const met = { ...event('objective.met', { objective: 'survive' }), at: 1000 } as DomainEvent;
    const level = getFirstLevel();
    const { world } = createSession({ level, seed: 1 }).frame();
    expect(formatTimelineLines({ ...world, events: [met] }, level.texts['en']).join()).toContain(
      'Survive a server failure',
    );
  });

  it('describes weaknesses in words', () => {
    const paused = {
      weakness: 'nodePaused',
      subject: 'A',
      since: 0,
      outage: 0,
      lostUserMinutes: 50,
      without: 20,
    } as const;
    const off = { ...paused, weakness: 'nodeOff', subject: 'B' } as const;
    expect(
      formatCounterfactualLines([paused, { ...paused, weakness: 'all', parts: [paused, off] }]).slice(1),
    ).toEqual([
      '  0:00:00      20  A was paused',
      '  0:00:00      20  Combined: A was paused; B was powered off',
    ]);
  });

  it('shows the SLA tier', () => {
    const report = createSession({ level: getFirstLevel(), seed: 1 }).report();
    expect(formatReportLines(report).join('\n')).toContain('(SLA tier: 0)');
  });
});
