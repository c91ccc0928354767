import { simVersion } from '#domain';
import type { ExamQuestion } from '#exam';
import { currentLanguage, translate } from '#i18n';
import { err, hashOf, ok } from '#kernel';
import { buildLabFromDefinition, type LabDefinition, type ScenarioLab, toQuestionSetup } from '#scenarios';
import type { SaveFile } from '#session';
import type { Game } from '../../game/game.ts';
import type { RunRequest } from '../../game/run-request.ts';
import { buildHandbookDemo, handbookDemos } from '../../handbook/demos/handbook-demos.ts';
import { getDemoRouteName, type HandbookPageMetadata, handbookPages } from '../../handbook/pages.ts';
import type { Route } from '../../platform/routes/route.ts';
import type { RunRecord } from '../../platform/store/runs.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';
import { loadBuiltInQuestion } from '../questions/retired-questions.ts';
import { createScenarioSession, type ScenarioProgress } from '../questions/scenario-session.ts';

/** An unscored game for experimenting, and the simulation setup from which it was created. */
export interface Exercise {
  readonly game: Game;
  /** The question or handbook page that the exercise illustrates. */
  readonly about:
    | { readonly question: ExamQuestion; readonly setup: LabDefinition }
    | { readonly page: HandbookPageMetadata };
  readonly lab: ScenarioLab;
}

/** Exercise progress in session storage, where it survives a reload but is not shared with other tabs. */
interface StoredProgress extends ScenarioProgress {
  /** A hash of the starting state and the rules version. */
  readonly key: string;
}

const KEY = 'cluster-room:try';

/** Builds the exercise for a question or handbook page. Its progress survives a reload, but not leaving it. */
export function createExerciseRequest(
  home: Extract<Route, { screen: 'try' }>,
): RunRequest<{ readonly kind: 'unknown' }, Omit<Exercise, 'game'>> {
  return {
    mode: 'exercise',
    key: home.room,
    async restore() {
      const found = (await buildForPage(home.room)) ?? (await buildForQuestion(home.room));
      if (found === null) return err({ kind: 'unknown' } as const);
      const { about, room, built, titles } = found;
      if (!built.ok) throw new Error(`${home.room}: ${built.error}`);
      const key = hashOf({ room, simVersion });
      let isDiscarded = false;
      const discard = async () => {
        isDiscarded = true;
        writeSessionValue(KEY, null);
      };
      return ok({
        session: createScenarioSession(`try.${home.room}`, built.value, titles, readProgress(key)),
        home,
        about,
        lab: built.value,
        async save({ save }: RunRecord) {
          const { at, log } = save as SaveFile;
          if (!isDiscarded) writeSessionValue(KEY, { key, at, log } satisfies StoredProgress);
        },
        discard,
        connect: () => discard,
      });
    },
  };
}

export const findExercisePage = (name: string): HandbookPageMetadata | undefined =>
  handbookPages.find(({ id }) => getDemoRouteName(id) === name);

async function buildForPage(name: string) {
  const page = findExercisePage(name);
  if (page === undefined) return null;
  const room = handbookDemos[page.room];
  const titles = { [currentLanguage().id]: translate(`handbook:page.${page.id}.title`, {}) };
  return { about: { page }, room, built: buildHandbookDemo(room), titles };
}

async function buildForQuestion(name: string) {
  const [question, { rooms }] = await Promise.all([loadBuiltInQuestion(name), import('virtual:rooms')]);
  const simulation = rooms[name];
  if (question === null || simulation === undefined) return null;
  const room = toQuestionSetup(simulation);
  const titles = { [currentLanguage().id]: translate('practice:try.title', {}) };
  return { about: { question, setup: room }, room, built: buildLabFromDefinition(room), titles };
}

function readProgress(key: string): StoredProgress | null {
  const stored = readSessionValue(KEY) as StoredProgress | null;
  return stored?.key === key ? stored : null;
}
