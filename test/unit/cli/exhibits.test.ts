import { describe, expect, it } from 'vitest';
import { type ExhibitDefinition, maskQuestion, type QuestionDefinition } from '#exam';
import { renderBankExhibits } from '../../../src/courseware/questions/deliver-exhibits.ts';
import { toExamQuestion } from '../../../src/courseware/questions/read-question-bank.ts';
import { renderTextExhibit } from '../../../src/courseware/questions/render-exhibit.ts';
import { createExhibitQuestion } from '../../support/exhibit-question.ts';

const node = 'NODE1';
const command = (...run: string[]): ExhibitDefinition => ({ kind: 'command', node, run });
const events = (...ids: number[]): ExhibitDefinition => ({
  kind: 'events',
  node,
  log: 'System',
  ids,
  last: 1,
});
const clusterLog = (...containing: string[]): ExhibitDefinition => ({
  kind: 'clusterLog',
  node,
  containing,
  last: 2,
});

function render(exhibit: ExhibitDefinition, language = 'en'): string {
  const lines = renderTextExhibit(createExhibitQuestion('sample', exhibit), language);
  return lines.ok ? lines.value.join('\n') : `Failed: ${lines.error}`;
}

describe('rendering a text exhibit', () => {
  it('shows each command with its output in the state after the steps', () => {
    const exhibit = command('cluster node', 'cluster res "SMTP (EVS1)"');
    expect(render(exhibit)).toMatch(/^C:\\>cluster node\n.*NODE2 +2 +Down\n\nC:\\>cluster res .* Offline$/s);
    expect(render(exhibit, 'de')).toContain('Knoten');
    expect(render(exhibit, 'fr')).toBe(render(exhibit));
  });

  it('keeps an error message as evidence, and passes later lines to an interactive program', () => {
    expect(render(command('cluster res Missing /online'))).toMatch(/^C:.*5007/s);
    expect(render(command('diskpart', 'list disk'))).toMatch(/DISKPART> list disk\n.*Disk 0/s);
  });

  it('shows the latest matching events', () => {
    expect(render(events(1069))).toMatch(/^Type: +Error\nSource: +ClusSvc\nEvent: +1069\n.*IS \(EVS1\)/s);
    expect(render(events(1069), 'de')).toMatch(/^Typ: +Fehler\n.*Die Ressource IS \(EVS1\)/s);
  });

  it('selects the same cluster log lines in every language', () => {
    const stampsIn = (language: string) => render(clusterLog('smtp (evs1): state'), language).match(/^\S+/gm);
    expect(render(clusterLog('smtp (evs1): state'))).toMatch(/-> OfflinePending.*\n.*-> Offline \(3\)\.$/);
    expect(stampsIn('de')).toEqual(stampsIn('en'));
  });

  it('returns no lines for a picture', () => {
    expect(render({ kind: 'clusterView' })).toBe('');
  });

  it.each<[ExhibitDefinition, RegExp]>([
    [{ kind: 'command', node: 'NODE9', run: ['ver'] }, /"NODE9" does not exist.*NODE1, NODE2/],
    [{ kind: 'command', node: 'NODE2', run: ['ver'] }, /NODE2 is not running.*Choose another node/],
    [command('clustr group'), /"clustr group" is not recognized.*"help"/],
    [events(4), /no matching event.*Logged IDs: .*1069/],
    [clusterLog('no such text'), /no matching line.*"containing"/],
  ])('names the remedy for %j', (exhibit, message) => {
    expect(render(exhibit)).toMatch(new RegExp(`^Failed: .*${message.source}`));
  });
});

describe('delivering an exhibit', () => {
  const bankOf = (item: QuestionDefinition) => ({
    objectives: [],
    rooms: [],
    exams: [],
    items: [toExamQuestion({ item, locate: () => expect.unreachable() })],
  });

  it('sends a candidate the rendered lines and the caption, but not the setup', () => {
    const bank = bankOf(createExhibitQuestion('sample', events(1069)));
    const rendered = renderBankExhibits(bank);
    const question = (rendered.ok ? rendered.value.items[0] : undefined) ?? expect.fail();
    const sent = maskQuestion(question, 'q1', 1);
    expect(sent.exhibit).toEqual({ kind: 'events' });
    expect(sent.text['de']?.exhibit).toBe('Beschreibung von sample');
    expect(sent.text['de']?.exhibitLines?.join('\n')).toBe(render(events(1069), 'de'));
    expect(JSON.stringify(sent)).not.toContain('shutdown');
    // The evidence hash covers everything except the text.
    expect({ ...question, text: {} }).toEqual({ ...bank.items[0], text: {} });
  });

  it('reports an exhibit that cannot be rendered, unless its question is not needed', () => {
    const bank = bankOf(createExhibitQuestion('sample', events(4)));
    expect(renderBankExhibits(bank)).toEqual({
      ok: false,
      error: [expect.stringMatching(/^sample: .*"ids"/)],
    });
    expect(renderBankExhibits(bank, () => false)).toEqual({ ok: true, value: bank });
  });

  it('reports a malformed setup instead of throwing', () => {
    const bank = bankOf({ ...createExhibitQuestion('sample', events(1069)), given: { nodes: 5 } });
    expect(renderBankExhibits(bank)).toEqual({
      ok: false,
      error: [expect.stringContaining('--only sample')],
    });
  });
});

it('shows a translated question with the English case study if that is untranslated', () => {
  const story = { title: 'Contoso', parts: [{ heading: 'Servers', lines: ['There are two nodes.'] }] };
  const study = { id: 'contoso', text: { en: story } };
  const item = { ...createExhibitQuestion('sample', command('ver')), study };
  expect(toExamQuestion({ item, locate: () => expect.unreachable() }).text['de']?.story).toEqual(story);
});
