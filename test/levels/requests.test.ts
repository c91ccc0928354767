import { describe, expect, it } from 'vitest';
import type { CompiledLevel } from '#levels';
import { createSession, getLevelActivity, runScript } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from './support.ts';

const labels = {
  en: { situation: /^Situation:/, task: /^Task:/, background: /^(Advice|Concept|Tools):/ },
  de: { situation: /^Situation:/, task: /^Aufgabe:/, background: /^(Hinweise?|Konzept):/ },
};

/** Matches a command, or a part of the guidance that trainees do not have when they work on their own. */
const GUIDANCE = /`|\bcoach\b|\bobjectives?\b|Cluster Administrator|Clusterverwaltung/i;

const labs = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter((level) => getLevelActivity(level).kind !== 'challenge' && level.isGuidedTour !== true);

/** Lists the role of each paragraph. One without a known label has none. */
const listRoles = ({ texts }: CompiledLevel, language: keyof typeof labels) =>
  (texts[language]?.briefing ?? []).map(
    (paragraph) => Object.entries(labels[language]).find(([, label]) => label.test(paragraph))?.[0],
  );

describe.each(labs)('the request of $id', (level) => {
  it('consists of the same paragraphs in both languages', () => {
    expect(listRoles(level, 'de')).toEqual(listRoles(level, 'en'));
  });

  it.each(['en', 'de'] as const)('has one task, which needs no guidance (%s)', (language) => {
    const tasks = level.texts[language]?.briefing.filter((one) => labels[language].task.test(one));
    expect(tasks).toEqual([expect.not.stringMatching(GUIDANCE)]);
  });
});

it('accepts a virtual server in a group of any name, because the request names only the server', () => {
  const level = getBuiltInLevel('04-first-virtual-server');
  const session = createSession({ level, seed: 1 });
  const script = JSON.stringify(level.reference).replaceAll('"group":"EVS1"', '"group":"Mail"');
  runScript(session, JSON.parse(script), level.horizonMs);
  expect(Object.values(session.frame().world.entities.group).map(({ name }) => name)).not.toContain('EVS1');
  expect(session.report().medal).toBe('gold');
});
