import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { type AddressRow, renderAddressTable } from '#report';
import { Markup } from './markup.tsx';
import { SheetSection } from './sheet-section.tsx';

export function AddressPlan({ rows }: { readonly rows: readonly AddressRow[] }) {
  const { t } = useTranslation('handout');
  return (
    <SheetSection title={t('addresses.title')}>
      <Markup html={renderAddressTable(rows, translate)} />
      {rows.some(({ isPlanned }) => isPlanned) && <p className="handout-small">{t('addresses.planned')}</p>}
    </SheetSection>
  );
}
