import { describe, expect, it } from 'vitest';
import {
  commandNameKey,
  configAnalysisMessageKey,
  createPagerCard,
  describeDomainEvent,
  describeReason,
  describeResourceFailure,
  describeWindowsEvent,
  reasonMessageKey,
} from '#content';
import { translateEnglish } from '#courseware/translate';
import { type CommandType, commandSpecs, reasonCodes } from '#domain';
import { analysisCodes } from '#domain/selectors';
import type { Translate } from '#i18n';
import { hours } from '#kernel';
import { deviceModels } from '#levels';
import { createSession, runScript } from '#session';
import { formatPortLabel } from '../../../src/content/port-label.ts';
import { routineEventDefinitions } from '../../../src/domain/records/routine-events.ts';
import { windowsEventCatalog } from '../../../src/domain/records/windows-event-catalog.ts';
import enClusterLog from '../../../src/i18n/locales/en/cluster-log.json' with { type: 'json' };
import enWindowsEvents from '../../../src/i18n/locales/en/windows-events.json' with { type: 'json' };
import { getFirstLevel } from '../../levels/support.ts';

/** English, but a missing text fails the test. */
const strict: Translate = (key, params) => {
  const text = translateEnglish(key, params);
  expect(text, key).not.toBe(key);
  return text;
};

describe('texts', () => {
  it('exist for every reason, finding and command', () => {
    for (const code of reasonCodes) strict(reasonMessageKey(code), {});
    for (const code of analysisCodes) strict(configAnalysisMessageKey(code), {});
    for (const type of Object.keys(commandSpecs)) strict(commandNameKey(type as CommandType), {});
  });

  it('exist for every resource failure reason', () => {
    const general = describeResourceFailure('unknown', strict);
    for (const reason of [...Object.keys(enClusterLog.failure), 'bindingConflict', 'ownerDown'])
      expect(describeResourceFailure(reason, strict), reason).not.toBe(general);
  });

  it('exist for every event of the Windows catalogue, and for no other', () => {
    const ids = new Set(
      [...Object.values(windowsEventCatalog).flat(), ...routineEventDefinitions].map(
        ({ eventId }) => eventId,
      ),
    );
    for (const eventId of ids)
      expect(describeWindowsEvent({ eventId, params: {} }, strict), String(eventId)).not.toBeNull();
    expect(Object.keys(enWindowsEvents.event).map(Number).sort()).toEqual([...ids].sort());
    expect(describeWindowsEvent({ eventId: 9999, params: {} }, strict)).toBeNull();
  });

  it('fill every placeholder of every event of a whole run', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 1 });
    runScript(session, level.reference, hours(8));
    let cards = 0;
    for (const event of session.frame().world.events) {
      expect(describeDomainEvent(event, strict), event.type).not.toContain('{{');
      const card = createPagerCard(event, strict);
      if (card !== null) {
        cards += 1;
        expect(card.title + card.body, event.type).not.toContain('{{');
      }
    }
    expect(cards).toBeGreaterThan(5);
  });

  it('name a socket as people do, and leave alone what is none', () => {
    const words = (hit: string) => formatPortLabel(hit, strict);
    expect(words('NODE1/psu1')).toBe('power supply 1 of NODE1');
    expect(words('PDU-A/out2')).toBe('outlet 2 of PDU-A');
    expect(words('LAN-SW1/16')).toBe('port 16 of LAN-SW1');
    expect(words('ARRAY1/b0')).toBe('port B0 of ARRAY1');
    expect(words('NODE2/hba1')).toBe('HBA1 of NODE2');
    for (const other of ['NODE1', 'Private', 'Disk Q:', 'NODE1/fan1', 'a/b/psu1'])
      expect(words(other)).toBe(other);
  });

  it('name every socket of every model', () => {
    for (const { ports } of Object.values(deviceModels))
      for (const { name } of ports) expect(formatPortLabel(`X/${name}`, strict)).not.toContain('/');
  });

  it('say in words what was refused and why', () => {
    const reason = { reason: 'port.occupied', params: { port: 'NODE1/nic1' } } as const;
    expect(describeReason(reason, translateEnglish)).toBe('A cable is already connected to NIC1 of NODE1.');
    const missing = { reason: 'parameter.missing', params: { parameter: 'mask' } } as const;
    expect(describeReason(missing, translateEnglish)).toBe('Specify the subnet mask.');
  });
});
