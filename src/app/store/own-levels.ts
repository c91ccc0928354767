import type { Workshop } from '#authoring';
import type { CourseFacts } from '#levels';
import { isRecord } from './parse.ts';

/** What the course map says of a level that the player has brought or made. */
export interface OwnLevel {
  readonly text: Readonly<Record<string, { readonly title: string; readonly summary: string }>>;
  readonly course: CourseFacts | null;
  /** Whether it can be played; else there are mistakes in its files. */
  readonly isReady: boolean;
}

/** The player's own levels by id, as the store has them under `own-levels`. */
export type OwnLevels = Readonly<Record<string, OwnLevel>>;

/** No name of a built-in level has a point, so that none of them is ever hidden. */
const PREFIX = 'own.';

/** The id under which the browser knows a level that calls itself so in its `level.yaml`. */
export const ownIdOf = (writtenId: string): string => PREFIX + writtenId;

/** Whether an id is that of an own level. */
export const isOwnId = (levelId: string): boolean => levelId.startsWith(PREFIX);

/** The id that the level's own files have. */
export const writtenIdOf = (levelId: string): string =>
  isOwnId(levelId) ? levelId.slice(PREFIX.length) : levelId;

/** The room of an own level in which the editor prepares it; its runs are kept like those of a level. */
export const workshopIdOf = (levelId: string, workshop: Workshop): string => `${levelId}.${workshop}`;

/** Which of these rooms an id means; null for a level. */
export const workshopOf = (levelId: string): Workshop | null =>
  (/\.(build|start|solve)$/.exec(levelId)?.[1] as Workshop | undefined) ?? null;

/** The level to which such a room belongs; a level is its own. */
export const levelOfWorkshop = (levelId: string): string => levelId.replace(/\.(?:build|start|solve)$/, '');

/** Reads the list of any age or origin. */
export function parseOwnLevels(value: unknown): OwnLevels {
  if (!isRecord(value)) return {};
  const levels = Object.entries(value).flatMap(([id, level]) =>
    isOwnId(id) && isRecord(level) ? [[id, parseOwnLevel(level)] as const] : [],
  );
  return Object.fromEntries(levels);
}

function parseOwnLevel(value: Readonly<Record<string, unknown>>): OwnLevel {
  const text = isRecord(value['text']) ? Object.entries(value['text']) : [];
  return {
    text: Object.fromEntries(
      text.map(([language, own]) => {
        const { title, summary } = isRecord(own) ? own : {};
        return [language, { title: String(title ?? ''), summary: String(summary ?? '') }];
      }),
    ),
    course: isRecord(value['course']) ? (value['course'] as unknown as CourseFacts) : null,
    isReady: value['isReady'] === true,
  };
}
