import { describe, expect, it } from 'vitest';
import { contentLanguageIds } from '#i18n/languages';
import { minutes, ms } from '#kernel';
import { applyCausesToTexts, getCauseText, type LevelText } from '#levels';
import { createSession, instantiateLevel } from '#session';
import { getLocalizedLevelText } from '../../../src/app/game/level-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { caseIds, findSeedWithCause } from '../../support/cases.ts';

const lastHints = (text: LevelText | null | undefined) =>
  Object.values(text?.objectives ?? {}).flatMap(({ hints }) => hints.at(-1) ?? []);

describe.each(caseIds)('the text of %s', (id) => {
  const level = getBuiltInLevel(id);
  const causes = level.setup.causes ?? [];

  it.each(contentLanguageIds)('describes every cause and gives its fix in the last hint (%s)', (language) => {
    for (const cause of causes) {
      const instance = instantiateLevel(level, findSeedWithCause(level, cause.id));
      const text = instance.texts[language] ?? expect.unreachable();
      const { summary, fix, question } = getCauseText(text, cause.id);
      expect(summary, cause.id).not.toBeNull();
      if (cause.isRequired || cause.role === 'root' || cause.role === 'contributing') {
        expect(fix, cause.id).not.toEqual([]);
        expect(question, cause.id).toMatch(/\?$/);
      }
      expect(lastHints(text), cause.id).toEqual(expect.arrayContaining([...fix]));
      const drawnFixes = instance.setup.causes?.flatMap((one) => getCauseText(text, one.id).fix) ?? [];
      const otherFixes = causes
        .flatMap((one) => getCauseText(text, one.id).fix)
        .filter((step) => !drawnFixes.includes(step));
      expect(lastHints(text).filter((step) => otherFixes.includes(step) || step.includes('{fixes'))).toEqual(
        [],
      );
    }
  });

  it('names the target of a fault that follows the active node', () => {
    const variants = level.twists?.flatMap(({ from }) => from) ?? [];
    for (const { id: variant, faults } of variants)
      for (const fault of faults.filter(({ target }) => target.kind === 'ownerOfEvs'))
        for (const { twists } of Object.values(level.texts))
          expect(twists?.[variant]).toContain(`{hit:${fault.id.replace('fault:', '')}|`);
  });
});

describe('cause text', () => {
  it('does not prescribe a password change for a clock skew', () => {
    const { drawn, texts } = instantiateLevel(getBuiltInLevel('28-the-red-light'), 90_210);
    expect(drawn).toContain('clock');
    expect(lastHints(texts.en).join(' ')).toContain('w32tm /resync');
    expect([...lastHints(texts.en), ...(texts.en?.lessons ?? [])].join(' ')).not.toContain('password');
  });

  it("uses the variant's description for a cause with a different ID", () => {
    const { texts, setup } = getBuiltInLevel('28-the-red-light');
    const clock = setup.causes?.find(({ id }) => id === 'clock') ?? expect.unreachable();
    const text = applyCausesToTexts(texts, [{ ...clock, id: 'skew' }]).en ?? expect.unreachable();
    expect(getCauseText(text, 'skew').summary).toBe(text.twists?.clock);
  });

  it('withholds the fix for a fault until the fault occurs', () => {
    const level = getBuiltInLevel('36-fifteen-minutes');
    const session = createSession({ level, seed: findSeedWithCause(level, 'first-hang') });
    const hint = () =>
      getLocalizedLevelText(session.level, 'en', session.frame().world)?.objectives.shift?.hints.at(-1);
    expect(hint()).toHaveLength(1);
    session.advanceTo(ms(minutes(4)));
    expect(hint()).toEqual([
      'Windows stopped responding on NODE1.',
      expect.stringContaining('Press and hold the power button on NODE1'),
      expect.stringContaining('Check this hint again'),
    ]);
  });
});
