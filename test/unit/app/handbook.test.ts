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

/** The terms whose page is not the first that the search offers. */
const misled = (terms: typeof germanTerms, texts = en) =>
  Object.entries(terms).flatMap(([page, list]) =>
    list.split(', ').flatMap((term) => {
      const first = find(term, texts)[0]?.id;
      return first === page ? [] : [`${term}: ${first}`];
    }),
  );

/** Enters a room and does its acts, as the panel does. */
function played(id: RoomId) {
  const built = openPageRoom(pageRooms[id]);
  if (!built.ok) throw new Error(built.error);
  const session = trialSession(id, built.value, {}, null);
  const wrong = pageRooms[id].acts.flatMap(
    (act) => doAct({ ...built.value, stage: stageOf(session) }, act) ?? [],
  );
  return { wrong, world: session.frame().world, lab: built.value, log: session.log() };
}

describe('the handbook', () => {
  it('lists every page once, and uses every section, room and drawing', () => {
    expect(pages.map(({ id }) => id).sort()).toEqual(Object.keys(en.page).sort());
    expect(new Set(pages.map(({ section }) => section))).toEqual(new Set(Object.keys(en.section)));
    expect(new Set(pages.map(({ room }) => room))).toEqual(new Set(Object.keys(pageRooms)));
    expect(new Set(pages.flatMap(({ drawn = [] }) => drawn))).toEqual(new Set(Object.keys(en.drawing)));
  });

  it('keeps the ids of facts out of its texts', () => {
    expect(JSON.stringify([en, de]).match(/\b[A-Z]{1,2}-\d+\b/g)).toBeNull();
  });
});

describe('its search', () => {
  it.each(Object.entries(englishTerms))('leads first to the page of each term of %s', (_, terms) => {
    expect(misled(terms)).toEqual([]);
  });

  it('does so in German', () => {
    expect(misled(germanTerms, de)).toEqual([]);
  });

  it('finds an event by its number, and a word in spite of accents and soft hyphens', () => {
    expect(find('1135')[0]?.id).toBe('regroup');
    expect(find('abhangigkeit', de)[0]?.id).toBe('dependency');
    expect(find('Hauptknotensatz', de).map(({ id }) => id)).toContain('quorum');
  });

  it('wants all words, and shows the sentence that has them', () => {
    expect(find('quorum banana')).toEqual([]);
    expect(find('brain split')[0]?.sentence).toMatch(/^That prevents a split brain:/);
  });
});

describe('its rooms', () => {
  it.each(Object.keys(pageRooms) as RoomId[])('%s is as its text says, before and after each act', (id) => {
    expect(played(id).wrong).toEqual([]);
    const { acts, holds } = pageRooms[id];
    expect(holds).not.toEqual([]);
    for (const act of acts) expect(act.some((step) => step.within ?? step.always ?? step.refused)).toBe(true);
    for (const texts of [en, de]) expect(texts.room[id].acts.split('\n')).toHaveLength(acts.length);
  });

  it('are not entered when they are otherwise', () => {
    expect(openPageRoom({ ...pageRooms.logDrive, before: [] }).ok).toBe(false);
  });

  it('go on after a reload, also where they have a past', () => {
    const { world, lab, log } = played('failback');
    expect(trialSession('failback', lab, {}, { at: world.now, log }).frame().world).toEqual(world);
  });

  it('fail over in the seconds that table and drawing name', () => {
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

describe('links into it', () => {
  it('lead from each event that has an entry in the reference to one page on its subject', () => {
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

  it('lead from a run to its weaknesses, its faults and what followed, not to how it was built', () => {
    expect(pagesOfRun(played('service').world, ['nodePaused'])).toEqual([
      'node-states',
      'cluster-service',
      'failover-minute',
      'best-practice',
    ]);
  });
});
