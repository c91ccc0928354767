import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { FaultOnTarget, World } from '#domain';
import { listScopedFaults } from '#session';
import { SelectField } from '../shell/controls/field.tsx';
import type { FaultOffer } from './faults/fault-offers.ts';

const formatScope = ({ target }: FaultOnTarget): string =>
  target.kind === 'evs' ? [target.store, target.storageGroup].filter(Boolean).join(' · ') : '';

/** Lets the user narrow a database fault to a storage group or store. Returns the narrowed offer and its field. */
export function useFaultScope(world: World, offer: FaultOffer | undefined) {
  const { t } = useTranslation('sandbox');
  const [label, setLabel] = useState('');
  const scopes = offer === undefined ? [] : listScopedFaults(world, offer[0]);
  const chosen = scopes.find((scope) => formatScope(scope) === label);
  const isStore = scopes.some(({ target }) => 'store' in target);
  const scopeField = scopes.length > 0 && (
    <SelectField
      label={t(isStore ? 'faults.store' : 'faults.storageGroup')}
      value={chosen === undefined ? '' : label}
      options={[
        { id: '', label: t('faults.defaultScope') },
        ...scopes.map(formatScope).map((text) => ({ id: text, label: text })),
      ]}
      onChange={setLabel}
    />
  );
  return { offer: chosen === undefined ? offer : ([chosen] as const), scopeField };
}
