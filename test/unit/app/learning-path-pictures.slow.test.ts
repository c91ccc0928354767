import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { I18nextProvider } from 'react-i18next';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { i18n, initI18n, loadTranslations, setLanguage, translate } from '#i18n';
import { contentLanguageIds } from '#i18n/languages';
import { ComparisonBoard } from '../../../src/app/play/then-and-now/comparison-board.tsx';
import { useComparison } from '../../../src/app/play/then-and-now/use-comparison.ts';
import { buildPicture } from '../../../src/app/study/learn/picture/build-picture.ts';
import type { Row } from '../../../src/app/study/learn/picture/picture-model.ts';
import { simulateScreen } from '../../../src/app/study/learn/screen-simulation.ts';
import { pictureSchema } from '../../../src/courseware/learning-path/picture-schema.ts';
import { readLearningModules } from '../../../src/courseware/learning-path/read-modules.ts';
import { listTermIds } from '../../support/glossary.ts';

/** Words that begin with the same letters count as one, such as "removal" and "removing". */
const STEM_LENGTH = 5;

const screens = readLearningModules().flatMap((module) =>
  module.introduction.map((screen) => {
    const { session, playAnswer } = simulateScreen(module, screen);
    const start = session.frame().world;
    const worlds = [start, ...playAnswer()];
    const { picture } = screen;
    const drawFrames = () => (picture ? worlds.map((world) => buildPicture(picture, world, start)) : []);
    return { name: `${module.id}/${screen.id}`, screen, drawFrames };
  }),
);
const pictured = screens.filter(({ screen }) => screen.picture !== undefined);

interface Label {
  readonly text: string;
  readonly subject?: string | undefined;
}

const listLabels = (rows: readonly Row[] = []): readonly Label[] =>
  rows
    .flatMap((row) => ('boxes' in row ? row.boxes : []))
    .flatMap((box) =>
      box === null
        ? []
        : [{ text: box.title, subject: box.subject }, ...(box.lines ?? []), ...listLabels(box.rows)],
    );

const joinLabels = (labels: readonly Label[]): string =>
  labels.map(({ text }) => text.replaceAll('\u00ad', '')).join('. ');

const Board = ({ experiment }: { readonly experiment: string }) =>
  createElement(ComparisonBoard, { playback: useComparison(experiment) });

function readComparison(experiment: string): string {
  return renderToStaticMarkup(
    createElement(I18nextProvider, { i18n }, createElement(Board, { experiment })),
  ).replace(/<[^>]*>/g, ' ');
}

/** Whether a text contains a longer word or an abbreviation from another, even as part of a compound. */
const sharesWord = (text: string, other: string): boolean =>
  (other.match(/\p{L}{4,}|\p{Lu}{3}/gu) ?? []).some((word) =>
    text.toLowerCase().includes(word.toLowerCase().slice(0, STEM_LENGTH)),
  );

it('no built-in introduction falls back to the full cluster view', () => {
  const others = screens.filter(({ screen }) => (screen.picture ?? screen.thenAndNow) === undefined);
  expect(others.filter(({ screen }) => !screen.figure || screen.question).map(({ name }) => name)).toEqual(
    [],
  );
});

it('a picture must have a subject or a sketch, and only known parts', () => {
  const pictures = [{ subject: ['users'] }, { context: ['users'] }, { subject: ['printers'] }];
  expect(pictures.map((picture) => pictureSchema.safeParse(picture).success)).toEqual([true, false, false]);
});

describe.each(contentLanguageIds)('the pictures in %s', (language) => {
  beforeAll(async () => {
    await initI18n('en');
    await setLanguage(language);
    await loadTranslations();
  });
  afterAll(() => setLanguage('en'));

  it.each(pictured)('$name highlights its subject before and after the answer', ({ screen, drawFrames }) => {
    const { subject = [], sketch } = screen.picture ?? {};
    const frames = drawFrames();
    for (const frame of [frames[0], frames.at(-1)]) {
      const highlighted = new Set(listLabels(frame).flatMap((label) => label.subject ?? []));
      expect(highlighted).toEqual(new Set([...subject, ...(sketch ? ['sketch'] : [])]));
    }
  });

  it('name what their headings name', () => {
    const unrelated = screens.filter(({ screen: { figure, title, thenAndNow }, drawFrames }) => {
      // A rack has no labels of its own.
      if (figure !== undefined && 'rack' in figure) return false;
      const text =
        figure === undefined
          ? thenAndNow === undefined
            ? joinLabels(listLabels(drawFrames()[0]))
            : readComparison(thenAndNow)
          : translate(`handbook:drawing.${figure.diagram}.title`, {});
      return !sharesWord(text, title[language]) && !sharesWord(title[language], text);
    });
    expect(unrelated.map(({ name }) => name)).toEqual([]);
  });

  it('use no glossary term before a text has introduced it', () => {
    const introduced = new Set<string>();
    const early = screens.flatMap(({ name, screen: { title, idea, question }, drawFrames }) => {
      const findEarlyTerms = (
        texts: readonly (string | undefined)[],
        frames: readonly (readonly Row[])[],
      ) => {
        for (const id of listTermIds(texts.join('. '), language)) introduced.add(id);
        const terms = listTermIds(joinLabels(frames.flatMap((frame) => listLabels(frame))), language);
        return terms.filter((id) => !introduced.has(id)).map((id) => `${name}: ${id}`);
      };
      const frames = drawFrames();
      return [
        ...findEarlyTerms([title[language], idea[language], question?.text[language]], frames.slice(0, 1)),
        ...findEarlyTerms([question?.explanation[language]], frames),
      ];
    });
    expect([...new Set(early)]).toEqual([]);
  });

  it('change after every prediction', () => {
    const unchanged = pictured.filter(
      ({ screen, drawFrames }) =>
        screen.question && new Set(drawFrames().map((frame) => JSON.stringify(frame))).size < 2,
    );
    expect(unchanged.map(({ name }) => name)).toEqual([]);
  });
});
