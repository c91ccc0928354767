import { describe, expect, it } from 'vitest';
import { referencedEvents } from '#content';
import { stageOf } from '#session';
import { failoverStages } from '../../../src/app/handbook/drawings/sequences.ts';
import { eventsOf, pageOfTopic } from '../../../src/app/handbook/links.ts';
import { pages, type RoomId } from '../../../src/app/handbook/pages.ts';
import { pagesOfRun } from '../../../src/app/handbook/pages-of-run.ts';
import { doAct, openPageRoom, pageRooms } from '../../../src/app/handbook/rooms/page-rooms.ts';
import { search } from '../../../src/app/handbook/search.ts';
import { trialSession } from '../../../src/app/questions/trial-session.ts';
import de from '../../../src/i18n/locales/de/handbook.json' with { type: 'json' };
import en from '../../../src/i18n/locales/en/handbook.json' with { type: 'json' };
import { englishTerms, germanTerms } from './handbook-terms.ts';

const find = (wanted: string, texts = en) => search(wanted, (id, part) => texts.page[id][part]);

/** Returns the terms whose expected page is not the first search result. */
const misled = (terms: typeof germanTerms, texts = en) =>
  Object.entries(terms).flatMap(([page, list]) =>
    list.split(', ').flatMap((term) => {
      const first = find(term, texts)[0]?.id;
      return first === page ? [] : [`${term}: ${first}`];
    }),
  );

/** Opens a handbook sandbox and performs its actions, as the handbook panel does. */
function played(id: RoomId) {
  const built = openPageRoom(pageRooms[id]);
  if (!built.ok) throw new Error(built.error);
  const session = trialSession(id, built.value, {}, null);
  const wrong = pageRooms[id].acts.flatMap(
    (act) => doAct({ ...built.value, stage: stageOf(session) }, act) ?? [],
  );
  return { wrong, world: session.frame().world, lab: built.value, log: session.log() };
}

describe('handbook', () => {
  it('lists every page once and uses every section, sandbox and diagram', () => {
    expect(pages.map(({ id }) => id).sort()).toEqual(Object.keys(en.page).sort());
    expect(new Set(pages.map(({ section }) => section))).toEqual(new Set(Object.keys(en.section)));
    expect(new Set(pages.map(({ room }) => room))).toEqual(new Set(Object.keys(pageRooms)));
    expect(new Set(pages.flatMap(({ drawn = [] }) => drawn))).toEqual(new Set(Object.keys(en.drawing)));
  });

  it('contains no fact IDs in its text', () => {
    expect(JSON.stringify([en, de]).match(/\b[A-Z]{1,2}-\d+\b/g)).toBeNull();
  });
});

describe('handbook search', () => {
  it.each(Object.entries(englishTerms))('ranks the correct page first for each term from %s', (_, terms) => {
    expect(misled(terms)).toEqual([]);
  });

  it('ranks the correct page first for each German term', () => {
    expect(misled(germanTerms, de)).toEqual([]);
  });

  it('finds events by ID and ignores accents and soft hyphens', () => {
    expect(find('1135')[0]?.id).toBe('regroup');
    expect(find('abhangigkeit', de)[0]?.id).toBe('dependency');
    expect(find('Hauptknotensatz', de).map(({ id }) => id)).toContain('quorum');
  });

  it('requires all search terms and shows the matching sentence', () => {
    expect(find('quorum banana')).toEqual([]);
    expect(find('brain split')[0]?.sentence).toMatch(/^This prevents a split-brain condition,/);
  });
});

describe('handbook sandboxes', () => {
  it.each(Object.keys(pageRooms) as RoomId[])(
    '%s is in the described state before and after each action',
    (id) => {
      expect(played(id).wrong).toEqual([]);
      const { acts, holds } = pageRooms[id];
      expect(holds).not.toEqual([]);
      for (const act of acts)
        expect(act.some((step) => step.within ?? step.always ?? step.refused)).toBe(true);
      for (const texts of [en, de]) expect(texts.room[id].acts.split('\n')).toHaveLength(acts.length);
    },
  );

  it('fail to open if their preconditions are not met', () => {
    expect(openPageRoom({ ...pageRooms.logDrive, before: [] }).ok).toBe(false);
  });

  it('resume after a reload, even if they have setup steps', () => {
    const { world, lab, log } = played('failback');
    expect(trialSession('failback', lab, {}, { at: world.now, log }).frame().world).toEqual(world);
  });

  it('fail over with the timing shown in the table and diagram', () => {
    const events = played('seconds').world.events.filter(({ at }) => at > 0);
    const first = (type: string, ...values: string[]) =>
      events.find(
        (event) => event.type === type && values.every((value) => Object.values(event.data).includes(value)),
      );
    const ends = [
      first('quorum.challenged'),
      first('node.removed'),
      first('resource.starting', 'SA (EVS1)'),
      first('resource.starting', 'IS (EVS1)'),
      first('users.restored'),
    ].map((event) => Math.round((event?.at ?? 0) / 1000));
    expect(failoverStages.map(([, end]) => end)).toEqual(ends);
    for (const { page } of [en, de])
      for (const end of ends) expect(page['failover-minute'].body).toContain(`| ${end} s |`);
  });
});

describe('links to the handbook', () => {
  it('map each documented event to exactly one page', () => {
    const keys = Array.from({ length: 100 }, (_, number) => referencedEvents(`V-${number}`))
      .flat()
      .map(({ key }) => key);
    expect(keys).toContain('ClusSvc 1069');
    expect(keys.filter((key) => pages.filter(({ id }) => eventsOf(id).includes(key)).length !== 1)).toEqual(
      [],
    );
    expect(pageOfTopic({ kind: 'event', id: 'ESE 428' })).toBe('log-drive');
    expect(pageOfTopic({ kind: 'event', id: 'EventLog 6013' })).toBe('events');
  });

  it("cover a run's weaknesses, faults and their effects, but not its setup steps", () => {
    expect(pagesOfRun(played('service').world, ['nodePaused'])).toEqual([
      'node-states',
      'cluster-service',
      'failover-minute',
      'best-practice',
    ]);
  });
});
