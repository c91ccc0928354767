import { describe, expect, it } from 'vitest';
import { type DeskOverview, getDeskStatus } from '#classroom';

const NOW = 1_000_000;
const row = { outcome: 'running', withoutMail: 0 };
const desk = { row, heard: NOW, acted: NOW, doubt: null, isHandRaised: false, isVerifying: false };

describe('desk triage', () => {
  it.each([
    ['fine', { heard: NOW - 25_000, acted: NOW - 300_000 }],
    ['idle', { acted: NOW - 300_001 }],
    ['offline', { heard: NOW - 25_001, acted: 0 }],
    ['outage', { heard: 0, row: { ...row, withoutMail: 1 } }],
    ['won', { heard: 0, row: { ...row, outcome: 'won' } }],
    ['offline', { heard: NOW - 25_001, isHandRaised: true }],
    ['repeating', { struggle: { kind: 'repeating' }, row: { ...row, withoutMail: 1 } }],
    ['stuck', { struggle: { kind: 'stuck' }, row: { ...row, withoutMail: 1 } }],
    ['hand', { struggle: { kind: 'stuck' }, isHandRaised: true }],
    ['new', { row: null }],
    ['reportDue', { isReportDue: true }],
    ['verifying', { row: null, isVerifying: true }],
    ['doubt', { row: null, doubt: {} }],
    ['hand', { doubt: {}, isHandRaised: true }],
  ])('reports %s for %j', (need, change) => {
    expect(getDeskStatus({ ...desk, ...change } as DeskOverview, NOW)).toBe(need);
  });
});
