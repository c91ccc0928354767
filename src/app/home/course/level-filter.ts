import type { Skill } from '#levels';
import { normalizeText } from '../../shell/normalize-text.ts';

/** The search text and the skill that the trainee selected. A null skill matches every level. */
export interface LevelFilter {
  readonly query: string;
  readonly skill: Skill | null;
}

export const NO_FILTER: LevelFilter = { query: '', skill: null };

/** The properties of a level that a filter examines. */
export interface SearchableLevel {
  readonly skills: readonly Skill[];
  /** The position in the course, such as `2.1`. Null for a custom level. */
  readonly labNumber: string | null;
  /** The level's number, title, summary, module and skill names, in the current language. */
  readonly searchText: string;
}

const LAB_NUMBER = /\d+\.\d+/;

/** Whether a level teaches the selected skill and contains every search term. */
export function matchesFilter(
  { skills, labNumber, searchText }: SearchableLevel,
  { query, skill }: LevelFilter,
): boolean {
  if (skill !== null && !skills.includes(skill)) return false;
  const wanted = LAB_NUMBER.exec(query)?.[0];
  if (wanted !== undefined && wanted !== labNumber) return false;
  const text = normalizeText(searchText);
  const numbers = text.match(/\b\d+\b/g)?.map(Number) ?? [];
  // Compare numbers by value, so that "5" finds level 05 but not level 15.
  return normalizeText(query.replace(LAB_NUMBER, ''))
    .split(' ')
    .every((term) => (/^\d+$/.test(term) ? numbers.includes(Number(term)) : text.includes(term)));
}
