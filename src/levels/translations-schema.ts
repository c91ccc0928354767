import { z } from 'zod';
import { type ContentLanguageId, contentLanguageIds, translatedLanguageIds } from '#i18n/languages';

/**
 * The schema for built-in text by language. Only the languages that have all content are required, so the
 * type promises only those.
 */
export function translationsSchema<Text extends z.ZodType>(text: Text) {
  const translation = text.describe('The text in this language.');
  const shape = Object.fromEntries([
    ...translatedLanguageIds.map((language) => [language, translation.optional()]),
    ...contentLanguageIds.map((language) => [language, translation]),
  ]) as Record<ContentLanguageId, Text>;
  return z.strictObject(shape);
}
