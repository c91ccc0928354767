import { describe, expect, it } from 'vitest';
import { listMistakenStates, type MistakenState } from '#authoring';
import { describeFinding, joinFindingText } from '#content';
import { listBuiltInLevelIds } from '#courseware';
import { createTranslator } from '#courseware/translate';
import { WRAP_UP_MS } from '#domain/selectors';
import { translatedLanguageIds } from '#i18n/languages';
import { exhaust } from '#kernel';
import { analyzeRunStepwise, type Finding, getLevelActivity, listFindings, runScript } from '#session';
import { sample } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

const listFaultyRuns = (id: string, seed = 1) =>
  listMistakenStates(getBuiltInLevel(id), seed).filter(({ kind }) => kind === 'faulty');

function finish({ create }: MistakenState) {
  const session = create();
  runScript(session, [], session.level.setup.deadlineMs + WRAP_UP_MS + 1);
  return { session, findings: listFindings(session, exhaust(analyzeRunStepwise(session))) };
}

const play = (id: string, name: string, seed = 1) =>
  finish(listFaultyRuns(id, seed).find((one) => one.name === name) ?? expect.fail(name));

const write = (finding: Finding, language: (typeof translatedLanguageIds)[number] = 'en') =>
  joinFindingText(
    describeFinding(finding, {
      translate: createTranslator(language),
      formatTime: String,
      formatUserMinutes: String,
      nameObjective: String,
      nameCause: String,
    }),
  );

describe('the first finding names the mistake, and not what followed from it (F1, F5)', () => {
  it.each([
    ['00', 'forgets-the-cable', 'step.connectCable', /NIC1 of NODE2/],
    ['01', 'one-feed', 'weakness.singleFeed', /NODE1 does not have two working power feeds/],
    ['01', 'tidies-cables', 'outage.disconnectCable', /neither required nor a covered test/],
    ['02', 'forgets-the-array', 'step.connectCable', /power supply 2 of ARRAY1/],
    ['03', 'the-other-network', 'weakness.heartbeatsOff', /“Public” network carries no heartbeats/],
    ['05', 'reads-for-long', 'waiting', /Find the cause sooner/],
    ['06', 'overlooks-exchange', 'cause.no-exchange', /Install Exchange: NODE2/],
    ['12', 'dismounts-first', 'overrun.dismountStore', /Prepare everything/],
    ['16', 'one-owner-only', 'undone.pairs', /must be exactly NODE1, NODE2/],
    ['21', 'one-step-ahead', 'weakness.noAntiAffinity', /made the outage longer/],
    ['43', 'deletes-logs', 'mailLoss.deletedLogs', /Move logs instead/],
    ['51', 'one-feed', 'missing.powerFeeds', /different power feeds/],
    ['61', 'pulls-the-wrong-drive', 'unsafe.unprotectedPart', /drive 4 of ARRAY1/],
  ])('in level %s, %s', (number, name, id, text) => {
    const level = listBuiltInLevelIds().find((one) => one.startsWith(number)) ?? expect.fail(number);
    const first = play(level, name).findings[0] ?? expect.fail('no finding');
    expect([first.id, write(first)]).toEqual([id, expect.stringMatching(text)]);
  });
});

it('gives the same mistake the same ID on every seed (F4)', () => {
  const ids = [1, 2, 3].map(
    (seed) => play('02-two-of-everything', 'moves-the-only-plug', seed).findings[0]?.id,
  );
  expect(ids).toEqual(Array(3).fill('unsafe.powerCut'));
});

/** These runs lose their time to a slow way of recovering, which no analysis identifies. */
const UNEXPLAINED = ['44/restores-in-place', '44/merges-old-mail'];

const faultyRuns = listBuiltInLevelIds()
  .filter((id) => getLevelActivity(getBuiltInLevel(id)).score === 'downtime')
  .flatMap((id) => listFaultyRuns(id).map((state) => [`${id.slice(0, 2)}/${state.name}`, state] as const));

it.each(sample(faultyRuns, 11))('explains a result below gold in %s (F1)', (name, state) => {
  const { session, findings } = finish(state);
  if (session.report().medal !== 'gold') expect(findings.length > 0).toBe(!UNEXPLAINED.includes(name));
  const [early = findings[0]] = listFindings(session, null);
  expect(early).toEqual(findings[0]);
  for (const language of translatedLanguageIds)
    for (const finding of findings) expect(write(finding, language)).toMatch(/^(?!.*(\{\{|\w:\w+\.\w)).+/);
});
