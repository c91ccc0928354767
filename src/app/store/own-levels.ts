import type { Workshop } from '#authoring';
import type { CourseFacts } from '#levels';
import { isRecord } from './parse.ts';

/** The metadata that the course map shows for a custom level. */
export interface OwnLevel {
  readonly text: Readonly<Record<string, { readonly title: string; readonly summary: string }>>;
  readonly course: CourseFacts | null;
  /** Whether the level is playable. False if its files contain errors. */
  readonly isReady: boolean;
}

/** Custom level metadata by ID, stored under the key `own-levels`. */
export type OwnLevels = Readonly<Record<string, OwnLevel>>;

/** Built-in level IDs contain no period, so a prefixed ID never shadows one. */
const PREFIX = 'own.';

/** Adds the custom level prefix to the ID declared in `level.yaml`. */
export const ownIdOf = (writtenId: string): string => PREFIX + writtenId;

export const isOwnId = (levelId: string): boolean => levelId.startsWith(PREFIX);

/** Removes the custom level prefix, if any, to get the ID declared in `level.yaml`. */
export const writtenIdOf = (levelId: string): string =>
  isOwnId(levelId) ? levelId.slice(PREFIX.length) : levelId;

/** Returns the level ID for an authoring mode in the editor. Each mode's runs are saved under its own ID. */
export const workshopIdOf = (levelId: string, workshop: Workshop): string => `${levelId}.${workshop}`;

/** Returns the authoring mode encoded in a level ID, or null for a regular level. */
export const workshopOf = (levelId: string): Workshop | null =>
  (/\.(build|start|solve)$/.exec(levelId)?.[1] as Workshop | undefined) ?? null;

/** Removes the authoring mode suffix from a level ID, if it has one. */
export const levelOfWorkshop = (levelId: string): string => levelId.replace(/\.(?:build|start|solve)$/, '');

/** Parses an untrusted custom level index from any release, skipping invalid entries. */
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
