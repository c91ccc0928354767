import { readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { levelsRoot, listFolderEntries } from '#courseware';
import { weaknessIds } from '#domain';
import cluadmin from '../../src/i18n/locales/en/consoles-cluadmin.json' with { type: 'json' };
import debrief from '../../src/i18n/locales/en/debrief.json' with { type: 'json' };
import values from '../../src/i18n/locales/en/values.json' with { type: 'json' };
import { consoleIds } from '../../src/levels/console-ids.ts';
import { type DeviceModel, type DeviceModelName, deviceModels } from '../../src/levels/device-models.ts';
import { code, codeList, type GeneratedPage, joinBlocks, table } from './markdown.ts';

/** Shortens each long run of numbered ports, as in `1` to `16`. */
function describePorts({ ports }: DeviceModel): string {
  const runs = new Map<string, readonly string[]>();
  for (const { name } of ports) {
    const prefix = name.replace(/\d+$/, '');
    runs.set(prefix, [...(runs.get(prefix) ?? []), name]);
  }
  const describeRun = ([first = '', ...rest]: readonly string[]) =>
    rest.length > 1 ? `${code(first)} to ${code(rest.at(-1) ?? '')}` : codeList([first, ...rest]);
  return [...runs.values()].map(describeRun).join(', ');
}

function renderModels(): string {
  const models = Object.entries(deviceModels) as [DeviceModelName, DeviceModel][];
  const rows = models.map(([name, model]) => [
    code(name),
    values.model[name] + (model.listing === undefined ? '' : ' (not certified for clusters)'),
    String(model.heightUnits),
    describePorts(model),
    model.uplink ? 'Yes' : '',
  ]);
  return table(['Model', 'Description', 'Rack units', 'Ports', 'Own uplink or building supply'], rows);
}

/** Each preset describes itself in its opening comment. */
function renderPresets(): string {
  const folder = join(levelsRoot, 'presets');
  const rows = listFolderEntries(folder).map((file) => {
    const [comment = ''] = /^(# .*\n)+/.exec(readFileSync(join(folder, file), 'utf8')) ?? [];
    return [code(parse(file).name), comment.replaceAll(/(^|\n)# /g, ' ').trim()];
  });
  return table(['Preset', 'Effect'], rows);
}

const renderConsoles = (): string =>
  table(
    ['ID', 'Console'],
    consoleIds.map((id) => [code(id), cluadmin.desktop.console[id]]),
  );

const renderWeaknesses = (): string =>
  table(
    ['ID', 'Finding in the debrief'],
    weaknessIds.map((id) => [code(id), debrief.spared.weakness[id].replace('{{subject}}', 'NAME')]),
  );

export const levelPartsPage: GeneratedPage = {
  title: 'Models, presets, consoles and weaknesses',
  source: 'the catalogs in src/levels, the presets and the English locale files',
  introduction: 'A [level](../../authors/level-format.md) refers to these parts by ID.',
  renderBody: () =>
    joinBlocks(
      '## Device models',
      renderModels(),
      '## Presets',
      renderPresets(),
      '## Consoles',
      renderConsoles(),
      '## Weaknesses',
      renderWeaknesses(),
    ),
};
