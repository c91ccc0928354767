import { useTranslation } from 'react-i18next';
import type { AddressRow } from './address-rows.ts';
import { SheetSection } from './sheet-section.tsx';

const COLUMNS = ['address', 'mask', 'gateway', 'dns'] as const;

export function AddressPlan({ rows }: { readonly rows: readonly AddressRow[] }) {
  const { t } = useTranslation('handout');
  return (
    <SheetSection title={t('addresses.title')}>
      <table className="handout-stacked">
        <thead>
          <tr>
            {(['name', 'use', ...COLUMNS] as const).map((column) => (
              <th key={column} scope="col">
                {t(`addresses.${column}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={`${row.kind} ${row.name} ${row.address}`}>
              <th scope="row">
                {row.name}
                {row.isPlanned && ' *'}
              </th>
              <td>{row.kind === 'adapter' ? row.adapter : t(`addresses.kind.${row.kind}`)}</td>
              {COLUMNS.map((column) => (
                <td key={column} data-label={t(`addresses.${column}`)}>
                  {row[column]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.some(({ isPlanned }) => isPlanned) && <p className="handout-small">{t('addresses.planned')}</p>}
    </SheetSection>
  );
}
