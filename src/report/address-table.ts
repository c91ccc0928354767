import type { Translate } from '#i18n';
import type { AddressRow } from './address-rows.ts';
import { type Html, table } from './html.ts';

const VALUES = ['address', 'mask', 'gateway', 'dns'] as const;

export function renderAddressTable(rows: readonly AddressRow[], translate: Translate): Html {
  const say = (key: string) => translate(`handout:addresses.${key}`, {});
  return table(
    ['name', 'use', ...VALUES].map(say),
    rows.map((row) => [
      row.isPlanned ? `${row.name} *` : row.name,
      row.kind === 'adapter' ? `${row.adapter} (${row.connection})` : say(`kind.${row.kind}`),
      ...VALUES.map((column) => row[column]),
    ]),
    'handout-stacked',
  );
}
