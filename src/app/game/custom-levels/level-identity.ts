import { levelIndex } from 'virtual:levels';
import { instantiateLevel, type Session } from '#session';
import type { AppServices } from '../../platform/services.ts';
import { loadAnyLevel } from './load-any-level.ts';

type Run = Pick<Session, 'level' | 'seed'>;
type Titles = Readonly<Record<string, { readonly title?: string } | undefined>>;

/** Whether the run's level has one of these titles in the same language. */
export const sharesTitle = ({ level }: Run, titles: Titles = {}): boolean =>
  Object.entries(level.texts).some(([language, { title }]) => titles[language]?.title === title);

/**
 * Whether a run from a class or a file belongs to the level that this browser has under the same ID. Runs and
 * medals are stored by ID, but authors choose their IDs independently. A built-in level can change between
 * releases, so its title also identifies it.
 */
export async function isLocalLevel({ storage, ownLevels }: AppServices, run: Run): Promise<boolean> {
  const { id, hash } = run.level;
  const builtIn = levelIndex.find((level) => level.id === id);
  if (builtIn === undefined && !(id in ownLevels.get())) return false;
  if (sharesTitle(run, builtIn?.text)) return true;
  const local = await loadAnyLevel(storage, id).catch(() => null);
  return local !== null && instantiateLevel(local, run.seed).hash === hash;
}
