import { describe, expect, it } from 'vitest';
import { translatedLanguageIds } from '#i18n/languages';
import { findGlossaryTerms } from '../../../src/app/shell/glossary/find-terms.ts';
import { searchGlossary } from '../../../src/app/shell/glossary/search-glossary.ts';
import { deviceModels } from '../../../src/levels/device-models.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { type GlossaryLanguage, glossaries, listTermIds } from '../../support/glossary.ts';
import { readLocaleFile } from '../../support/locale-files.ts';
import { levelIds } from './support.ts';

const listMarked = (text: string, language: GlossaryLanguage) =>
  findGlossaryTerms(text, glossaries[language]).map(({ start, end }) => text.slice(start, end));

describe('finding terms', () => {
  it.each<[GlossaryLanguage, string, string[]]>([
    ['en', 'Nodes fail. Restart the node, and then the other node.', ['Nodes']],
    [
      'en',
      'The Cluster service account locks the quorum disks.',
      ['Cluster service account', 'quorum disks'],
    ],
    ['en', 'Replace the switches.', ['the switches']],
    ['en', 'Connect HBA2 and PDU-A to the LUNs.', ['HBA2', 'PDU-A', 'LUNs']],
    ['de', 'Verschieben Sie den virtuellen Exchange-Server.', ['virtuellen Exchange-Server']],
    ['de', 'Das Failoverziel ist der Zielknoten am SCSI-Bus.', ['Failoverziel', 'Zielknoten', 'SCSI']],
    ['de', 'Der Absturz des Clusterdiensts', ['Clusterdiensts']],
  ])('marks inflections, labels and compounds once (%s): %s', (language, text, marked) => {
    expect(listMarked(text, language)).toEqual(marked);
  });

  it.each<[GlossaryLanguage, string]>([
    ['en', 'Select EVS1 IP Address, EVS1 System Attendant and First Storage Group.'],
    ['en', 'Cluster Application Wizard'],
    ['en', 'Run cluster group "Cluster Group" /move:NODE2 and then eseutil /p.'],
    ['en', 'Run `cluster node` or open Q:\\quorum\\node.txt as svc-cluster.'],
    ['en', 'Front ends do not store mailboxes.'],
    ['en', 'Use the /forcequorum switch. Which switch is next? Then start without the switch.'],
    ['en', 'You cannot switch accounts, and you need no Boot.ini switches.'],
    ['en', 'A database availability group has a cluster database and a registry checkpoint.'],
    ['en', 'Check the HTTP virtual server and the mounted volume.'],
    ['de', 'Die WINS-Datenbank ist keine Datenbank für Konten.'],
    ['de', 'Wählen Sie Cluster IP Address und EVS1 Network Name.'],
    ['de', 'Arbeitsspeicher, Speicherplatz und Arbeitsgruppe'],
  ])('ignores names, commands and other meanings (%s): %s', (language, text) => {
    expect(listMarked(text, language)).toEqual([]);
  });
});

describe.each(translatedLanguageIds)('the glossary in %s', (language) => {
  const { terms } = glossaries[language];
  const search = (query: string) => searchGlossary(query, glossaries[language]).map(({ id }) => id);

  it('has unique IDs, and every form leads to its own term', () => {
    expect(new Set(terms.map(({ id }) => id)).size).toBe(terms.length);
    const misled = terms.flatMap(({ id, forms }) =>
      forms.filter((form) => listTermIds(form.replace('*', 'xyz'), language).join() !== id),
    );
    expect(misled).toEqual([]);
  });

  it('finds every term by its name', () => {
    expect(terms.filter(({ id, name }) => !search(name).includes(id))).toEqual([]);
  });

  it('finds a term by its abbreviation, its beginning or a question', () => {
    expect(['hba', 'Kerb', 'LUN?', 'what is MSDTC'].map((query) => search(query)[0])).toEqual([
      'hba',
      'kerberos',
      'lun',
      'msdtc',
    ]);
    expect(search('banana')).toEqual([]);
  });

  it('finds every label that is printed on a rack', () => {
    const { plate, status } = readLocaleFile(language, 'rack');
    const labels = new Set([
      ...Object.values(deviceModels).flatMap(({ ports }) => ports.map(({ label }) => label)),
      ...levelIds.flatMap((id) => getBuiltInLevel(id).setup.devices.map(({ name }) => name)),
      ...Object.values(status),
      plate.screen,
    ]);
    expect([...labels]).toEqual(expect.arrayContaining(['HBA1', 'PSU2', 'PDU-A', 'DC1', 'KVM']));
    // Switch ports are only numbered.
    expect(
      [...labels].filter((label) => /\D/.test(label) && search(label.toLowerCase()).length === 0),
    ).toEqual([]);
  });
});
