import type { CompiledLevel } from '#levels';
import type { LearningModule } from '../../src/courseware/learning-path/module-schema.ts';
import { selectTranslation, translatedLanguageIds } from '../../src/i18n/languages.ts';
import { lazyModules, type Modules } from './modules.ts';

/** Compiles the summaries that the course map shows into one download for each language. */
export function compileSummaryModules(
  levels: readonly CompiledLevel[],
  modules: readonly LearningModule[],
): Modules {
  const getSummaries = (language: string) => ({
    levels: Object.fromEntries(
      levels.map(({ id, texts }) => [id, selectTranslation(texts, language)?.summary]),
    ),
    modules: Object.fromEntries(modules.map(({ id, summary }) => [id, selectTranslation(summary, language)])),
  });
  return lazyModules(
    'virtual:course-summaries',
    'loadSummaries',
    translatedLanguageIds.map((language) => [language, getSummaries(language)]),
  );
}
