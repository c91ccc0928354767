import { describe, expect, it } from 'vitest';
import { contentLanguageIds } from '#i18n/languages';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';
import { listTermIds } from '../../support/glossary.ts';

describe.each(contentLanguageIds)('the learning path in %s', (language) => {
  // Ideas, questions and explanations explain their terms in place. An option is a label, so it cannot.
  it('introduces every glossary term before an answer option uses it', () => {
    const explained = new Set<string>();
    const explain = (text: string | undefined) => {
      for (const id of listTermIds(text ?? '', language)) explained.add(id);
    };
    const unexplained: string[] = [];
    for (const module of readLearningModules())
      for (const screen of [...module.introduction, ...module.check]) {
        const { question } = screen;
        if ('idea' in screen) explain(screen.idea[language]);
        explain(question?.text[language]);
        for (const term of question?.options.flatMap(({ text }) => listTermIds(text[language], language)) ??
          [])
          if (!explained.has(term)) unexplained.push(`${module.id}/${screen.id}: ${term}`);
        explain(question?.explanation[language]);
      }
    expect(unexplained).toEqual([]);
  });
});
