import { rooms } from 'virtual:rooms';
import { simVersion } from '#domain';
import type { ExamQuestion } from '#exam';
import { currentLanguage, loadTranslations, translate } from '#i18n';
import { hashOf } from '#kernel';
import { buildLabFromDefinition, type LabDefinition, type ScenarioLab, toQuestionSetup } from '#scenarios';
import type { SaveFile } from '#session';
import { activateSessionWithContext } from '../../game/active-game.ts';
import type { Game } from '../../game/game.ts';
import { buildHandbookDemo, handbookDemos } from '../../handbook/demos/handbook-demos.ts';
import { getDemoRouteName, type HandbookPageMetadata, handbookPages } from '../../handbook/pages.ts';
import type { Route } from '../../platform/routes/route.ts';
import type { AppServices } from '../../platform/services.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { loadBuiltInQuestion } from '../questions/retired-questions.ts';
import { createSandboxSession, type SavedSandboxRun } from '../questions/sandbox-session.ts';

/** An unscored game for experimenting, and the simulation setup from which it was created. */
export interface Sandbox {
  readonly game: Game;
  /** The question or handbook page that the sandbox illustrates. */
  readonly about:
    | { readonly question: ExamQuestion; readonly setup: LabDefinition }
    | { readonly page: HandbookPageMetadata };
  readonly lab: ScenarioLab;
}

/** Sandbox progress in session storage, where it survives a reload but is not shared with other tabs. */
interface StoredProgress extends SavedSandboxRun {
  /** A hash of the starting state and the rules version. */
  readonly key: string;
}

const KEY = 'cluster-room:try';

/** Identifies the active sandbox, so that one that has been closed cannot save its progress. */
let activeToken: object | null = null;

/**
 * Opens the sandbox for a question or handbook page, restoring its progress after a reload. Returns null if
 * the name is unknown.
 */
export async function openSandbox(
  services: AppServices,
  home: Extract<Route, { screen: 'try' }>,
): Promise<Sandbox | null> {
  const found = (await buildForPage(home.room)) ?? (await buildForQuestion(home.room));
  if (found === null) return null;
  const { about, room, built, titles } = found;
  if (!built.ok) throw new Error(`${home.room}: ${built.error}`);
  const lab = built.value;
  const key = hashOf({ room, simVersion });
  const session = createSandboxSession(`try.${home.room}`, lab, titles, readProgress(key));
  const token = {};
  activeToken = token;
  const game = await activateSessionWithContext(
    services,
    { mode: 'exercise', key },
    {
      session,
      home,
      discard: async () => discardSandboxProgress(),
      save: async ({ save }: { save: unknown }) => {
        const { at, log } = save as SaveFile;
        if (activeToken === token) writeSessionValue(KEY, { key, at, log } satisfies StoredProgress);
      },
    },
  );
  return { game, about, lab };
}

/**
 * Discards the sandbox's progress and stops saving it, so that the next visit starts from the initial state.
 */
export function discardSandboxProgress(): void {
  activeToken = null;
  writeSessionValue(KEY, null);
}

async function buildForPage(name: string) {
  const page = handbookPages.find(({ id }) => getDemoRouteName(id) === name);
  if (page === undefined) return null;
  await loadTranslations('handbook');
  const room = handbookDemos[page.room];
  const titles = { [currentLanguage().id]: translate(`handbook:page.${page.id}.title`, {}) };
  return { about: { page }, room, built: buildHandbookDemo(room), titles };
}

async function buildForQuestion(name: string) {
  const [question, simulation] = [await loadBuiltInQuestion(name), rooms[name]];
  if (question === null || simulation === undefined) return null;
  const room = toQuestionSetup(simulation);
  const titles = { [currentLanguage().id]: translate('practice:try.title', {}) };
  return { about: { question, setup: room }, room, built: buildLabFromDefinition(room), titles };
}

function readProgress(key: string): StoredProgress | null {
  const stored = readSessionValue(KEY) as StoredProgress | null;
  return stored?.key === key ? stored : null;
}
