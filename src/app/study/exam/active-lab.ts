import type { Game } from '../../game/game.ts';

let entering: Promise<Game | null> = Promise.resolve(null);

/** Records the lab that is being opened, so that it can be saved later. */
export function setActiveLab(entry: Promise<Game | null>): void {
  entering = entry.catch(() => null);
}

/** Saves the most recently opened lab. This loads no additional code, so it works offline. */
export async function flushActiveLabSave(): Promise<void> {
  await (await entering)?.flush();
}
