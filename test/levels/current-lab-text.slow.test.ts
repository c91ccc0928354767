import { describe, expect, it } from 'vitest';
import { describeDomainEvent } from '#content';
import { createTranslator } from '#courseware/translate';
import { listInjectableFaults } from '#domain';
import { hours, ms } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { listPagerMessages } from '../../src/app/game/pager/pager-messages.ts';
import { getPagerOptions } from '../../src/app/game/pager/pager-options.ts';
import { recommendPagesForRun } from '../../src/app/handbook/recommended-pages.ts';
import { findGlossaryTerms } from '../../src/app/shell/glossary/find-terms.ts';
import coachText from '../../src/i18n/locales/en/coach.json' with { type: 'json' };
import handbookText from '../../src/i18n/locales/en/handbook.json' with { type: 'json' };
import sandboxText from '../../src/i18n/locales/en/sandbox.json' with { type: 'json' };
import { currentLabIds, findForeignTerms } from '../support/current-labs.ts';
import { glossaries } from '../support/glossary.ts';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';

function startEachVariant(id: string): readonly Session[] {
  const level = getBuiltInLevel(id);
  const variants = (level.twists ?? []).flatMap(({ from }) => from);
  return variants.length === 0
    ? [createSession({ level, seed: 1 })]
    : variants.map((variant) => startVariant(id, variant.id));
}

function listPagerLines(session: Session, language: 'en' | 'de'): readonly string[] {
  const options = getPagerOptions(session.level, language, false);
  const messages = listPagerMessages(session.frame().world, createTranslator(language), options);
  return messages.flatMap(({ title, body }) => [title, body]);
}

describe.each(currentLabIds)('the pager and timeline of %s', (id) => {
  it.each(['solved', 'abandoned'])('mention no other product in any variant that is %s', (outcome) => {
    for (const session of startEachVariant(id)) {
      const { reference, setup } = session.level;
      runScript(session, outcome === 'solved' ? reference : [], setup.deadlineMs + 1);
      const lines = (['en', 'de'] as const).flatMap((language) => [
        ...listPagerLines(session, language),
        ...session
          .frame()
          .world.events.map((event) => describeDomainEvent(event, createTranslator(language))),
      ]);
      expect(findForeignTerms(lines)).toEqual([]);
    }
  });
});

const listStrings = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(listStrings);

it.each(['en', 'de'] as const)(
  'the labs’ text and its glossary tooltips mention no other product (%s)',
  (language) => {
    const lines = currentLabIds.flatMap((id) => listStrings(getBuiltInLevel(id).texts[language]));
    const tooltips = lines
      .flatMap((line) => findGlossaryTerms(line, glossaries[language]))
      .map(({ term }) => `${term.name}: ${term.definition}`);
    expect(tooltips).not.toEqual([]);
    expect(findForeignTerms([...lines, ...tooltips])).toEqual([]);
  },
);

it('the coach mentions no other product while the trainee waits', () => {
  const { installExchange: _, ...waits } = coachText.wait;
  expect(findForeignTerms(listStrings(waits))).toEqual([]);
});

it.each(currentLabIds)('the faults and handbook pages that %s offers mention no other product', (id) => {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  runScript(session, session.level.reference, session.level.setup.deadlineMs + 1);
  const { world } = session.frame();
  const pages = recommendPagesForRun(world, []);
  expect(pages).not.toEqual([]);
  const lines = [
    ...listInjectableFaults(world).map(({ fault }) => sandboxText.effect[fault]),
    ...pages.flatMap((page) => listStrings(handbookText.page[page])),
  ];
  expect(lines.filter((line) => /mail|Exchange|EVS/.test(line))).toEqual([]);
});

it('the pager does not reveal a witness that fails its hourly retries', () => {
  for (const session of startEachVariant('71-failed-witness')) {
    session.advanceTo(ms(hours(2)));
    expect(listPagerLines(session, 'en').join()).not.toMatch(/witness|Cluster Group/i);
  }
});

it('the pager reports forced quorum', () => {
  const lines = startEachVariant('72-lost-site').flatMap((session) => {
    runScript(session, session.level.reference, session.level.setup.deadlineMs + 1);
    return listPagerLines(session, 'en');
  });
  expect(lines).toContainEqual(expect.stringMatching(/^Quorum was forced on \w+$/));
});

it('the pager reports another quarantine of a node that is started without a repair', () => {
  const lines = startEachVariant('73-quarantined-node').flatMap((session) => {
    const starts = session.level.reference.filter(({ command }) => command.type === 'startClusterNode');
    runScript(session, starts, session.level.setup.deadlineMs + 1);
    return listPagerLines(session, 'en');
  });
  expect(lines).toContainEqual(expect.stringMatching(/^\w+ is quarantined$/));
});
