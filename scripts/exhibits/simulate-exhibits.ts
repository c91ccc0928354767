import { type ExhibitLinesByKey, getExhibitKey } from '../../src/courseware/questions/deliver-exhibits.ts';
import { readBuiltInQuestions } from '../../src/courseware/questions/read-question-bank.ts';
import {
  listBuiltInQuestionFiles,
  listRetiredQuestionFiles,
} from '../../src/courseware/questions/read-questions.ts';
import { renderTextExhibit } from '../../src/courseware/questions/render-exhibit.ts';

/** Simulates the text exhibits of all active and retired questions. Throws if one cannot be rendered. */
export function simulateBuiltInExhibits(): ExhibitLinesByKey {
  const questions = readBuiltInQuestions([...listBuiltInQuestionFiles(), ...listRetiredQuestionFiles()]);
  const entries = questions.flatMap(({ item }) =>
    Object.keys(item.text).flatMap((language) => {
      const lines = renderTextExhibit(item, language);
      if (!lines.ok) throw new Error(`${item.id}: The exhibit cannot be rendered. ${lines.error}`);
      return lines.value.length === 0 ? [] : [[getExhibitKey(item, language), lines.value] as const];
    }),
  );
  return Object.fromEntries(entries);
}
