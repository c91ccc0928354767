import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { I18nextProvider } from 'react-i18next';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { i18n, initI18n, loadTranslations, setLanguage } from '#i18n';
import { contentLanguageIds } from '#i18n/languages';
import type { CompiledLevel } from '#levels';
import { MANAGEMENT_WORKSTATION } from '#session';
import { challengeViews } from '../../../src/app/challenge/lazy-views.ts';
import { getLocalizedLevelText } from '../../../src/app/game/level-text.ts';
import {
  BriefingContent,
  BriefingTopologyAndObjectives,
} from '../../../src/app/play/briefing/briefing-sections.tsx';
import { ChallengeViewsContext } from '../../../src/app/play/challenge-views.ts';
import { loadGlossary } from '../../../src/app/shell/glossary/glossary-text.tsx';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listTermIds } from '../../support/glossary.ts';
import { levelIds } from './support.ts';

/** Abbreviations that readers know from everyday life. */
const EVERYDAY = new Set(['AM', 'PM', 'CD', 'CDs', 'CEO', 'GB', 'URL']);

const render = (node: ReactNode) =>
  renderToStaticMarkup(<I18nextProvider i18n={i18n}>{node}</I18nextProvider>);

const renderBriefing = (level: CompiledLevel, explainsTerms: boolean) =>
  render(
    <ChallengeViewsContext value={challengeViews}>
      <BriefingContent level={level} explainsTerms={explainsTerms} />
      <BriefingTopologyAndObjectives level={level} explainsTerms={explainsTerms} />
    </ChallengeViewsContext>,
  );

const stripTags = (html: string) => html.replace(/<[^>]+>/g, '');

afterAll(() => setLanguage('en'));

describe.each(contentLanguageIds)('briefings in %s', (language) => {
  const levels = levelIds.map(getBuiltInLevel);
  const listTexts = (level: CompiledLevel) => {
    const { briefing, objectives } = getLocalizedLevelText(level, language) ?? expect.unreachable();
    return [...briefing, ...level.objectives.map(({ id }) => objectives[id]?.title ?? id)];
  };

  beforeAll(async () => {
    await initI18n(language);
    await Promise.all([loadTranslations(), loadGlossary()]);
  });

  it('explain each glossary term exactly once without changing the text, but not in exams', () => {
    for (const level of levels) {
      const [html, examHtml] = [renderBriefing(level, true), renderBriefing(level, false)];
      const marked = [...html.matchAll(/data-term="([^"]+)"/g)].map(([, id]) => id);
      expect(marked.length, level.id).toBeGreaterThan(0);
      const used = new Set(listTexts(level).flatMap((text) => listTermIds(text, language)));
      // The background paragraphs are shown after the others.
      expect(marked.toSorted(), level.id).toEqual([...used].toSorted());
      expect(stripTags(html), level.id).toBe(stripTags(examHtml));
      expect(examHtml, level.id).not.toContain('data-term');
    }
  });

  it('use no abbreviation that the glossary lacks', () => {
    const unexplained = levels.flatMap((level) => {
      const data = JSON.stringify({ ...level, texts: undefined });
      const isObjectName = (word: string) => new RegExp(`"(?:name|cluster|group)":"${word}"`).test(data);
      return (
        (
          listTexts(level)
            .join(' ')
            // This computer is on screen like the level's own, but is not among its data.
            .replaceAll(MANAGEMENT_WORKSTATION, '')
            .match(/\b[a-z]?[A-Z]{2,}\w*/g) ?? []
        )
          .filter(
            (word) => !EVERYDAY.has(word) && !isObjectName(word) && listTermIds(word, language).length === 0,
          )
          .map((word) => `${level.id}: ${word}`)
      );
    });
    expect(unexplained).toEqual([]);
  });
});
