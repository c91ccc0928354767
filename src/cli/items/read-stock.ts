import type { Item, PracticeItem, Stock } from '#exam';
import type { Result } from '#kernel';
import type { LevelError } from '#levels';
import { levelErrorText } from '../output.ts';
import { examRooms, readExams } from './read-exams.ts';
import { builtInItems, readItems, readSyllabus, type WrittenItem } from './read-items.ts';

/** Converts a question to the form that the browser uses, without the steps that validate its answer key. */
export function practiceItem({ item }: WrittenItem): PracticeItem {
  const { id, kind, objective, point, study, screen, given, steps = [], options, text } = item;
  return {
    id,
    kind,
    objective,
    ...(point === undefined ? {} : { point }),
    ...(study === undefined ? {} : { study: study.id }),
    ...(screen === undefined ? {} : { screen: { ...screen, given, steps } }),
    options: options.map(({ id: option, right, at }) => ({
      id: option,
      isRight: right === true,
      ...(at === undefined ? {} : { at }),
    })),
    text: study === undefined ? text : withStory(text, study),
  };
}

/** Copies the case study text into the question, because the question can be asked on its own. */
const withStory = (text: Item['text'], study: NonNullable<Item['study']>): PracticeItem['text'] =>
  Object.fromEntries(
    Object.entries(text).map(([language, words]) => {
      const story = study.text[language];
      return [language, story === undefined ? words : { ...words, story }];
    }),
  );

/**
 * Reads the built-in questions, labs and exams in the form that the browser uses. Throws if any are invalid.
 */
export function readStock(): Stock {
  const { objectives, outside } = sound(readSyllabus());
  const items = builtInItems().flatMap((path) => sound(readItems(path, objectives)).map(practiceItem));
  const stock = { objectives, outside, items, rooms: examRooms() };
  return { ...stock, exams: sound(readExams(stock)) };
}

/** Returns the result's value, or throws an error that lists all of its errors. */
export function sound<T>(read: Result<T, readonly LevelError[]>): T {
  if (!read.ok) throw new Error(read.error.map(levelErrorText).join('\n'));
  return read.value;
}
