import { describe, expect, it } from 'vitest';
import { explainWindowsEvent, findWindowsEventFactId, listEventsInReferenceEntry } from '#content';
import { translateEnglish } from '#courseware/translate';
import { routineEventDefinitions } from '../../../src/domain/records/routine-events.ts';
import { windowsEventCatalog } from '../../../src/domain/records/windows-event-catalog.ts';
import en from '../../../src/i18n/locales/en/event-reference.json' with { type: 'json' };

const entries = [...Object.values(windowsEventCatalog).flat(), ...routineEventDefinitions];

describe('the event reference', () => {
  it('explains every event of the catalogue, and no other', () => {
    for (const { source, eventId } of entries)
      expect(explainWindowsEvent({ source, eventId }, translateEnglish), `${source} ${eventId}`).not.toMatch(
        /^$|event-reference/,
      );
    const keys = new Set(entries.map(({ source, eventId }) => `${source} ${eventId}`));
    expect(Object.keys(en.meaning).sort()).toEqual([...keys].sort());
    expect(explainWindowsEvent({ source: 'ClusSvc', eventId: 9999 }, translateEnglish)).toBe('');
  });

  it('finds the entry of an event and the events of an entry', () => {
    expect(findWindowsEventFactId('ClusSvc', 1135)).toBe('V-38');
    expect(findWindowsEventFactId('EventLog', 6005)).toBeNull();
    expect(findWindowsEventFactId('ClusSvc', 9999)).toBeNull();
    expect(listEventsInReferenceEntry('V-46').map(({ eventId }) => eventId)).toEqual([
      1200, 1201, 1203, 1204, 1205,
    ]);
  });
});
