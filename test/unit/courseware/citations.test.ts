import { expect, it } from 'vitest';
import { allFacts } from '../../../src/courseware/facts/fact-catalog.ts';
import { publicSources } from '../../../src/courseware/facts/public-sources.ts';
import { readFactCitations } from '../../../src/courseware/questions/read-fact-citations.ts';
import { readExamObjectives } from '../../../src/courseware/questions/read-questions.ts';

/** Sites that republish other people's books, manuals or articles. */
const COPY_HOSTS = `123doc betaarchive docplayer docslib documentation.help dokumen epdf etutorials flylib
  forsenergy ftp.zx.net.nz kbarchive manualsdir manualshelf oocities pdfcoffee pkisolutions scribd
  serverbrain slideshare systemmanager.ru systemscenter.ru tailieu thedatadungeon unifiedpeople vdocument
  winintro`.split(/\s+/);

const citations = readFactCitations();

it('no citation or exam objective points to a file-sharing site or a mirror', () => {
  const objectives = readExamObjectives();
  const texts = [
    ...Object.values(citations).flatMap(({ statement, sources }) => [statement, ...sources]),
    ...(objectives.ok ? objectives.value.map(({ source }) => source) : expect.fail()),
  ];
  expect(texts.length).toBeGreaterThan(1000);
  expect(texts.filter((text) => COPY_HOSTS.some((host) => text.toLowerCase().includes(host)))).toEqual([]);
  const copies = Object.values(publicSources).filter(({ location = '' }) =>
    /cop(y|ies)|mirror/i.test(location),
  );
  expect(copies).toEqual([]);
});

it('a citation tells the trainee if its source covers only other product versions', () => {
  expect(citations['K-1']?.sources[0]).toMatch(/KB 257879; .* applies to Windows NT 4\.0 and Windows 2000$/);
});

it('a fact is not rated as documented if all of its sources cover other product versions', () => {
  const overrated = Object.entries(allFacts).filter(
    ([, { confidence, sources }]) =>
      confidence.includes('documented') &&
      sources.every((key) => publicSources[key]?.appliesTo !== undefined),
  );
  expect(overrated.map(([id]) => id)).toEqual([]);
});
