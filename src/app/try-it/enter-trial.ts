import { stock } from 'virtual:items';
import { rooms } from 'virtual:rooms';
import { simVersion } from '#domain';
import { currentLanguage, loadTexts, translate } from '#i18n';
import { hashOf } from '#kernel';
import { type GivenRoom, type Lab, openRoom } from '#scenarios';
import { createPacer, type SaveFile } from '#session';
import { enterClassSession } from '../game/enter-game.ts';
import type { Game } from '../game/game.ts';
import { type HandbookPage, pages, trialNameOf } from '../handbook/pages.ts';
import { openPageRoom, pageRooms } from '../handbook/rooms/page-rooms.ts';
import { type Lived, trialSession } from '../questions/trial-session.ts';
import type { Route } from '../routes/route.ts';
import type { Services } from '../services/services.ts';

/** An unscored game for experimenting, and the simulation setup from which it was created. */
export interface Trial {
  readonly game: Game;
  /** The question or handbook page that the sandbox illustrates. */
  readonly about: { readonly question: GivenRoom } | { readonly page: HandbookPage };
  readonly lab: Lab;
}

/** Progress is kept in session storage, so it survives a reload but is not shared with other tabs. */
interface Kept extends Lived {
  /** A hash of the starting state and the rules version. */
  readonly key: string;
}

const KEY = 'cluster-room:try';

/** Identifies the active sandbox, so that one that has been closed cannot save its progress. */
let open: object | null = null;

/**
 * Opens the sandbox for a question or handbook page, restoring its progress after a reload. Returns null if
 * the name is unknown.
 */
export async function enterTrial(
  services: Services,
  home: Extract<Route, { screen: 'try' }>,
): Promise<Trial | null> {
  const found = (await ofPage(home.room)) ?? ofQuestion(home.room);
  if (found === null) return null;
  const { about, room, built, titles } = found;
  if (!built.ok) throw new Error(`${home.room}: ${built.error}`);
  const lab = built.value;
  const key = hashOf({ room, simVersion });
  const session = trialSession(`try.${home.room}`, lab, titles, readKept(key));
  const own = {};
  open = own;
  const game = await enterClassSession(
    services,
    session,
    { hints: {}, joined: [] },
    {
      isOwn: true,
      home,
      makePacer: createPacer,
      keep: async ({ save }) => {
        const { at, log } = save as SaveFile;
        if (open === own) writeKept({ key, at, log });
      },
    },
  );
  return { game, about, lab };
}

/** Discards the progress, so that the next visit starts from the initial state. */
export function leaveTrial(): void {
  open = null;
  writeKept(null);
}

async function ofPage(name: string) {
  const page = pages.find(({ id }) => trialNameOf(id) === name);
  if (page === undefined) return null;
  await loadTexts('handbook');
  const room = pageRooms[page.room];
  const titles = { [currentLanguage().id]: translate(`handbook:page.${page.id}.title`, {}) };
  return { about: { page }, room, built: openPageRoom(room), titles };
}

function ofQuestion(name: string) {
  const room = Object.hasOwn(rooms, name) ? rooms[name] : undefined;
  if (room === undefined) return null;
  return { about: { question: room }, room, built: openRoom(room), titles: titlesOf(name) };
}

function titlesOf(room: string): Readonly<Record<string, string>> {
  const text = stock.items.find(({ id }) => id === room)?.text ?? {};
  return Object.fromEntries(Object.entries(text).map(([language, { question }]) => [language, question]));
}

function readKept(key: string): Kept | null {
  try {
    const kept = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as Kept | null;
    return kept?.key === key ? kept : null;
  } catch {
    return null;
  }
}

function writeKept(kept: Kept | null): void {
  try {
    if (kept === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(kept));
  } catch {
    // The sandbox still works if storage is unavailable.
  }
}
