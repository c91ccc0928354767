import { describe, expect, test } from 'vitest';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { minutes, ms } from '#kernel';
import { createSession, runScript } from '#session';
import { getLocalizedLevelText } from '../../../src/app/game/level-text.ts';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { startYear } from '../../support/years.ts';

describe('run-specific level text', () => {
  const level = loadLevel('03-one-road-too-few');
  if (!level.ok) throw new Error('the level cannot be loaded');
  const session = createSession({ level: level.value, seed: 1 });
  const title = (language: string): string | undefined =>
    getLocalizedLevelText(level.value, language, session.frame().world)?.objectives.node?.title;

  test('names the node that actually failed, not the one that the author expected', () => {
    expect(title('en')).toBe('Survive the failure of the active node');
    session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    session.submit({ type: 'setNetworkProperties', network: 'Public', role: 'all' });
    session.advanceTo(ms(minutes(160)));
    expect(title('en')).toBe('Survive the failure of NODE2');
    expect(title('de')).toBe('Serverausfall überstehen (NODE2)');
    const hints = getLocalizedLevelText(level.value, 'en', session.frame().world)?.objectives.node?.hints;
    expect(hints?.[1]).toBe('In Cluster Administrator on NODE1, watch EVS1 fail over.');
  });

  test('uses a generic description outside a run', () => {
    expect(getLocalizedLevelText(level.value, 'en')?.objectives.node?.title).toMatch(/the active node$/);
  });
});

test("a year's address plan follows the language", async () => {
  const { level } = startYear(1);
  const labels: unknown[] = [];
  for (const language of ['de', 'en'] as const) {
    await initI18n(language);
    await loadTranslations();
    labels.push(getLocalizedLevelText(level, i18n.language)?.plan[1]?.label);
  }
  expect(labels).toEqual(['Domäne', 'Domain']);
});

test('an objective that is met without a change does not ask to do something again', () => {
  const level = loadLevel('18-back-from-the-floppy');
  if (!level.ok) throw new Error('the level cannot be loaded');
  const session = createSession({ level: level.value, seed: 1 });
  const steps = level.value.reference.filter(({ command }) => command.type !== 'setGroupProperties');
  runScript(session, steps, level.value.setup.deadlineMs);
  expect(session.frame().world.goal.objectives.find(({ id }) => id === 'policy')?.metAt).not.toBeNull();
  for (const language of ['en', 'de'])
    expect(getLocalizedLevelText(level.value, language)?.objectives.policy?.title).not.toMatch(
      /re-enable|again|wieder|erneut/i,
    );
});
